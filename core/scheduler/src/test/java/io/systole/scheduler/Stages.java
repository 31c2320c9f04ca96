package io.systole.scheduler;

import static io.systole.clusters.SmallCluster.NOW;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.status.InterpretedStatus;
import io.systole.scheduler.placement.assignment.Assigner;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.preference.Preferences;

/// Runs the scheduler on a [SmallCluster], up to one of its stages.
public final class Stages {
    private Stages() {}

    public static Situation situation(SmallCluster cluster, Policy policy) {
        return InterpretedStatus.read(Inventory.expand(cluster.cib(), NOW, policy));
    }

    public static Schedule schedule(SmallCluster cluster, Policy policy) {
        return Scheduler.schedule(cluster.cib(), NOW, policy);
    }

    public static PlacedCluster place(SmallCluster cluster) {
        var situation = situation(cluster, Policy.PACEMAKER);
        var inventory = situation.inventory();
        var resolved = Constraints.resolve(inventory, situation);
        var scores = Preferences.gather(inventory, situation, resolved, Holds.NONE);
        return new PlacedCluster(
                inventory,
                situation,
                resolved,
                Assigner.assign(inventory, situation, resolved, scores));
    }
}
