package io.systole.random.forecast;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.edit.Drain;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import io.systole.simulated.SimulatedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// One question to one cluster: asks through each interface what a request or a loss would do, does it, and compares. If the plan offers a fix,
/// it may follow that first.
final class ForecastStory {
    private static final Pattern COMMAND = Pattern.compile(": `([^`]+)`");

    /// @param command what to type, without `--plan`
    /// @param body    the same for `POST /v1/plan`
    /// @param lost    the hosts that lose their power in its place
    private record Question(String command, String body, List<NodeName> lost) {}

    private final String name;
    private final Random random;
    private final ClusterUser user;
    private final Comparisons results;
    private final List<String> remarks = new ArrayList<>();
    private boolean isBusy;

    ForecastStory(String name, Element configuration, Random random, Comparisons results) {
        this.name = name;
        this.random = random;
        this.results = results;
        user = new ClusterUser(configuration, random.nextLong());
    }

    /// Prints the transcript if something has differed.
    void play() throws IOException, InterruptedException {
        user.awaitRest();
        if (running().isEmpty()) {
            results.count("no VM runs");
            return;
        }
        if (random.nextInt(3) == 0) disturb();
        if (running().isEmpty()) return;
        Question question = question();
        Optional<Runnable> goal =
                !isBusy && random.nextBoolean() ? followFix(question) : Optional.empty();
        Element saved = user.saved();
        if (compare(question)) goal.ifPresent(Runnable::run);
        if (remarks.isEmpty()) return;
        System.out.printf("%s: %s%n%s%n", name, remarks, user.transcript);
        Path directory =
                Files.createDirectories(
                        Path.of(System.getProperty("systole.random.findings", "target/findings")));
        Files.writeString(directory.resolve(name + ".xml"), CibWriter.write(saved));
    }

    /// Takes a host out, stops a VM, or begins slow migrations.
    private void disturb() {
        String vm = any(running());
        NodeName host = hostOf(vm);
        int kind = random.nextInt(5);
        isBusy = kind >= 3;
        results.count(isBusy ? "busy" : "degraded");
        if (isBusy) user.delayMigrations(Duration.ofSeconds(100));
        switch (kind) {
            case 0 -> lose(any(hosts()));
            case 1 -> user.type("stop %s --yes --no-wait".formatted(vm));
            case 2, 3 -> user.type("drain %s --partly --yes --no-wait".formatted(host));
            default -> user.type("migrate %s %s --yes --no-wait".formatted(vm, any(hosts())));
        }
        if (isBusy) user.pass(Duration.ofSeconds(random.nextInt(1, 130)));
        else user.awaitRest();
        user.delayMigrations(Duration.ZERO);
    }

    private Question question() {
        String vm = any(running());
        NodeName host = random.nextBoolean() ? hostOf(vm) : any(hosts());
        NodeName other = any(hosts());
        var questions = new ArrayList<Question>();
        for (int i = 0; i < 3; i++) {
            questions.add(
                    new Question(
                            "drain %s --partly".formatted(host),
                            "{\"drain\":[\"%s\"]}".formatted(host),
                            List.of()));
            questions.add(
                    new Question(
                            "fence " + host, "{\"lose\":[\"%s\"]}".formatted(host), List.of(host)));
        }
        if (!other.equals(host))
            questions.add(
                    new Question(
                            "",
                            "{\"lose\":[\"%s\",\"%s\"]}".formatted(host, other),
                            List.of(host, other)));
        questions.add(
                new Question(
                        "migrate %s %s".formatted(vm, other),
                        "{\"migrate\":{\"%s\":\"%s\"}}".formatted(vm, other),
                        List.of()));
        for (String verb : List.of("stop", "restart")) questions.add(ofVm(verb, vm));
        user.guests()
                .forEach((it, guest) -> {
                    if (guest.host().isEmpty()) questions.add(ofVm("start", it));
                });
        for (String it : user.cluster.migrations().keySet())
            questions.addAll(Collections.nCopies(2, ofVm("cancel", it)));
        for (NodeName it : hosts())
            if (Drain.isOn(user.cluster.document(), it))
                for (boolean stays : List.of(true, true, false, false))
                    questions.add(
                            new Question(
                                    "undrain " + it + (stays ? " --stay" : ""),
                                    "{\"undrain\":[\"%s\"],\"stay\":%s}".formatted(it, stays),
                                    List.of()));
        return any(questions);
    }

    private static Question ofVm(String verb, String vm) {
        return new Question(verb + " " + vm, "{\"%s\":[\"%s\"]}".formatted(verb, vm), List.of());
    }

    // ---- Fixes.

