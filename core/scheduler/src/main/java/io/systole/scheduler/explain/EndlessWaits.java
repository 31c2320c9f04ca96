package io.systole.scheduler.explain;

import io.systole.model.Task;
import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.PlannedAction;
import io.systole.scheduler.plan.PlannedInput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Explains planned actions that will never begin, because in the end they wait for themselves.
record EndlessWaits(ActionPlan plan, Set<PlannedAction> neverBegun, ConstraintIndex constraints) {

    boolean affects(Primitive resource) {
        return first(resource).isPresent();
    }

    private Optional<PlannedAction> first(Primitive resource) {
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
        var way = first(resource).map(this::waitChain).orElse(List.of());
        if (way.size() == 1) way = List.of(resource, resource);
        List<Cause> rest = List.of();
        for (int i = way.size() - 1; i > 0; i--) {
            Resource waiting = way.get(i - 1);
            Resource other = way.get(i);
            var bond =
                    ResourceLink.order(other, waiting, constraints)
                            .or(() -> ResourceLink.order(waiting, other, constraints));
            var link = new Reason.WaitsInVain(waiting.plainName(), other.plainName(), bond);
            if (!Cause.reasons(rest).contains(link)) rest = List.of(link.causedBy(rest));
        }
        return rest;
    }

    /// Follows each action to the one it waits for, and returns their resources until one repeats.
    private List<Resource> waitChain(PlannedAction start) {
        var way = new ArrayList<Resource>();
        var seen = new HashSet<PlannedAction>();
        Optional<PlannedAction> at = Optional.of(start);
        while (at.isPresent()) {
            PlannedAction action = at.get();
            var owner = action.resource();
            if (owner.isPresent() && (way.isEmpty() || way.getLast() != owner.get())) {
                boolean closes = way.contains(owner.get());
                way.add(owner.get());
                if (closes) return way;
            }
            if (!seen.add(action)) return way;
            at =
                    plan.inputs(action).stream()
                            .filter(PlannedInput::isTaken)
                            .map(PlannedInput::action)
                            .filter(it -> neverBegun.contains(it) || !plan.chosen().contains(it))
                            .findFirst();
        }
        return way;
    }
}
