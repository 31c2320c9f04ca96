package io.systole.random.service;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.CutOffNotes;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.cluster.workflow.Restart;
import io.systole.control.request.change.CheckService;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.random.Documents;
import io.systole.simulated.Fault;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One simulated cluster with checked VMs, of which vm2 depends on vm1, in rounds of random faults. The judge goes by what the
/// guests really do. Turn a finding into a case of `RegularCheckTest` or `GuestNetworkTest`.
final class ServiceWalk {
    /// Whether ports fail in each round, instead of in three of eight.
    static final boolean ONLY_PORTS = Boolean.getBoolean("systole.services.ports");

    private final Random random;
    private final SimulatedCluster cluster;
    private final List<NodeName> hosts;
    private final List<String> vms;
    private final List<String> log = new ArrayList<>();
    private final Map<String, Integer> counts;

    /// The VMs whose services need a restart.
    private final Set<String> dead = new HashSet<>();

    private final Map<String, List<Instant>> restarts = new HashMap<>();
    private final Set<String> restarting = new HashSet<>();
    private Element followed = Element.of("cib");

    /// The host that does not reach the guests in this round.
    private Optional<NodeName> cutHost = Optional.empty();

    /// The VMs whose own host may have no witness to contradict it, by a further fault in this round.
    private final Set<String> deceivable = new HashSet<>();

    /// Present in a round in which ports fail.
    private Optional<NetworkFaultJudge> network = Optional.empty();

    ServiceWalk(long seed, Map<String, Integer> counts) {
        this.counts = counts;
        random = new Random(new SplittableRandom(seed).nextLong());
        hosts =
                IntStream.rangeClosed(1, random.nextInt(2, 5))
                        .mapToObj(it -> new NodeName("n" + it))
                        .toList();
        vms = IntStream.rangeClosed(1, random.nextInt(2, 6)).mapToObj(it -> "vm" + it).toList();
        log.add("seed %d: %s, %s".formatted(seed, hosts, vms));
        var setup =
                SimulatedCluster.Setup.usual(seed)
                        .with((call, _) ->
                                call.is(Task.MIGRATE_TO) && random.nextInt(4) == 0
                                        ? Optional.of(new Fault.Slow(Duration.ofMinutes(2)))
                                        : Optional.empty());
        cluster = new SimulatedCluster(configuration(), setup);
        cluster.checks().failWith("vm2", List.of("vm1"));
        cluster.watch(this::judgeRestarts);
        cluster.startDaemons();
        cluster.powerOn();
    }

    private Element configuration() {
        String nodes =
                hosts.stream()
                        .map(it ->
                                "<node id='%s' uname='%s'/>".formatted(it.value().substring(1), it))
                        .collect(Collectors.joining());
        String guests =
                vms.stream()
                        .map(
                                """
                                <primitive id='%1$s' class='ocf' provider='heartbeat' type='VirtualDomain'>
                                  <instance_attributes id='i%1$s'><nvpair id='c%1$s' name='config' value='/etc/vms/%1$s.xml'/></instance_attributes>
                                  <meta_attributes id='m%1$s'><nvpair id='a%1$s' name='allow-migrate' value='true'/><nvpair id='r%1$s' name='resource-stickiness' value='100'/></meta_attributes>
                                  <operations>
                                    <op id='o%1$s' name='monitor' interval='10s'/><op id='s%1$s' name='stop' interval='0' timeout='180s'/>
                                    <op id='t%1$s' name='migrate_to' interval='0' timeout='600s'/>
                                  </operations>
                                </primitive>
                                """
                                        ::formatted)
                        .collect(Collectors.joining());
        Element document =
                Documents.read(
                                """
                                <cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/><nodes>%s</nodes>
                                <resources><primitive id='fence' class='stonith' type='fence_xvm'/>%s</resources>
                                <constraints><rsc_order id='order' first='vm1' then='vm2'/></constraints></configuration></cib>
                                """
                                        .formatted(nodes, guests))
                        .orElseThrow()
                        .root();
        for (String vm : vms)
            document =
                    new CheckService(
                                    vm,
                                    Optional.of(
                                            new CheckSettings(
                                                    "mysql://" + vm,
                                                    CheckSettings.DEFAULT_TIMEOUT,
                                                    Optional.of(Duration.ofSeconds(10)),
                                                    Optional.of(Duration.ofSeconds(60)),
                                                    Optional.empty())))
                            .in(document, Instant.EPOCH);
        return document;
    }

