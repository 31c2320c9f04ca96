package io.systole.cli.dev;

import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.Failure;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.Fault;
import io.systole.simulated.Fault.Done;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import io.systole.simulated.SimulatedNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Executes the commands of `systole dev --interactive` that inject faults into the simulated cluster, such as `kill HOST`.
final class FaultCommands {
    static final List<String> HELP =
            List.of(
                    "kill HOST            a host breaks down",
                    "revive HOST          a broken host is repaired and boots",
                    "kill-controller HOST Pacemaker's controller there dies and starts again",
                    "port HOST no-carrier|silent|host-only|up  its switch port for the guests' network fails, or works",
                    "stall-storage RESOURCE [SECONDS]  it hangs on all hosts, with what uses it (180)",
                    "resync RESOURCE HOST [SECONDS]  its copy of DRBD there is behind (180)",
                    "disconnect RESOURCE HOST [SECONDS]  its copy of DRBD there loses the link (180)",
                    "fail RESOURCE        a resource dies where it runs",
                    "fail-stop RESOURCE   its next stop fails, after which its host has to be fenced",
                    "fail-migration VM HOST [TIMES]  its next migrations there fail",
                    "set RESOURCE NAME=VALUE   a parameter changes; another config, xmfile or name is another guest",
                    "meta RESOURCE NAME=VALUE  a meta-attribute changes, such as on-change=keep",
                    "stall VM             its next migration hangs until its timeout",
                    "slow VM [SECONDS]    its next migration takes so much longer (600)",
                    "busy VM [MILLISECONDS]  its next migration ends only with a pause of this length (800)",
                    "load VM CORES        it needs so many cores from now on (0.2 when idle)",
                    "remove-disk VM HOST   its disk is missing there",
                    "remove-definition VM HOST  its domain definition is missing there",
                    "restore VM HOST      both are there again",
                    "start-by-hand VM HOST  a copy starts there, as by libvirt's autostart",
                    "destroy VM HOST      the copy there ends, as by virsh destroy",
                    "half-migrate VM            its next migration fails and leaves a copy behind",
                    "lie VM               its next monitor reports a failure, though it runs",
                    "false-alarm VM       its next monitor says \"not running\", though it runs",
                    "stall-monitor VM [TIMES]  its next monitors time out, though it runs",
                    "sicken VM            it runs, but each monitor fails until it is restarted",
                    "lose-service VM      its service does not survive its next migration",
                    "break-service VM     its service is down, also after a restart",
                    "panic VM             its kernel hangs until it is restarted",
                    "repair-service VM    its service is up again",
                    "lie-migration VM     its next migration reports a failure, though the VM has arrived");

    private final SimulatedCluster cluster;
    private final InjectedFaults faults;

    /// The command line: the name of the command, followed by its arguments.
    private final List<String> words;

    FaultCommands(DevCluster dev, List<String> words) {
        this.cluster = dev.cluster();
        this.faults = dev.faults();
        this.words = words;
    }

