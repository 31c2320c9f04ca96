package io.systole.scheduler.result.recovery;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.outage.InterruptionCause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Takes actions out of a transition, with all that waits for them, and with the stops that then serve nothing. If the start of db
/// has to wait, so do the stop of its dependant web, and that of test, which makes room for db.
public final class Deferral {
    private final ImpactAnalysis analysis;
    private final PlanPaths paths;

    /// The resources that could run on, each with the actions of others for whose sake it stops.
    private final Map<Primitive, List<PlannedAction>> purposes = new LinkedHashMap<>();

    private Deferral(ImpactAnalysis analysis, PlanPaths paths, Predicate<Primitive> mayRunOn) {
        this.analysis = analysis;
        this.paths = paths;
        for (Interruption it : analysis.interruptions())
            if (!analysis.situation().isDownOrLosesNode(it.resource())
                    && mayRunOn.test(it.resource())) purposes.put(it.resource(), purpose(it));
        purposes.values().removeIf(List::isEmpty);
    }

    /// Returns the actions that must wait if these do.
    public static Set<PlannedAction> of(
            Collection<PlannedAction> actions, ImpactAnalysis analysis) {
        return of(actions, analysis.plan(), analysis, _ -> true);
    }

    /// @param plan that of the analysis, perhaps with further orders
    /// @param mayRunOn whether the stop of a resource may be deferred with its purpose
    static Set<PlannedAction> of(
            Collection<PlannedAction> actions,
            ActionPlan plan,
            ImpactAnalysis analysis,
            Predicate<Primitive> mayRunOn) {
        if (actions.isEmpty()) return Set.of();
        var paths = new PlanPaths(plan);
        var deferral = new Deferral(analysis, paths, mayRunOn);
        Set<PlannedAction> deferred = paths.withSuccessors(actions);
        while (deferred.addAll(paths.withSuccessors(deferral.needlessStops(deferred)))) {}
        return deferred;
    }

    /// A displaced resource stops for the arrivals on the node, and a dependant for the boot or the stop of its dependency.
    private List<PlannedAction> purpose(Interruption it) {
        Primitive root = it.cause().root();
        if (analysis.isDisplaced(it.resource()))
            return analysis.situation().of(root).active().stream()
                    .flatMap(node -> analysis.arrivalsOn(node).stream())
                    .filter(arrival -> arrival.isOf(this::needsRoom))
                    .toList();
        if (root == it.resource()) return List.of();
        Task awaited =
                it.cause().kind() == InterruptionCause.DEPENDENCY_STARTS ? Task.START : Task.STOP;
        return analysis.chosen(root).stream().filter(action -> action.is(awaited)).toList();
    }

    private boolean needsRoom(Primitive resource) {
        return !resource.utilization().isEmpty()
                || analysis.constraints().all().colocations(resource).stream()
                        .anyMatch(it -> it.score().isMinusInfinity());
    }

    /// Returns the stops whose purpose is deferred, and for which no other work waits.
    private List<PlannedAction> needlessStops(Set<PlannedAction> deferred) {
        var spared = new LinkedHashMap<>(purposes);
        spared.values().removeIf(it -> !deferred.containsAll(it));
        if (spared.isEmpty()) return List.of();
        Set<PlannedAction> awaited =
                paths.withPredecessors(
                        paths.chosen(it ->
                                !deferred.contains(it)
                                        && !it.isPseudo()
                                        && !it.is(Task.NOTIFY)
                                        && !it.isOf(spared::containsKey)));
        var stops = new ArrayList<PlannedAction>();
        for (Primitive resource : spared.keySet())
            for (PlannedAction it : analysis.chosen(resource))
                if (it.takesDown() && !it.cleansUp() && !awaited.contains(it)) stops.add(it);
        return List.copyOf(stops);
    }
}
