package io.systole.scheduler.facts.status;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Where a VM is after a migration from xen1 to xen2, according to the histories of both nodes.
class MigrationTest {
    private static PastOperation departure(int call) {
        return op("migrate_to").call(call).migrating("xen1", "xen2");
    }

    private static PastOperation arrival(int call) {
        return op("migrate_from").call(call).migrating("xen1", "xen2");
    }

    private static PastOperation foundStopped(int call) {
        return op("monitor").call(call).rc(7);
    }

    private static SmallCluster cluster(List<PastOperation> onXen1, List<PastOperation> onXen2) {
        return new SmallCluster("xen1", "xen2")
                .resource(dummy("vm", "allow-migrate", "true"))
                .history("xen1", "vm", onXen1.toArray(PastOperation[]::new))
                .history("xen2", "vm", onXen2.toArray(PastOperation[]::new));
    }

    private static ResourceActivity vm(List<PastOperation> onXen1, List<PastOperation> onXen2) {
        return vm(Stages.situation(cluster(onXen1, onXen2), Policy.PACEMAKER));
    }

    private static ResourceActivity vm(Situation situation) {
        return situation.of(situation.inventory().resource("vm").orElseThrow());
    }

    private static void assertActiveOn(String nodes, ResourceActivity vm) {
        assertEquals(nodes, vm.active().toString());
    }

    @Test
    void afterItsArrivalItMustStillBeStoppedOnTheSource() {
        var vm = vm(List.of(departure(17)), List.of(foundStopped(2), arrival(5)));
        assertActiveOn("[xen2]", vm);
        assertEquals("[xen1]", vm.migrations().leftovers().toString());
        assertEquals(Role.STARTED, vm.role());
    }

    @Test
    void duringTheMigrationItIsActiveOnBothNodes() {
        var vm = vm(List.of(departure(17)), List.of(foundStopped(2)));
        assertActiveOn("[xen2, xen1]", vm);
        var attempt = vm.halfDone().orElseThrow();
        assertEquals("xen1", attempt.source().toString());
        assertEquals("xen2", attempt.target().toString());
        assertFalse(vm.failed());
    }

    @Test
    void aTargetWithoutHistoryMustBeProbedFirst() {
        var vm = vm(List.of(departure(17)), List.of());
        assertActiveOn("[xen1]", vm);
        assertTrue(vm.halfDone().isEmpty());
        assertTrue(vm.migratable() && !vm.failed());
    }

    @Test
    void ifTheTargetIsDownItHasFailedOnTheSource() {
        var vm =
                vm(
                        Stages.situation(
                                cluster(List.of(departure(17)), List.of())
                                        .state(
                                                "xen2",
                                                "in_ccm='false' crmd='offline' join='down' expected='down'"),
                                Policy.PACEMAKER));
        assertActiveOn("[xen1]", vm);
        assertTrue(vm.failed() && vm.stopToRecover());
        assertFalse(vm.migratable());
    }

    @Test
    void afterAFailedArrivalItIsActiveOnBothNodes() {
        var vm = vm(List.of(departure(17)), List.of(foundStopped(2), arrival(3).rc(1, 0)));
        assertActiveOn("[xen2, xen1]", vm);
        assertTrue(vm.failed());
    }

    @Test
    void ifAFailedArrivalWasStoppedItIsOnlyOnTheSource() {
        var vm =
                vm(
                        List.of(departure(17)),
                        List.of(foundStopped(2), arrival(3).rc(1, 0), op("stop").call(18)));
        assertActiveOn("[xen1]", vm);
        assertTrue(vm.failed());
        assertFalse(vm.migratable());
    }

    @Test
    void aFailedDepartureMayHaveLeftACopyOnTheTarget() {
        var vm = vm(List.of(departure(17).rc(1, 0)), List.of(foundStopped(2)));
        assertActiveOn("[xen2, xen1]", vm);
        assertTrue(vm.failed());
    }

    @Test
    void ifTheTargetWasStoppedAfterAFailedDepartureNothingRunsThere() {
        var vm = vm(List.of(departure(17).rc(1, 0).at(567)), List.of(op("stop").call(18).at(568)));
        assertActiveOn("[xen1]", vm);
        assertEquals("[xen1]", vm.migrations().leftovers().toString());
    }

    @Test
    void aLaterStartOnTheSourceSupersedesTheDeparture() {
        var vm =
                vm(
                        List.of(departure(17), op("start").call(30)),
                        List.of(foundStopped(2), arrival(5), op("stop").call(9)));
        assertActiveOn("[xen1]", vm);
        assertTrue(vm.migrations().leftovers().isEmpty());
    }

    @Test
    void aStopOnTheSourceDoesNotEndAHalfFinishedMigration() {
        var vm = vm(List.of(departure(17), op("stop").call(18)), List.of(foundStopped(2)));
        assertEquals(Role.STARTED, vm.role());
        assertActiveOn("[xen2]", vm);
    }

    @Test
    void duringTheMigrationTheSourceIsTheCurrentNodeOnlyIfItIsStillActiveThere() {
        var situation =
                Stages.situation(
                        cluster(
                                List.of(departure(17), op("stop").call(18)),
                                List.of(foundStopped(2))),
                        Policy.PACEMAKER);
        var vm = situation.inventory().resource("vm").orElseThrow();
        assertEquals(Optional.of("xen2"), situation.currentNode(vm).map(Object::toString));
    }

    @Test
    void anEntryThatDoesNotNameItsOwnNodeIsIgnored() {
        var odd = op("migrate_to").call(17).migrating("xen9", "xen2");
        assertTrue(vm(List.of(odd), List.of(foundStopped(2))).active().isEmpty());
    }

    // ---- Continuity.

    @Test
    void aMigrationAwayFromAHostThatWillBeFencedForAFailureContinues() {
        var situation =
                Stages.situation(
                        cluster(
                                        List.of(op("start").call(7), departure(-1).pending()),
                                        List.of(foundStopped(2)))
                                .option("stonith-enabled", "true")
                                .resource(dummy("shop"))
                                .history("xen1", "shop", op("stop").call(8).rc(1, 0).lastFailure()),
                        Policy.CONTINUITY);
        var xen1 = situation.inventory().node("xen1").orElseThrow();
        assertTrue(situation.of(xen1).isBeingEvacuated());
        var vm = vm(situation);
        assertActiveOn("[xen1]", vm);
        assertFalse(vm.failed());
        assertEquals("xen2", vm.requiredNode().orElseThrow().toString());
    }
}
