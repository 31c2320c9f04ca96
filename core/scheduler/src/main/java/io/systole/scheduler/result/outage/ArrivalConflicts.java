package io.systole.scheduler.result.outage;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.Deadlock;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.capacity.CapacityLedger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Finds the starts and migrations that bring a resource to a node too early, before other resources have left that node. A
/// migrating VM needs capacity on both nodes, and resources that must not run together must not meet on the way either.
public final class ArrivalConflicts {
    private final ImpactAnalysis analysis;
    private final Situation situation;
    private final ActionPlan plan;
    private final PlanPaths paths;
    private final Constraints constraints;
    private final boolean usesUtilization;

    public ArrivalConflicts(ImpactAnalysis analysis) {
        this.analysis = analysis;
        this.situation = analysis.situation();
        this.plan = analysis.plan();
        this.paths = new PlanPaths(plan);
        this.constraints = analysis.constraints().all();
        this.usesUtilization = situation.countsCapacity();
    }

    public List<Deadlock.Conflict> find() {
        var conflicts = new ArrayList<Deadlock.Conflict>();
        for (PlannedAction action : plan.chosen()) {
            var node = analysis.effects.target(action);
            if (node.isEmpty()) continue;
            var conflicting = conflicting(action, node.get());
            if (!conflicting.isEmpty())
                conflicts.add(new Deadlock.Conflict(action.primitive().orElseThrow(), conflicting));
        }
        return conflicts;
    }

    /// The resources that the arrival would have to wait for, but doesn't.
    private List<Primitive> conflicting(PlannedAction arrival, Node node) {
        Primitive arriving = arrival.primitive().orElseThrow();
        var leaving = leaving(node, arriving);
        if (leaving.isEmpty()) return List.of();
        var earlier = paths.withPredecessors(List.of(arrival));
        var late = new ArrayList<Primitive>();
        leaving.forEach((resident, stop) -> {
            if (!earlier.contains(stop)) late.add(resident);
        });
        if (late.isEmpty()) return List.of();
        if (usesUtilization && isOverfull(node, arrival, leaving, late)) return List.copyOf(late);
        late.removeIf(resident -> !mustNotMeet(arriving, resident));
        return List.copyOf(late);
    }

    /// Returns the resources that will leave the node, each with its stop action on the node.
    private Map<Primitive, PlannedAction> leaving(Node node, Primitive arriving) {
        var leaving = new LinkedHashMap<Primitive, PlannedAction>();
        for (Primitive resident : situation.runningOn(node)) {
            if (resident == arriving) continue;
            for (PlannedAction action : plan.of(resident))
                if (action.is(Task.STOP) && action.isOn(node) && action.isRequired())
                    leaving.put(resident, action);
        }
        return leaving;
    }

    /// Whether the arrival exceeds the node's capacity. Counts the resources that stay, those that leave too late, and all that
    /// may have arrived earlier.
    private boolean isOverfull(
            Node node,
            PlannedAction arrival,
            Map<Primitive, PlannedAction> leaving,
            List<Primitive> late) {
        Primitive arriving = arrival.primitive().orElseThrow();
        var later = paths.withSuccessors(List.of(arrival));
        var there = new HashSet<>(situation.runningOn(node));
        there.removeIf(it -> leaving.containsKey(it) && !late.contains(it));
        for (PlannedAction action : analysis.arrivalsOn(node)) {
            Primitive other = action.primitive().orElseThrow();
            if (other == arriving || !later.contains(action)) there.add(other);
        }
        Utilization free = CapacityLedger.free(node, there);
        for (String name : arriving.need().byName().keySet()) if (free.of(name) < 0) return true;
        return false;
    }

    /// Whether a colocation of −INFINITY, regardless of roles, forbids the two resources to share a node.
    private boolean mustNotMeet(Primitive one, Primitive other) {
        for (Colocation colocation : constraints.colocations(one)) {
            boolean forbidsMeeting =
                    colocation.score().isMinusInfinity()
                            && colocation.dependentRole() == Role.UNKNOWN
                            && colocation.primaryRole() == Role.UNKNOWN
                            && colocation.partnerOf(one).includes(other);
            if (forbidsMeeting) return true;
        }
        return false;
    }
}
