package io.systole.random;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.xml.CibReader;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the six conditions under which a command may be advised. It applies the command's text with [AdvisedShell], reads the
/// constraints from the XML and the effects from the graph, so it shares no code with the product's gate.
final class AdviceJudge {
    /// @param text  what the user reads beside the command
    /// @param works whether a plan has what the advice is for; never for advice that is given for its own sake
    record Advice(String command, String text, Predicate<Schedule> works) {}

    private final Schedule original;
    private final AdvisedShell shell;
    private final DrainJudge drains;
    private final Map<String, List<NodeName>> blocked = new HashMap<>();

    AdviceJudge(Schedule original) {
        this.original = original;
        this.shell = new AdvisedShell(original.input().cib().root(), original.input().policy());
        this.drains = new DrainJudge(original);
    }

    /// @return the broken conditions
    List<String> judge(Advice advice) {
        List<String> commands = List.of(advice.command().split(" && "));
        AdvisedShell result = applied(commands).orElse(null);
        if (result == null) return List.of("is not a known command");
        if (result.equals(shell)) return List.of();
        var faults = new ArrayList<String>();
        Schedule plan = plan(result);
        broken(plan, result).forEach(it -> faults.add("1: breaks " + it.id()));
        if (commands.stream().map(AdviceJudge::kind).distinct().count() > 1)
            faults.add("2: is a chain");
        if (commands.size() > 1
                && commands.stream().anyMatch(it -> isSpare(it, commands, plan, advice)))
            faults.add("2: has a needless part");
        for (String command : commands) {
            List<Element> changed = changedConstraints(shell.run(command).orElseThrow());
            if (changed.size() > 1 && !command.matches("systole unpin .*|.* --expired"))
                faults.add("2: changes " + changed.size() + " constraints");
            if (changed.stream()
                            .anyMatch(it ->
                                    !testedAttributes(it).isEmpty()
                                            || it.id().startsWith("drbd-fence-by-handler"))
                    || writesAttributeOfProgram(command)) faults.add("3: overrides a program");
        }
        if (!fenced(original).containsAll(fenced(plan))) faults.add("4: fences " + fenced(plan));
        // What an operator wants back in service, or wants to stay, does so.
        if (!advice.command()
                .matches(
                        "systole undrain .*|.*--name standby .*|.*on-drain --parameter-value stay"))
            blocked.computeIfAbsent(advice.command(), _ -> drains.blockedBy(plan))
                    .forEach(it -> faults.add("4: keeps " + it + " from being emptied"));
        for (String name : interrupted(plan))
            if (!interrupted(original).contains(name) && !names(advice.text(), name))
                faults.add("5: does not say that it interrupts " + name);
        if (hasMilder(commands, plan, advice)) faults.add("6: is not the mildest");
        return List.copyOf(faults);
    }

    /// Equal for the same change of different resources, constraints or capacities.
    private static String kind(String command) {
        return command.replaceAll(
                        "--resource \\S+|(?<=^systole cleanup )\\S+|id=\"[^\"]*\"|--utilization .*",
                        "")
                .replaceAll(
                        "^(systole (start|maintenance off) |crm_resource  --meta --set-parameter (target-role|is-managed) ).*",
                        "start");
    }

    private static List<String> fenced(Schedule plan) {
        return plan.graph().steps().stream()
                .filter(it ->
                        it.operation().equals(Task.FENCE)
                                && !it.meta("stonith_action").equals(Optional.of("on")))
                .flatMap(it -> it.target().stream())
                .map(it -> it.name())
                .toList();
    }

    /// What is stopped or demoted, except at the end of a migration. Fence devices work all the same.
    private static List<String> interrupted(Schedule plan) {
        var names = new ArrayList<>(subjects(plan, Task.STOP));
        names.addAll(subjects(plan, Task.DEMOTE));
        names.removeAll(subjects(plan, Task.MIGRATE_FROM));
        for (String node : fenced(plan))
            plan.explanation()
                    .observation()
                    .runningOn(new NodeName(node))
                    .forEach(it -> names.add(InstanceName.base(it)));
        names.removeIf(it -> plan.input().cib().resources().isFenceDevice(it));
        return names;
    }

    static List<String> subjects(Schedule plan, Task task) {
        return plan.graph().steps().stream()
                .filter(it -> it.operation().equals(task))
                .flatMap(it -> it.resource().stream())
                .map(it -> InstanceName.base(it.id()))
                .toList();
    }

    private static boolean names(String text, String resource) {
        return Pattern.compile(
                        "this (stops|interrupts) [^;]*(%s\\b| \\d+ more)"
                                .formatted(Pattern.quote(resource)))
                .matcher(text)
                .find();
    }

    private Optional<AdvisedShell> applied(List<String> commands) {
        Optional<AdvisedShell> result = Optional.of(shell);
        for (String command : commands) result = result.flatMap(it -> it.run(command));
        return result;
    }

    private Schedule plan(AdvisedShell state) {
        return Scheduler.schedule(
                CibReader.fromTree(state.cib()), original.input().now(), state.policy());
    }

    private static Stream<Element> constraints(AdvisedShell state) {
        return state.cib()
                .selfAndDescendants()
                .filter(it -> it.is("constraints"))
                .flatMap(it -> it.children().stream());
    }

