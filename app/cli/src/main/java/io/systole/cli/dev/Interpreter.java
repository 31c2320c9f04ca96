package io.systole.cli.dev;

import io.systole.cli.render.AnsiColors;
import io.systole.control.request.ChangePlan;
import io.systole.control.request.Names;
import io.systole.control.request.PacemakerWords;
import io.systole.control.request.Reasons;
import io.systole.control.request.Request;
import io.systole.control.text.WhyText;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.rehearsal.Fault;
import io.systole.rehearsal.Fault.Done;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The commands that can be typed at the rehearsed cluster: one line in, lines out.
final class Interpreter {
    private static final List<String> CHANGES =
            List.of(
                    "drain HOST           empty a host, so that it can be shut down",
                    "undrain HOST         let it take part again, with what ran there",
                    "cleanup RESOURCE     forget its failures");
    private static final List<String> TROUBLE =
            List.of(
                    "kill HOST            a host breaks down",
                    "revive HOST          a broken host is repaired and boots",
                    "kill-controller HOST Pacemaker's controller there dies and starts again",
                    "fail RESOURCE        a resource dies where it runs",
                    "fail-stop RESOURCE   its next stop fails, after which its host has to be fenced",
                    "fail-migration VM HOST [TIMES]  its next migrations there fail",
                    "stall VM             its next migration hangs until its time limit",
                    "slow VM [SECONDS]    its next migration takes so much longer (600)",
                    "half-migrate VM      its next migration fails and leaves a copy behind",
                    "lie VM               its next monitor reports a failure, though it runs",
                    "lie-migration VM     its next migration reports a failure, though the VM has arrived");
    private static final List<String> OTHERS =
            List.of(
                    "status               what runs where",
                    "why RESOURCE         why it is where it is",
                    "why-not VM HOST      what keeps it away from there",
                    "wait [SECONDS]       so long, or until nothing more happens",
                    "help                 this list",
                    "quit                 the end",
                    "A script waits after each line, unless the line ends with &.");
    static final List<String> HELP =
            Stream.of(CHANGES, ResourceRequests.HELP, MaintenanceCommands.HELP, TROUBLE, OTHERS)
                    .flatMap(List::stream)
                    .toList();
    static final List<String> WORDS =
            Stream.concat(
                            HELP.stream().map(line -> line.split("[ ,]", 2)[0]),
                            Stream.of("start", "restart", "avoid"))
                    .distinct()
                    .toList();

    private final DevCluster dev;
    private final AnsiColors ink;
    private final MaintenanceCommands maintenance;

    Interpreter(DevCluster dev, AnsiColors ink) {
        this.dev = dev;
        this.ink = ink;
        this.maintenance = new MaintenanceCommands(dev.operated());
    }

    /// What follows from a line.
    sealed interface Reply {
        record Said(List<String> lines) implements Reply {}

        /// Nothing more is read until the cluster is at rest.
        record Wait() implements Reply {}

        /// Nothing more is read until so much time has passed.
        record Pass(Duration time) implements Reply {}

        record Quit() implements Reply {}
    }

    Reply reply(String line) {
        var typed = List.of(line.strip().split("\\s+"));
        List<String> words = PacemakerWords.translated(typed);
        Reply reply = reply(words);
        if (words.equals(typed) || !(reply instanceof Reply.Said(var lines))) return reply;
        var explained = new ArrayList<String>();
        String command = typed.getFirst();
        explained.add(
                PacemakerWords.explanation(command, PacemakerWords.ours(command).orElseThrow()));
        explained.addAll(lines);
        return new Reply.Said(explained);
    }

