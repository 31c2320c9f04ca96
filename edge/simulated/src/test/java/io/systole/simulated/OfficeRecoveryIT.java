package io.systole.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// In the office example a host is lost while migrations take ten minutes. No VM is down for more than a minute longer than in an
/// idle cluster with the same placement, and the same VMs restart.
class OfficeRecoveryIT {
    private static final List<NodeName> HOSTS =
            Stream.of("kvm1", "kvm2", "kvm3").map(NodeName::new).toList();
    private static final Duration ALLOWANCE = Duration.ofMinutes(1);

    /// Enough for each recovery and its allowance.
    private static final Duration WATCHED = Duration.ofMinutes(4);

    private final Element office;
    private final Map<String, NodeName> homes;
    private final Map<Loss, Map<String, Duration>> idleDowntimes = new HashMap<>();

    private record Loss(Map<String, NodeName> places, List<NodeName> drained, NodeName lost) {}

    OfficeRecoveryIT() throws IOException {
        Path file = Path.of(System.getProperty("systole.home", "../.."), "examples/office/cib.xml");
        office = ((ReadResult.Read) CibReader.read(Files.readString(file), "cib.xml")).cib().root();
        homes = new Run(office).places();
    }

    @TestFactory
    Stream<DynamicTest> eachVmMigratesToEachTarget() {
        return homes.keySet().stream()
                .flatMap(vm ->
                        HOSTS.stream()
                                .filter(target -> !target.equals(homes.get(vm)))
                                .flatMap(target ->
                                        eachLoss(
                                                vm + " migrates to " + target,
                                                run ->
                                                        run.slowly(it ->
                                                                MigrationRule.begin(
                                                                        it,
                                                                        vm,
                                                                        target,
                                                                        run.cluster.now())))));
    }

    @TestFactory
    Stream<DynamicTest> eachHostIsDrained() {
        return HOSTS.stream()
                .flatMap(host ->
                        eachLoss(
                                host + " is drained",
                                run -> run.slowly(it -> Drain.begin(it, host, run.cluster.now()))));
    }

    @TestFactory
    Stream<DynamicTest> eachHostIsRefilled() {
        return HOSTS.stream()
                .flatMap(host ->
                        eachLoss(
                                host + " is refilled",
                                run -> {
                                    run.change(it -> Drain.begin(it, host, run.cluster.now()));
                                    run.until(() ->
                                            run.cluster.running().on(host).isEmpty()
                                                    && run.cluster.isIdle());
                                    run.slowly(it -> Drain.end(it, host, run.cluster.now()));
                                }));
    }

    @TestFactory
    Stream<DynamicTest> aMaintenanceRunEmptiesAndRefillsItsHosts() {
        NodeName first = HOSTS.getFirst();
        Consumer<Run> untilWork =
                run -> {
                    run.change(it -> MaintenanceRun.begin(it, HOSTS));
                    run.until(() ->
                            MaintenanceRun.of(run.cluster.document()).get(first)
                                    == MaintenanceRun.State.WORKING);
                };
        return Stream.of(
                        eachLoss(
                                "kvm1 is emptied",
                                run -> run.slowly(it -> MaintenanceRun.begin(it, HOSTS))),
                        eachLoss(
                                "kvm1 is refilled",
                                untilWork.andThen(run ->
                                        run.slowly(it ->
                                                MaintenanceRun.worked(
                                                        it, first, run.cluster.now())))),
                        eachLoss(
                                "kvm2 is emptied",
                                untilWork.andThen(run -> {
                                    run.change(it ->
                                            MaintenanceRun.worked(it, first, run.cluster.now()));
                                    run.until(() ->
                                            !MaintenanceRun.remaining(run.cluster.document())
                                                    .contains(first));
                                    run.slowly(it -> it);
                                })))
                .flatMap(it -> it);
    }

    private Stream<DynamicTest> eachLoss(String name, Consumer<Run> begin) {
        return HOSTS.stream()
                .map(lost ->
                        dynamicTest(
                                "%s, %s is lost".formatted(name, lost),
                                () -> compare(begin, lost)));
    }