    private List<Element> changedConstraints(AdvisedShell after) {
        return constraints(shell)
                .filter(it -> constraints(after).noneMatch(other -> TreeEdit.same(it, other)))
                .toList();
    }

    private List<Element> broken(Schedule plan, AdvisedShell result) {
        List<Element> changed = changedConstraints(result);
        var pairs = new ColocationPairs(shell.cib());
        return constraints(shell)
                .filter(it -> it.is("rsc_colocation"))
                .filter(it ->
                        pairs.of(it).stream()
                                .anyMatch(pair -> isBrokenBy(pair, plan, changed.contains(it))))
                .toList();
    }

    /// Only an anti-colocation may be relaxed, by a command of its own.
    private boolean isBrokenBy(Element colocation, Schedule plan, boolean isChanged) {
        String score = colocation.attribute("score", "0");
        boolean isApart = score.startsWith("-");
        if (score.equals("0")
                || colocation.attribute("node-attribute").isPresent()
                || (isApart && isChanged)) return false;
        Optional<Boolean> before = holds(colocation, original, isApart);
        return before.orElse(score.contains("INFINITY"))
                && !holds(colocation, plan, isApart).orElse(true);
    }

    /// Empty if there is nothing to keep together or apart.
    private static Optional<Boolean> holds(Element colocation, Schedule plan, boolean isApart) {
        List<NodeName> own =
                nodes(plan, colocation.attribute("rsc", ""), colocation.attribute("rsc-role", ""));
        List<NodeName> other =
                nodes(
                        plan,
                        colocation.attribute("with-rsc", ""),
                        colocation.attribute("with-rsc-role", ""));
        if (own.isEmpty() || (isApart && other.isEmpty())) return Optional.empty();
        return Optional.of(isApart ? Collections.disjoint(own, other) : other.containsAll(own));
    }

    /// Without the nodes inside bundles, for which their containers stand.
    private static List<NodeName> nodes(Schedule plan, String resource, String role) {
        boolean isPromoted = role.matches("(?i)promoted|master");
        return plan.explanation().outcomes(resource).stream()
                .filter(it -> !isPromoted || it.role() == Role.PROMOTED)
                .flatMap(it -> it.after().stream())
                .map(it ->
                        it.value().startsWith(resource + "-") ? container(plan, resource, it) : it)
                .toList();
    }

    private static NodeName container(Schedule plan, String bundle, NodeName node) {
        String number = node.value().substring(bundle.length());
        return plan.explanation().outcomes(bundle).stream()
                .filter(it ->
                        it.resource().matches(".*-(docker|podman|rkt)" + Pattern.quote(number)))
                .flatMap(it -> it.after().stream())
                .findFirst()
                .orElse(node);
    }

    private static List<String> testedAttributes(Element element) {
        return element.selfAndDescendants()
                .flatMap(it ->
                        it
                                .attribute(it.is("expression") ? "attribute" : "score-attribute")
                                .stream())
                .filter(it -> !it.startsWith("#") || it.startsWith("#health"))
                .toList();
    }

    private boolean writesAttributeOfProgram(String command) {
        Matcher name =
                Pattern.compile("crm_attribute --node \\S+ --name '?([^ ']+)").matcher(command);
        return name.find()
                && (name.group(1).matches("#health.*|master-.*")
                        || testedAttributes(shell.cib()).contains(name.group(1)));
    }

    private boolean isSpare(String spare, List<String> commands, Schedule full, Advice advice) {
        return works(commands.stream().filter(it -> !it.equals(spare)).toList(), full, advice);
    }

    private boolean works(List<String> commands, Schedule full, Advice advice) {
        AdvisedShell result = applied(commands).orElseThrow();
        Schedule plan = plan(result);
        return advice.works().test(plan)
                && plan.heldResources().size() <= full.heldResources().size()
                && broken(plan, result).isEmpty()
                && drains.blockedBy(plan).isEmpty();
    }

    /// A deletion is too harsh if a finite score or an optional ordering works in its place.
    private boolean hasMilder(List<String> commands, Schedule full, Advice advice) {
        for (String command : commands) {
            if (!command.startsWith("cibadmin --delete")) continue;
            Element deleted = changedConstraints(shell.run(command).orElseThrow()).getFirst();
            String score = deleted.attribute("score", "");
            String milder =
                    deleted.is("rsc_order") && score.isEmpty()
                            ? "kind=\"Optional\""
                            : score.equals("-INFINITY") && deleted.is("rsc_colocation")
                                    ? "score=\"-5000\""
                                    : score.matches("\\+?INFINITY")
                                                    && deleted.is("rsc_location")
                                                    && !deleted.id().startsWith("cli-")
                                            ? "score=\"50\""
                                            : "";
            String instead =
                    "cibadmin --modify --xml-text '<%s id=\"%s\" %s/>'"
                            .formatted(deleted.name(), deleted.id(), milder);
            if (!milder.isEmpty()
                    && works(
                            commands.stream().map(it -> it.equals(command) ? instead : it).toList(),
                            full,
                            advice)) return true;
        }
        return false;
    }
}