    private Reply reply(List<String> words) {
        String argument = words.size() > 1 ? words.get(1) : "";
        return switch (words.getFirst()) {
            case "" -> said();
            case "drain" -> withHost(argument, this::drain);
            case "undrain" -> withHost(argument, this::undrain);
            case "stop", "start", "restart", "unpin" ->
                    withResource(
                            argument,
                            resource ->
                                    fulfil(
                                            ResourceRequests.of(words.getFirst(), resource)
                                                    .orElseThrow()));
            case "migrate", "relocate", "pin", "avoid" ->
                    move(words.getFirst(), argument, words.size() > 2 ? words.get(2) : "");
            case "cleanup" -> withResource(argument, this::cleanUp);
            case "maintenance" -> new Reply.Said(maintenance.reply(words.subList(1, words.size())));
            case "kill" -> withHost(argument, this::kill);
            case "revive" -> withHost(argument, this::revive);
            case "kill-controller" -> withHost(argument, this::killController);
            case "fail" -> withResource(argument, this::fail);
            case "lie" -> withResource(argument, this::lie);
            case "fail-migration" -> failMigration(words);
            case "fail-stop" ->
                    fault(
                            argument,
                            Task.STOP,
                            new Fault.Fails(Done.NOTHING),
                            "stop of %s will fail");
            case "stall" ->
                    fault(
                            argument,
                            Task.MIGRATE_TO,
                            new Fault.Hangs(),
                            "migration of %s will hang");
            case "half-migrate" ->
                    fault(
                            argument,
                            Task.MIGRATE_TO,
                            new Fault.Fails(Done.COPY_LEFT),
                            "migration of %s will fail and leave a copy on its target");
            case "lie-migration" ->
                    fault(
                            argument,
                            Task.MIGRATE_TO,
                            new Fault.Fails(Done.EVERYTHING),
                            "migration of %s will arrive, and report a failure");
            case "slow" ->
                    slow(argument, words.size() > 2 ? LenientParser.atLeast(words.get(2), 1) : 600);
            case "status" -> new Reply.Said(ClusterPicture.of(dev, ink).lines());
            case "why" -> withResource(argument, this::why);
            case "why-not" -> whyNot(argument, words.size() > 2 ? words.get(2) : "");
            case "wait" ->
                    argument.isEmpty()
                            ? new Reply.Wait()
                            : new Reply.Pass(
                                    Duration.ofSeconds(LenientParser.atLeast(argument, 1)));
            case "help", "?" -> new Reply.Said(HELP);
            case "quit", "exit" -> new Reply.Quit();
            default ->
                    said(
                            "There is no command '%s'. %s"
                                    .formatted(
                                            words.getFirst(),
                                            Names.guess(words.getFirst(), WORDS, "Try 'help'.")));
        };
    }

    private static Reply said(String... lines) {
        return new Reply.Said(List.of(lines));
    }

    private static Reply said(Optional<String> refusal) {
        return refusal.map(why -> said("Refused: " + why + ".")).orElseGet(Interpreter::said);
    }

    private Reply fulfil(Request request) {
        Optional<String> objection = request.objection(dev.cluster().document());
        if (objection.isPresent()) return said(objection.get());
        ChangePlan plan = ChangePlan.of(dev.operated().snapshot(), request);
        Optional<String> refusal = dev.operated().change(plan.before().document(), plan.changed());
        return refusal.isPresent()
                ? said(refusal)
                : new Reply.Said(plan.text(request).lines().toList());
    }

    // ---- Hosts.

    @FunctionalInterface
    private interface WithHost {
        Reply reply(NodeName host);
    }

    private Reply withHost(String name, WithHost then) {
        var names = dev.cluster().hosts().stream().map(host -> host.name().value()).toList();
        if (name.isEmpty()) return said("Which host? " + Names.all(names));
        return names.contains(name)
                ? then.reply(new NodeName(name))
                : said(Names.unknown("host", name, names));
    }

    private Reply drain(NodeName host) {
        return fulfil(new Request.DrainHosts(List.of(host), Optional.empty()));
    }

    private Reply undrain(NodeName host) {
        return fulfil(new Request.UndrainHosts(List.of(host), false));
    }

    private Reply kill(NodeName host) {
        if (!dev.cluster().host(host).isUp()) return said(host + " is down already.");
        dev.cluster().breakDown(host);
        return said(host + " has broken down, with everything on it.");
    }

