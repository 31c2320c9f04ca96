package io.systole.scheduler.actions.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Finds the actions of a transition that transitively precede or follow given actions.
public final class PlanPaths {
    private final ActionPlan plan;
    private final Map<PlannedAction, List<PlannedAction>> followers = new HashMap<>();

    public PlanPaths(ActionPlan plan) {
        this.plan = plan;
        for (PlannedAction action : plan.chosen())
            for (PlannedAction input : inputsOf(action))
                followers.computeIfAbsent(input, _ -> new ArrayList<>(2)).add(action);
    }

    /// Returns these actions and all that they wait for.
    public Set<PlannedAction> withPredecessors(Collection<PlannedAction> actions) {
        return reachable(actions, this::inputsOf);
    }

    /// Returns these actions and all that wait for them.
    public Set<PlannedAction> withSuccessors(Collection<PlannedAction> actions) {
        return reachable(actions, it -> followers.getOrDefault(it, List.of()));
    }

    /// Returns the actions of the transition that the filter accepts.
    public List<PlannedAction> chosen(Predicate<PlannedAction> filter) {
        return plan.chosen(filter);
    }

    private List<PlannedAction> inputsOf(PlannedAction action) {
        return plan.awaitedBy(action).toList();
    }

    private static Set<PlannedAction> reachable(
            Collection<PlannedAction> actions, Function<PlannedAction, List<PlannedAction>> next) {
        var seen = new LinkedHashSet<>(actions);
        var open = new ArrayDeque<>(actions);
        while (!open.isEmpty())
            for (PlannedAction other : next.apply(open.poll()))
                if (seen.add(other)) open.add(other);
        return seen;
    }
}