    /// Injects the fault and returns its description; empty if the first word is not a fault command.
    ///
    /// @throws Failure if an argument is wrong
    Optional<String> inject() {
        return Optional.ofNullable(
                switch (words.getFirst()) {
                    case "kill" -> kill(host(1));
                    case "port" ->
                            port(
                                    host(1),
                                    name(
                                            2,
                                            "state",
                                            List.of("no-carrier", "silent", "host-only", "up")));
                    case "revive" -> revive(host(1));
                    case "kill-controller" -> killController(host(1));
                    case "stall-storage" -> stallStorage(resource(), seconds(2));
                    case "resync" ->
                            resync(
                                    name(
                                            1,
                                            "promotable resource",
                                            List.copyOf(cluster.resources().promotable())),
                                    host(2),
                                    seconds(3));
                    case "disconnect" ->
                            disconnect(
                                    name(
                                            1,
                                            "promotable resource",
                                            List.copyOf(cluster.resources().promotable())),
                                    host(2),
                                    seconds(3));
                    case "fail" -> fail(resource());
                    case "lie" -> lie(resource());
                    case "fail-stop" ->
                            faultInNext(Task.STOP, new Fault.Fails(Done.NOTHING), "fail");
                    case "fail-migration" -> failMigration(resource(), host(2), times(3));
                    case "set", "meta" -> set(resource());
                    case "stall" -> faultInNext(Task.MIGRATE_TO, new Fault.Hangs(), "hang");
                    case "half-migrate" ->
                            faultInNext(
                                    Task.MIGRATE_TO,
                                    new Fault.Fails(Done.COPY_LEFT),
                                    "fail and leave a copy on its target");
                    case "lie-migration" ->
                            faultInNext(
                                    Task.MIGRATE_TO,
                                    new Fault.Fails(Done.EVERYTHING),
                                    "arrive, and report a failure");
                    case "slow" ->
                            slow(words.size() > 2 ? LenientParser.atLeast(words.get(2), 1) : 600);
                    case "busy" ->
                            busy(words.size() > 2 ? LenientParser.atLeast(words.get(2), 1) : 800);
                    case "load" -> load(name(1, "VM", cluster.resources().vms()));
                    case "remove-disk" ->
                            onHost(
                                    cluster.resourceFaults()::removeDisk,
                                    "The disk of %s is missing on %s.");
                    case "remove-definition" ->
                            onHost(
                                    cluster.resourceFaults()::removeDefinition,
                                    "The definition of %s is missing on %s.");
                    case "restore" ->
                            onHost(this::restore, "%s has its definition and disk on %s.");
                    case "start-by-hand" ->
                            startByHand(name(1, "VM", cluster.resources().vms()), host(2));
                    case "destroy" -> destroy(name(1, "VM", cluster.resources().vms()), host(2));
                    case "false-alarm" ->
                            faultInMonitor(
                                    cluster.resourceFaults()::falseAlarm,
                                    "say once that it does not run");
                    case "stall-monitor" ->
                            faultInMonitor(
                                    it -> cluster.resourceFaults().hangMonitor(it, times(2)),
                                    "time out");
                    case "sicken" ->
                            faultInMonitor(
                                    cluster.resourceFaults()::makeUnhealthy,
                                    "fail until it is restarted");
                    case "lose-service" ->
                            changeService(
                                    cluster.services()::killInMigration,
                                    "will not survive its next migration");
                    case "break-service" ->
                            changeService(
                                    cluster.services()::breakDown,
                                    "is down. Only a check will notice");
                    case "panic" ->
                            changeService(
                                    cluster.services()::panic,
                                    "is down with its kernel. Only a check will notice");
                    case "repair-service" -> changeService(cluster.services()::repair, "is up");
                    default -> null;
                });
    }

    /// Returns the host that is named at this position of the command line.
    private NodeName host(int position) {
        var names = cluster.hosts().stream().map(host -> host.name().value()).toList();
        return new NodeName(name(position, "host", names));
    }

    private String resource() {
        return name(1, "resource", cluster.resources().all());
    }

    /// Returns the argument at this position, which must be one of the known names.
    private String name(int position, String kind, List<String> known) {
        if (position < words.size()) return ClusterCommand.known(kind, words.get(position), known);
        throw new Failure(Failure.USAGE, "Which %s? %s".formatted(kind, NameLookup.all(known)));
    }

    /// Returns the number at this position of the command line, or 1 if there is none.
    private int times(int position) {
        int times = position < words.size() ? LenientParser.atLeast(words.get(position), 0) : 1;
        if (times > 0) return times;
        throw new Failure(
                Failure.USAGE,
                "How often? '%s' is no number of times.".formatted(words.get(position)));
    }

    private Duration seconds(int position) {
        return Duration.ofSeconds(
                position < words.size() ? LenientParser.atLeast(words.get(position), 1) : 180);
    }

    private String stallStorage(String storage, Duration length) {
        cluster.storage()
                .hang(storage, cluster.hosts().stream().map(SimulatedHost::name).toList(), length);
        return "%s hangs on all hosts for %d s.".formatted(storage, length.toSeconds());
    }

    private String disconnect(String resource, NodeName host, Duration length) {
        cluster.storage().disconnect(resource, host, length);
        return "The copy of %s on %s is disconnected for %d s."
                .formatted(resource, host, length.toSeconds());
    }

    private String resync(String resource, NodeName host, Duration length) {
        if (!cluster.host(host).isUp()) return host + " is down.";
        cluster.storage().resync(resource, host, length);
        return "The copy of %s on %s is behind for %d s."
                .formatted(resource, host, length.toSeconds());
    }

    private String kill(NodeName host) {
        if (!cluster.host(host).isUp()) return host + " is down already.";
        cluster.membership().breakDown(host);
        return host + " has broken down, with everything on it.";
    }

    private String port(NodeName host, String state) {
        cluster.network()
                .set(
                        host,
                        SimulatedNetwork.Port.valueOf(
                                state.toUpperCase(Locale.ROOT).replace('-', '_')));
        return "The port of %s is now: %s.".formatted(host, state);
    }