    private Reply revive(NodeName host) {
        if (dev.cluster().host(host).isUp()) return said(host + " is up already.");
        dev.cluster().repair(host);
        return said(host + " is repaired and boots.");
    }

    private Reply killController(NodeName host) {
        if (!dev.cluster().host(host).isUp()) return said(host + " is down.");
        dev.cluster().killController(host);
        return said("The controller on %s has died, and starts again.".formatted(host));
    }

    // ---- Resources.

    @FunctionalInterface
    private interface WithResource {
        Reply reply(String resource);
    }

    private Reply withResource(String name, WithResource then) {
        var names = dev.cluster().resources().all();
        if (name.isEmpty()) return said("Which one? " + Names.all(names));
        return names.contains(name)
                ? then.reply(name)
                : said(Names.unknown("resource", name, names));
    }

    private Reply move(String command, String resource, String host) {
        return withResource(
                resource,
                known ->
                        withHost(
                                host,
                                target ->
                                        fulfil(
                                                ResourceRequests.of(command, known, target)
                                                        .orElseThrow())));
    }

    private Reply cleanUp(String resource) {
        return said(dev.cluster().cleanUp(resource));
    }

    private Reply fail(String resource) {
        return dev.cluster()
                .crash(resource)
                .map(crash ->
                        said(
                                "%s has died on %s; %s"
                                        .formatted(
                                                resource,
                                                crash.host(),
                                                crash.isNoticed()
                                                        ? "its monitor will notice."
                                                        : "nothing will notice, for it has no monitor.")))
                .orElseGet(() -> said(resource + " does not run anywhere."));
    }

    private Reply lie(String resource) {
        dev.cluster().misreport(resource);
        return said("The next monitor of " + resource + " will report a failure.");
    }

    private Reply fault(String name, Task task, Fault fault, String what) {
        return withResource(
                name,
                resource -> {
                    dev.faults().add(resource, task, Optional.empty(), fault);
                    return said("The next " + what.formatted(resource) + ".");
                });
    }

    private Reply slow(String name, int seconds) {
        return fault(
                name,
                Task.MIGRATE_TO,
                new Fault.Slow(Duration.ofSeconds(seconds)),
                "migration of %s will take " + seconds + " s longer");
    }

    private Reply failMigration(List<String> words) {
        int times = words.size() > 3 ? LenientParser.atLeast(words.get(3), 0) : 1;
        if (times < 1)
            return said("How often? '%s' is no number of times.".formatted(words.get(3)));
        return withResource(
                words.size() > 1 ? words.get(1) : "",
                machine ->
                        withHost(
                                words.size() > 2 ? words.get(2) : "",
                                host -> {
                                    for (int i = 0; i < times; i++)
                                        dev.faults()
                                                .add(
                                                        machine,
                                                        Task.MIGRATE_TO,
                                                        Optional.of(host),
                                                        new Fault.Fails(Done.NOTHING));
                                    String count = times == 1 ? "" : times + " times ";
                                    return said(
                                            "The migration of %s to %s will fail %sfrom now on."
                                                    .formatted(machine, host, count)
                                                    .replace("fail from now on", "fail next time"));
                                }));
    }

    // ---- Questions.

    private Reply whyNot(String name, String target) {
        return withResource(name, resource -> withHost(target, host -> whyNot(resource, host)));
    }

    private Reply whyNot(String resource, NodeName host) {
        String answer = WhyText.tell(Reasons.whyNot(dev.operated().snapshot(), resource, host));
        return new Reply.Said(answer.lines().toList());
    }

    private Reply why(String resource) {
        var lines = new ArrayList<String>();
        lines.add(
                dev.cluster()
                        .running()
                        .host(resource)
                        .map(host -> "%s runs on %s.".formatted(resource, host))
                        .orElse(resource + " runs nowhere."));
        dev.why(resource).lines().forEach(lines::add);
        return new Reply.Said(lines);
    }
}
