package io.systole.scheduler.facts.status;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.situation.ResourceActivity;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A VM has migrated between xen1 and xen2 before. Each host keeps only the last result of each kind of operation.
/// Under `continuity`, results from before the VM's last start or arrival don't count.
class OldMigrationsTest {
    private static PastOperation away(String task, int call, long at) {
        return on(task, call, at).migrating("xen1", "xen2");
    }

    private static PastOperation on(String task, int call, long at) {
        return op(task).call(call).at(at);
    }

    private static ResourceActivity vm(List<PastOperation> onXen1, List<PastOperation> onXen2) {
        return vm(
                new SmallCluster("xen1", "xen2")
                        .history("xen1", "vm", onXen1.toArray(PastOperation[]::new))
                        .history("xen2", "vm", onXen2.toArray(PastOperation[]::new)));
    }

    private static ResourceActivity vm(SmallCluster cluster) {
        var situation =
                Stages.situation(
                        cluster.resource(dummy("vm", "allow-migrate", "true")), Policy.CONTINUITY);
        return situation.of(situation.inventory().resource("vm").orElseThrow());
    }

    @Test
    void anOldArrivalDoesNotBelongToANewDeparture() {
        var vm =
                vm(
                        List.of(
                                on("start", 30, 2_000),
                                away("migrate_to", 31, 3_000)
                                        .with(
                                                "transition-magic",
                                                "0:0;1:1:0:99999999-2222-3333-4444-555555555555")),
                        List.of(away("migrate_from", 7, 1_000), on("stop", 9, 1_900)));
        assertTrue(vm.halfDone().isPresent(), "half-finished, not arrived");
    }

    @Test
    void theHalvesOfOneTransitionBelongTogetherWhateverTheClocksSay() {
        var vm =
                vm(
                        List.of(on("start", 30, 2_000), away("migrate_to", 31, 3_000)),
                        List.of(away("migrate_from", 7, 2_900)));
        assertTrue(vm.halfDone().isEmpty(), "arrived");
    }

    /// Pacemaker records a recurring monitor as pending, and doesn't correct that if its first run fails.
    @Test
    void aPendingMonitorFromBeforeAStopIsIgnored() {
        for (var sinceThen : List.of(on("stop", 27, 1_900), on("monitor", 27, 1_900).rc(7))) {
            var vm =
                    vm(
                            List.of(on("start", 30, 2_000)),
                            List.of(
                                    on("start", 26, 1_010).rc(1, 0),
                                    sinceThen,
                                    on("monitor", -1, 1_000).every(10_000).pending()));
            assertEquals("[xen1]", vm.active().toString());
            assertFalse(vm.failed());
        }
    }

    @Test
    void aDepartureBeforeTheLastStartIsIgnored() {
        var vm =
                vm(
                        List.of(away("migrate_to", 17, 1_000), on("start", 30, 2_000)),
                        List.of(on("monitor", 2, 900).rc(7)));
        assertEquals("[xen1]", vm.active().toString());
        assertFalse(vm.halfDone().isPresent());
    }

    @Test
    void aFailedArrivalBeforeTheLastStartElsewhereIsNoFailure() {
        var vm =
                vm(
                        List.of(on("start", 30, 2_000)),
                        List.of(
                                away("migrate_from", 7, 1_000).rc(1),
                                on("monitor", 8, 1_010).rc(7)));
        assertEquals("[xen1]", vm.active().toString());
        assertFalse(vm.failed());
        assertTrue(vm.requiredNode().isEmpty());
    }

    @Test
    void aSuccessfulProbeCancelsEarlierFailures() {
        var vm =
                vm(
                        List.of(
                                on("monitor", 20, 1_000).every(10_000).rc(7).lastFailure(),
                                on("monitor", 30, 2_000)),
                        List.of(on("monitor", 2, 900).rc(7)));
        assertFalse(vm.failed());
    }

    @Test
    void ifItRunsOnAThirdHostATargetWithoutHistoryIsNotProbed() {
        var vm = vm(elsewhere());
        assertEquals("[xen3]", vm.active().toString());
        assertTrue(vm.requiredNode().isEmpty());
    }

    @Test
    void ifItRunsOnAThirdHostATargetWithHistoryIsStillProbed() {
        var vm = vm(elsewhere().history("xen2", "vm", on("monitor", 2, 900).rc(7)));
        assertTrue(vm.requiredNode().isPresent());
    }

    /// It migrated from xen1 to xen2 and was then stopped on xen1. Later it was found running on xen3.
    private static SmallCluster elsewhere() {
        return new SmallCluster("xen1", "xen2", "xen3")
                .history("xen1", "vm", away("migrate_to", 7, 1_000), on("stop", 8, 1_100))
                .history("xen3", "vm", on("monitor", 5, 2_000));
    }
}
