package io.systole.control.request.balance;

import io.systole.cib.document.Element;
import io.systole.cib.status.CutOffNote;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.simulator.Simulation;
import java.util.Map;

/// The scheduler's decision for a copy of the CIB with migration requests. [BalancePlanner] tests its moves with it.
///
/// @param moves the target of each VM or group
record MoveSimulation(
        Map<String, NodeName> moves, Snapshot requested, Schedule schedule, ImpactReport impact) {
    static MoveSimulation of(Snapshot cluster, Map<String, NodeName> moves) {
        Element document = cluster.document();
        for (var move : moves.entrySet())
            document = MigrationRule.begin(document, move.getKey(), move.getValue(), cluster.now());
        Snapshot requested = cluster.with(document);
        Schedule schedule = requested.schedule();
        return new MoveSimulation(moves, requested, schedule, schedule.impact());
    }

    boolean migrates(String vm, NodeName target) {
        return impact.live().stream()
                .anyMatch(it -> it.resource().equals(vm) && it.to().equals(target));
    }

    boolean failsPrecheck() {
        return requested.reports().prechecks().problems().stream()
                        .anyMatch(it -> it.blocks() && migrates(it.resource(), it.host()))
                || impact.live().stream()
                        .anyMatch(it ->
                                ResourceSettings.value(
                                                requested.document(),
                                                it.resource(),
                                                CutOffNote.NETWORK_LOST)
                                        .filter(it.to()::isSame)
                                        .isPresent());
    }

    /// Returns the cluster after the migrations have ended and their requests are removed.
    ClusterView afterwards() {
        Element document = Simulation.after(schedule).root();
        for (String resource : moves.keySet()) document = MigrationRule.end(document, resource);
        return ClusterView.withoutAdvice(requested.with(document));
    }
}
