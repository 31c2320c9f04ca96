package io.systole.scheduler.result.explain;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.placement.need.ReplicationFinder;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import java.util.ArrayList;
import java.util.List;

/// Finds the starts of VMs and the promotions that a plan makes on a copy of DRBD without access to the latest writes.
final class OldDataFinder {
    private OldDataFinder() {}

    static List<Reason.OldData> find(ImpactAnalysis plan) {
        Situation situation = plan.situation();
        var found = new ArrayList<Reason.OldData>();
        for (Replication copies :
                ReplicationFinder.beforeLosses(situation, plan.constraints().all())) {
            if (!copies.isBehind() && !copies.isBroken()) continue;
            boolean isSourceLost =
                    copies.current().stream()
                            .noneMatch(it ->
                                    situation
                                            .of(
                                                    situation
                                                            .inventory()
                                                            .node(it.value())
                                                            .orElseThrow())
                                            .isClean());
            for (PlannedAction action : plan.plan().chosen()) {
                Primitive resource = action.primitive().orElse(null);
                Node node = action.node().orElse(null);
                if (resource == null || node == null) continue;
                boolean usesIt =
                        action.is(Task.PROMOTE)
                                ? resource.baseId().equals(copies.resource())
                                : action.is(Task.START)
                                        && copies.vms().contains(resource.id())
                                        && !situation.isActiveOn(resource, node);
                Replication.Copy copy = copies.on(node.name());
                if (usesIt && (copy.isOld() || (isSourceLost && !copy.isFitForMigration())))
                    found.add(
                            new Reason.OldData(
                                    resource.plainName(), node.name(), copies.resource()));
            }
        }
        return List.copyOf(found);
    }
}