    private void compare(Consumer<Run> begin, NodeName lost) {
        var run = new Run(office);
        begin.accept(run);
        var drained = HOSTS.stream().filter(it -> Drain.isOn(run.cluster.document(), it)).toList();
        var expected =
                idleDowntimes.computeIfAbsent(
                        new Loss(run.places(), drained, lost), this::inIdleCluster);

        run.cluster.membership().breakDown(lost);
        Map<String, Duration> downtimes = run.downtimes();

        assertEquals(expected.keySet(), downtimes.keySet(), "the VMs that go down");
        downtimes.forEach((vm, time) ->
                assertTrue(
                        time.minus(expected.get(vm)).compareTo(ALLOWANCE) <= 0,
                        () ->
                                "%s is down for %s instead of %s"
                                        .formatted(vm, time, expected.get(vm))));
    }

    /// A dependant on a drained host restarts on another, and needs room there.
    private Map<String, Duration> inIdleCluster(Loss loss) {
        Map<String, Duration> downtimes = inIdleCluster(loss, Set.of());
        return loss.drained().isEmpty() ? downtimes : inIdleCluster(loss, downtimes.keySet());
    }

    /// @param restarting the VMs that may leave a drained host once the loss is known
    private Map<String, Duration> inIdleCluster(Loss loss, Set<String> restarting) {
        Element placed = office;
        for (var place : loss.places().entrySet()) {
            String vm = place.getKey();
            placed = ResourceSettings.with(placed, vm, "on-drain", "stay");
            if (!place.getValue().equals(homes.get(vm)))
                placed =
                        new PlacementPin(PlacementPin.Kind.PIN, place.getValue(), Optional.empty())
                                .in(placed, vm);
        }
        var run = new Run(placed);
        loss.drained().forEach(host -> run.change(it -> Drain.begin(it, host, run.cluster.now())));
        run.pass(Duration.ofMinutes(1));
        assertEquals(loss.places(), run.places());
        run.cluster.membership().breakDown(loss.lost());
        run.until(() -> !CibValues.isOnline(run.cluster.document(), loss.lost()));
        restarting.forEach(vm -> run.change(it -> ResourceSettings.without(it, vm, "on-drain")));
        return run.downtimes();
    }

    /// The cluster with `systoled` on each host.
    private static final class Run {
        final SimulatedCluster cluster;
        private boolean isSlow;
        private Element followed = Element.of("cib");

        Run(Element configuration) {
            cluster =
                    new SimulatedCluster(
                            configuration,
                            SimulatedCluster.Setup.usual(1)
                                    .with((call, _) ->
                                            isSlow && call.is(Task.MIGRATE_TO)
                                                    ? Optional.of(
                                                            new Fault.Slow(Duration.ofMinutes(10)))
                                                    : Optional.empty()));
            cluster.powerOn();
            pass(Duration.ofMinutes(2));
            cluster.superviseMigrations();
        }

        Map<String, NodeName> places() {
            var places = new TreeMap<String, NodeName>();
            for (String vm : cluster.resources().vms())
                places.put(vm, cluster.running().host(vm).orElseThrow());
            return places;
        }

        void change(UnaryOperator<Element> edit) {
            cluster.change(cluster.document(), edit.apply(cluster.document()));
        }

        /// Returns five seconds after the first migration has begun.
        void slowly(UnaryOperator<Element> request) {
            isSlow = true;
            change(request);
            until(() -> !cluster.migrations().isEmpty());
            pass(Duration.ofSeconds(5));
        }

        /// Waits for the recoveries, and returns for how long each VM has been down that was.
        Map<String, Duration> downtimes() {
            pass(WATCHED);
            var downtimes = new TreeMap<String, Duration>();
            for (String vm : cluster.resources().vms()) {
                var counters = cluster.running().counters(vm, cluster.now());
                if (counters.outages() > 0) downtimes.put(vm, counters.interruption());
            }
            return downtimes;
        }

        void pass(Duration time) {
            Instant end = cluster.now().plus(time);
            until(() -> !cluster.now().isBefore(end));
        }

        void until(BooleanSupplier condition) {
            for (int seconds = 0; !condition.getAsBoolean(); seconds++) {
                assertTrue(seconds < 3600, "it never happens");
                cluster.runTo(cluster.now().plusSeconds(1));
                if (cluster.document() == followed) continue;
                followed = cluster.document();
                if (!PendingChanges.hasUnfinishedRequests(followed)) continue;
                var view =
                        ClusterView.withoutAdvice(
                                new Snapshot(followed, cluster.now(), _ -> Policy.CONTINUITY));
                PendingChanges.due(view).ifPresent(changed -> change(_ -> changed));
            }
        }
    }
}
