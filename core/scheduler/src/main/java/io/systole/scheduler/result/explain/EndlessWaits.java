package io.systole.scheduler.result.explain;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Explains planned actions that will never begin, because in the end they wait for themselves.
///
/// @param neverBegun the actions of the plan that can never begin
record EndlessWaits(ActionPlan plan, Set<PlannedAction> neverBegun, ConstraintIndex constraints) {
    boolean affects(Primitive resource) {
        return firstStuckAction(resource).isPresent();
    }

    /// Returns the resource's first action that can never begin. A monitor doesn't count, because it changes nothing.
    private Optional<PlannedAction> firstStuckAction(Primitive resource) {
        return plan.of(resource).stream()
                .filter(neverBegun::contains)
                .filter(action -> !action.is(Task.MONITOR))
                .findFirst();
    }

    boolean neverBegins(PlannedAction action) {
        return neverBegun.contains(action);
    }

    /// Returns the chain of waiting resources that starts at this resource; empty if all its actions can begin.
    List<Cause> causes(Primitive resource) {
        var chain = firstStuckAction(resource).map(this::waitChain).orElse(List.of());
        // A chain of one resource means that the resource waits for itself.
        if (chain.size() == 1) chain = List.of(resource, resource);
        // The tree is built from the end of the chain, so that each link has the next as its cause.
        List<Cause> rest = List.of();
        for (int i = chain.size() - 1; i > 0; i--) {
            Resource waiting = chain.get(i - 1);
            Resource other = chain.get(i);
            var ordering =
                    ResourceLink.order(other, waiting, constraints)
                            .or(() -> ResourceLink.order(waiting, other, constraints));
            var link = new Reason.WaitsInVain(waiting.plainName(), other.plainName(), ordering);
            boolean isRepeated = Cause.reasons(rest).contains(link);
            if (!isRepeated) rest = List.of(link.causedBy(rest));
        }
        return rest;
    }

    /// Follows each action to the one it waits for, and returns their resources until one repeats.
    private List<Resource> waitChain(PlannedAction start) {
        var chain = new ArrayList<Resource>();
        var seen = new HashSet<PlannedAction>();
        Optional<PlannedAction> at = Optional.of(start);
        while (at.isPresent()) {
            PlannedAction action = at.get();
            var owner = action.resource();
            if (owner.isPresent() && (chain.isEmpty() || chain.getLast() != owner.get())) {
                boolean closes = chain.contains(owner.get());
                chain.add(owner.get());
                if (closes) return chain;
            }
            if (!seen.add(action)) return chain;
            // Follow an order of the graph (a taken input) to an action that will not happen.
            at =
                    plan.awaitedBy(action)
                            .filter(it -> neverBegun.contains(it) || !plan.chosen().contains(it))
                            .findFirst();
        }
        return chain;
    }
}