    /// Returns the number of transitions.
    int run() {
        for (int round = 0; round < 6; round++) {
            recover();
            if (ONLY_PORTS || (round >= 3 && random.nextInt(4) > 0)) failingPorts();
            else if (random.nextInt(3) == 0) loneFailure();
            else turmoil();
        }
        recover();
        return cluster.transitions();
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void note(String event) {
        log.add(cluster.now() + " " + event);
    }

    private void require(boolean holds, String otherwise) {
        if (!holds)
            throw new AssertionError(
                    "%s at %s%n%s%n%s"
                            .formatted(
                                    otherwise,
                                    cluster.now(),
                                    String.join("\n", log),
                                    cluster.reportAttributes()
                                            .values()
                                            .get(ServiceReport.TYPE.attribute())));
    }

    private int boots(String vm) {
        return cluster.running().counters(vm, cluster.now()).starts();
    }

    private List<String> noted() {
        return FailedCheckNotes.noted(cluster.document()).stream()
                .map(FailedCheck::resource)
                .toList();
    }

    private long recentRestarts(String vm) {
        return restarts.getOrDefault(vm, List.of()).stream()
                .filter(it -> it.plusSeconds(3600).isAfter(cluster.now()))
                .count();
    }

    private void kill(String vm) {
        boolean panics = random.nextBoolean();
        note((panics ? "panic " : "kill ") + vm);
        if (panics) cluster.services().panic(vm);
        else cluster.services().kill(vm);
        dead.add(vm);
    }

    /// In a calm cluster, a failure is reported within a minute, and its guest boots within 100 s.
    private void loneFailure() {
        String vm = any(vms);
        int before = boots(vm);
        boolean mayRestart = recentRestarts(vm) < 3;
        int appBoots = boots("vm2");
        kill(vm);
        pass(59);
        require(noted().contains(vm), "not reported: " + vm);
        for (int second = 60; second <= 130; second++) {
            pass(1);
            require(second < 100 || !mayRestart || boots(vm) > before, "not restarted: " + vm);
            require(
                    boots("vm2") == appBoots || cluster.checks().answers("vm1"),
                    "vm2 starts before vm1 answers");
        }
        counts.merge("lone failures", 1, Integer::sum);
    }

    private void turmoil() {
        if (random.nextInt(3) == 0) {
            cutHost = Optional.of(any(hosts));
            note("cut " + cutHost.get());
            vms.forEach(it -> cluster.checks().cut(cutHost.orElseThrow(), it, Duration.ofDays(1)));
            pass(random.nextInt(150));
        }
        for (int i = random.nextInt(1, 7); i > 0; i--) {
            fault(
                    any(
                            List.of(
                                    "kill",
                                    "kill",
                                    "suspend",
                                    "reboot",
                                    "hang-daemon",
                                    "restart-daemon",
                                    "lose-power",
                                    "drain",
                                    "drain",
                                    "clean-up",
                                    "crash")),
                    any(hosts),
                    any(vms),
                    Duration.ofSeconds(random.nextInt(5, 200)));
            pass(random.nextInt(60));
        }
        pass(100);
    }

    private int stops() {
        return vms.stream()
                .mapToInt(it -> cluster.running().counters(it, cluster.now()).stops())
                .sum();
    }

    /// The ports stay as they are until the cluster is at rest.
    private void failingPorts() {
        var judge = new NetworkFaultJudge(cluster, vms, counts);
        network = Optional.of(judge);
        int transitions = cluster.transitions();
        int stops = stops();
        boolean mayStop = false;
        boolean hasForgotten = false;
        for (int i = 0, events = random.nextInt(2, 9); i < events; i++) {
            String kind =
                    i == 0
                            ? "port"
                            : any(
                                    List.of(
                                            "port",
                                            "port",
                                            "drain",
                                            "drain",
                                            "drain",
                                            "undrain",
                                            "migrate",
                                            "lose-power",
                                            "crash",
                                            "hang-daemon",
                                            "restart-daemon"));
            // When all hosts have lost their memory, silence proves nothing.
            if (kind.matches("lose-power|restart-daemon")) {
                if (hasForgotten) continue;
                hasForgotten = true;
            }
            mayStop |= kind.matches("lose-power|crash");
            Duration length = Duration.ofSeconds(random.nextInt(5, 100));
            judge.eventHappens();
            if (kind.matches("port|.*daemon|lose-power"))
                judge.networkChanges(
                        cluster.now().plus(kind.equals("hang-daemon") ? length : Duration.ZERO));
            fault(kind, any(hosts), any(vms), length);
            pass(random.nextInt(70));
        }
        untilCalm(() -> vms.stream().allMatch(it -> cluster.running().host(it).isPresent()));
        require(mayStop || stops == stops(), "a VM was stopped for the network");
        counts.merge(
                "transitions beside a failed port",
                cluster.transitions() - transitions,
                Integer::sum);
        network = Optional.empty();
        hosts.forEach(it -> cluster.network().set(it, SimulatedNetwork.Port.UP));
        pass(20);
        CutOffNotes.all(cluster.document())
                .keySet()
                .forEach(it -> {
                    counts.merge("VMs cut off by a migration", 1, Integer::sum);
                    cluster.change(
                            cluster.document(), FailedCheckNotes.dismissed(cluster.document(), it));
                });
    }

    private void fault(String kind, NodeName host, String vm, Duration length) {
        note("%s: %s, %s on %s, %s".formatted(kind, host, vm, cluster.running().hosts(vm), length));
        // Only a second witness can tell a cut host from a dead guest.
        if (kind.matches(".*daemon|lose-power")) deceivable.addAll(vms);
        else if (kind.matches("kill|suspend|reboot|crash")) deceivable.add(vm);
        switch (kind) {
            case "port" -> {
                var state =
                        random.nextInt(3) == 0
                                ? SimulatedNetwork.Port.HOST_ONLY
                                : any(List.of(SimulatedNetwork.Port.values()));
                note(state.name());
                cluster.network().set(host, state);
            }
            case "migrate" ->
                    cluster.change(
                            cluster.document(),
                            MigrationRule.begin(cluster.document(), vm, host, cluster.now()));
            case "undrain" -> endDrains();
            case "kill" -> kill(vm);
            case "suspend" -> cluster.checks().suspend(vm, length);
            case "reboot" ->
                    cluster.running()
                            .host(vm)
                            .filter(_ -> !dead.contains(vm))
                            .ifPresent(it -> cluster.services().boot(vm, it, length));
            case "hang-daemon" -> cluster.checks().hangDaemon(host, length);
            case "restart-daemon" -> cluster.checks().restartDaemon(host);
            case "lose-power" -> {
                if (isWhole()) cluster.membership().losePower(host);
            }
            case "drain" -> {
                if (isWhole())
                    cluster.change(
                            cluster.document(),
                            Drain.begin(cluster.document(), host, cluster.now()));
            }
            case "clean-up" -> {
                if (cluster.isIdle()) cluster.cleanUp(vm);
            }
            default -> cluster.resourceFaults().crash(vm);
        }
    }

    private boolean isWhole() {
        return hosts.stream()
                .allMatch(it ->
                        cluster.host(it).isUp()
                                && CibValues.isOnline(cluster.document(), it)
                                && !Drain.isOn(cluster.document(), it));
    }

    /// Ends all faults. Then each service must answer, and no report may stay.
    private void recover() {
        note("recover");
        cutHost.ifPresent(host -> vms.forEach(it -> cluster.checks().cut(host, it, Duration.ZERO)));
        vms.forEach(cluster.services()::repair);
        for (NodeName host : hosts) {
            cluster.membership().boot(host);
            cluster.checks().hangDaemon(host, Duration.ZERO);
        }
        endDrains();
        // An attempt that has begun before still fails.
        runFor(22, /* seesRecoveries= */ false);
        cutHost = Optional.empty();
        deceivable.clear();
        untilCalm(() ->
                isWhole() && noted().isEmpty() && vms.stream().allMatch(cluster.checks()::answers));
        vms.forEach(it ->
                require(
                        cluster.running().counters(it, cluster.now()).twice() == 0,
                        "runs twice: " + it));
    }

    private void endDrains() {
        for (NodeName host : hosts)
            if (Drain.isOn(cluster.document(), host))
                cluster.change(
                        cluster.document(), Drain.end(cluster.document(), host, cluster.now()));
    }

    private void untilCalm(BooleanSupplier isWell) {
        for (int seconds = 0, calm = 0; calm < 40; seconds += 5) {
            require(seconds < 1800, "no recovery: " + noted());
            pass(5);
            calm = cluster.isIdle() && isWell.getAsBoolean() ? calm + 5 : 0;
        }
    }

    private void pass(int seconds) {
        runFor(seconds, /* seesRecoveries= */ true);
    }

    private void runFor(int seconds, boolean seesRecoveries) {
        for (int i = 0; i < seconds; i++) {
            if (seesRecoveries) dead.removeIf(cluster.services()::isUp);
            cluster.runTo(cluster.now().plusSeconds(1));
            if (cluster.document() == followed) continue;
            followed = cluster.document();
            network.flatMap(NetworkFaultJudge::finding).ifPresent(it -> require(false, it));
            // As `systoled` does on the DC.
            if (PendingChanges.hasUnfinishedRequests(followed))
                PendingChanges.due(
                                ClusterView.withoutAdvice(
                                        new Snapshot(
                                                followed,
                                                cluster.now(),
                                                _ -> Policy.CONTINUITY,
                                                cluster.reports())))
                        .ifPresent(it -> cluster.change(followed, it));
        }
    }

    private void judgeRestarts(Element document) {
        for (String vm : vms) {
            if (!Restart.isStopping(document, vm)) restarting.remove(vm);
            else if (restarting.add(vm)) {
                note("restart of %s on %s".formatted(vm, cluster.running().hosts(vm)));
                boolean isDeceived =
                        deceivable.contains(vm)
                                && cutHost.isPresent()
                                && cutHost.equals(cluster.running().host(vm));
                require(dead.contains(vm) || isDeceived, "a healthy guest is restarted: " + vm);
                require(
                        !cluster.migrations().containsKey(vm),
                        "a migrating guest is restarted: " + vm);
                require(recentRestarts(vm) < 3, "a fourth restart: " + vm);
                restarts.computeIfAbsent(vm, _ -> new ArrayList<>()).add(cluster.now());
                counts.merge(
                        dead.contains(vm)
                                ? "restarts"
                                : "restarts by a cut host with a further fault",
                        1,
                        Integer::sum);
            }
        }
    }
}