    private String revive(NodeName host) {
        if (cluster.host(host).isUp()) return host + " is up already.";
        cluster.membership().repair(host);
        return host + " is repaired and boots.";
    }

    private String killController(NodeName host) {
        if (!cluster.host(host).isUp()) return host + " is down.";
        cluster.membership().killController(host);
        return "The controller on %s has died, and starts again.".formatted(host);
    }

    private String fail(String resource) {
        var crash = cluster.resourceFaults().crash(resource);
        if (crash.isEmpty()) return resource + " does not run anywhere.";
        return "%s has died on %s; ".formatted(resource, crash.get().host())
                + (crash.get().isNoticed()
                        ? "its monitor will notice."
                        : "nothing will notice, because it has no monitor.");
    }

    private String startByHand(String vm, NodeName host) {
        if (!cluster.host(host).isUp()) return host + " is down.";
        if (cluster.running().isThere(vm, host)) return "%s is on %s already.".formatted(vm, host);
        cluster.resourceFaults().startByHand(vm, host);
        return "%s has been started on %s, past the cluster.".formatted(vm, host);
    }

    private String destroy(String vm, NodeName host) {
        if (!cluster.running().isThere(vm, host))
            return "%s does not run on %s.".formatted(vm, host);
        cluster.resourceFaults().crash(vm, host);
        return "%s has been destroyed on %s.".formatted(vm, host);
    }

    private String set(String resource) {
        String[] pair = words.getLast().split("=", 2);
        if (words.size() != 3 || pair.length < 2 || !pair[0].matches("[A-Za-z_][\\w.-]*"))
            throw new Failure(Failure.USAGE, "Give the change as NAME=VALUE.");
        var before = cluster.document();
        var changed =
                words.getFirst().equals("meta")
                        ? ResourceSettings.with(before, resource, pair[0], pair[1])
                        : ResourceSettings.withParameter(before, resource, pair[0], pair[1]);
        return cluster.change(before, changed)
                .refusal()
                .orElse("%s has %s now.".formatted(resource, words.getLast()));
    }

    private String lie(String resource) {
        cluster.resourceFaults().misreport(resource);
        return "The next monitor of " + resource + " will report a failure.";
    }

    /// Makes the resource's next stop or migration suffer the fault.
    ///
    /// @param effect completes the sentence "The next stop of web will …"
    private String faultInNext(Task task, Fault fault, String effect) {
        faults.add(resource(), task, Optional.empty(), fault);
        return "The next %s of %s will %s."
                .formatted(task == Task.STOP ? "stop" : "migration", resource(), effect);
    }

    private String faultInMonitor(Consumer<String> fault, String effect) {
        if (cluster.running().host(resource()).isEmpty())
            return resource() + " does not run anywhere.";
        fault.accept(resource());
        return "The monitor of %s will %s.".formatted(resource(), effect);
    }

    private String changeService(Consumer<String> change, String effect) {
        String vm = name(1, "VM", cluster.resources().vms());
        change.accept(vm);
        return "The service in %s %s.".formatted(vm, effect);
    }

    private String slow(int seconds) {
        var fault = new Fault.Slow(Duration.ofSeconds(seconds));
        return faultInNext(Task.MIGRATE_TO, fault, "take " + seconds + " s longer");
    }

    private String busy(int millis) {
        return faultInNext(
                Task.MIGRATE_TO,
                new Fault.Busy(Duration.ofMillis(millis)),
                "need a pause of " + millis + " ms");
    }

    private String load(String vm) {
        if (words.size() != 3 || !words.get(2).matches("\\d{1,4}(\\.\\d+)?|\\.\\d+"))
            throw new Failure(
                    Failure.USAGE, "How many cores? For example: load %s 2.5".formatted(vm));
        cluster.load().set(vm, Double.parseDouble(words.get(2)));
        return "%s needs %s cores now.".formatted(vm, words.get(2));
    }

    private String onHost(BiConsumer<String, NodeName> change, String sentence) {
        change.accept(resource(), host(2));
        return sentence.formatted(resource(), host(2));
    }

    private void restore(String resource, NodeName host) {
        cluster.resourceFaults().restoreDefinition(resource, host);
        cluster.resourceFaults().restoreDisk(resource, host);
    }

    private String failMigration(String vm, NodeName host, int times) {
        for (int i = 0; i < times; i++)
            faults.add(vm, Task.MIGRATE_TO, Optional.of(host), new Fault.Fails(Done.NOTHING));
        return "The migration of %s to %s will fail %s."
                .formatted(vm, host, times == 1 ? "next time" : times + " times from now on");
    }
}