    /// Follows the plan's first fix, and returns the check of its goal.
    private Optional<Runnable> followFix(Question question) {
        if (question.command().isEmpty()) return Optional.empty();
        ClusterUser.Answer answer = user.type(question.command() + " --plan -o json");
        if (answer.out().isEmpty()) return Optional.empty();
        for (String kind : List.of("blockers", "outages"))
            for (JsonNode it : answer.json().path(kind)) {
                String vm = it.path("vm").asString();
                String fix = it.path("remedies").path(0).asString("");
                Matcher command = COMMAND.matcher(fix);
                if (!running().contains(vm) || !command.find()) continue;
                user.note("for %s: %s".formatted(vm, fix));
                Map<String, ClusterUser.Guest> before = user.guests();
                if (!Stream.of(command.group(1).split(" && ")).allMatch(user::follow)) {
                    fault("the fix can't be followed");
                    return Optional.empty();
                }
                user.awaitRest();
                results.count("fixes");
                fatesSince(before)
                        .forEach((other, fate) -> {
                            if (!fate.isSafe()
                                    && !fix.matches(
                                            ".*(this (interrupts|stops) [^;(]*\\b%s\\b|and \\d+ more).*"
                                                    .formatted(Pattern.quote(other))))
                                fault("the fix has interrupted " + other);
                        });
                Map<String, ClusterUser.Guest> fixed = user.guests();
                return Optional.of(() -> {
                    ClusterUser.Guest end = Objects.requireNonNull(user.guests().get(vm));
                    boolean isReached;
                    if (kind.equals("blockers"))
                        isReached =
                                end.host()
                                        .filter(host -> Drain.isOn(user.cluster.document(), host))
                                        .isEmpty();
                    else if (it.hasNonNull("to"))
                        isReached = end.since(Objects.requireNonNull(fixed.get(vm))).isSafe();
                    else isReached = end.host().isPresent();
                    if (!isReached) fault("the fix has not helped " + vm);
                });
            }
        return Optional.empty();
    }

    // ---- Forecasts.

    /// Returns whether the request was carried out.
    private boolean compare(Question question) throws IOException, InterruptedException {
        var said = new LinkedHashMap<String, Map<String, Fate>>();
        if (!question.command().isEmpty()) {
            ClusterUser.Answer text = user.type(question.command() + " --plan");
            ClusterUser.Answer data = user.type(question.command() + " --plan -o json");
            if (data.out().isEmpty()) return refused();
            said.put("plan", Statements.ofText(text.out()));
            said.put("json", Statements.ofReport(data.json()));
        }
        if (said.isEmpty() || random.nextInt(10) == 0)
            said.put("api", Statements.ofReport(user.post(question.body())));
        boolean mayLose =
                question.lost().size() == 1
                        && user.type("status -o json")
                                .json()
                                .path("protection")
                                .path("mayLose")
                                .valueStream()
                                .anyMatch(it -> question.lost().getFirst().isSame(it.asString()));
        Optional<List<String>> audited =
                !isBusy && random.nextInt(4) == 0 ? audit(question) : Optional.empty();

        Map<String, ClusterUser.Guest> before = user.guests();
        if (!question.lost().isEmpty()) question.lost().forEach(this::lose);
        else if (user.type(question.command() + " --yes" + (isBusy ? "" : " --no-wait"))
                .err()
                .contains("Nothing has been changed")) return refused();
        user.awaitRest();
        Map<String, Fate> real = fatesSince(before);
        user.note("really: " + real);

        said.forEach((by, fates) -> {
            results.count(by);
            real.forEach((vm, fate) -> {
                Fate expected = fates.getOrDefault(vm, Fate.STAYS);
                // The text for a fencing names only the outages.
                boolean agrees =
                        expected == fate
                                || (by.equals("plan")
                                        && !question.lost().isEmpty()
                                        && expected.isSafe()
                                        && fate.isSafe());
                judge(by, vm, expected.isSafe(), agrees, expected + ", not " + fate, fate);
            });
        });
        audited.ifPresent(interrupted -> {
            results.count("audit");
            real.forEach((vm, fate) ->
                    judge(
                            "audit",
                            vm,
                            !interrupted.contains(vm),
                            interrupted.contains(vm) != fate.isSafe(),
                            "other than " + fate,
                            fate));
        });
        if (mayLose) results.count("status");
        if (mayLose && real.containsValue(Fate.ENDS_DOWN))
            fault("status says that the host may be lost");
        return true;
    }

    private Optional<List<String>> audit(Question question) throws IOException {
        String[] words = question.command().split(" ");
        if (!List.of("drain", "fence").contains(words[0])) return Optional.empty();
        Policy policy =
                Scheduler.policyOf(CibReader.fromTree(user.cluster.document()), user.cluster.now())
                        .orElse(Policy.CONTINUITY);
        return Statements.interruptedInAudit(
                user.audit().json(),
                words[0].equals("drain") ? "drained" : "lost",
                new NodeName(words[1]),
                policy);
    }

    private void judge(
            String by, String vm, boolean isCalledSafe, boolean agrees, String said, Fate real) {
        results.fate(agrees);
        if (isCalledSafe && !real.isSafe())
            fault("%s calls %s safe, but it %s".formatted(by, vm, real));
        else if (!agrees) remarks.add("%s: %s %s".formatted(by, vm, said));
    }

    private boolean refused() {
        results.count("refused");
        return false;
    }

    private void fault(String what) {
        remarks.add(what);
        results.fault(name + ": " + what);
    }

    /// Of the VMs that ran then.
    private Map<String, Fate> fatesSince(Map<String, ClusterUser.Guest> before) {
        var fates = new TreeMap<String, Fate>();
        user.guests()
                .forEach((vm, now) -> {
                    ClusterUser.Guest then = Objects.requireNonNull(before.get(vm));
                    if (then.host().isPresent()) fates.put(vm, now.since(then));
                });
        return fates;
    }

    private void lose(NodeName host) {
        user.note(host + " loses its power");
        user.cluster.membership().breakDown(host);
    }

    private List<String> running() {
        return user.guests().entrySet().stream()
                .filter(it -> it.getValue().host().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private NodeName hostOf(String vm) {
        return user.cluster.running().host(vm).orElseThrow();
    }

    private List<NodeName> hosts() {
        return user.cluster.hosts().stream()
                .filter(SimulatedHost::isUp)
                .map(SimulatedHost::name)
                .toList();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
