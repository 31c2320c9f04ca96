package io.systole.scheduler.ordering;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.PlanDraft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// Under `continuity` nothing is stopped or demoted on a node before the resources that need it have been probed there.
/// After a clean-up they only seem to be stopped, and a probe that finds one aborts the transition.
final class ProbesOfUsers {
    private ProbesOfUsers() {}

    static void add(PlanDraft draft, Needs needs) {
        var ends = new HashMap<Node, List<Action>>();
        for (Action action : draft.actions())
            if ((action.is(Task.STOP) || action.is(Task.DEMOTE))
                    && action.isRequired()
                    && !action.isPseudo()
                    && !action.isMigratable())
                action.node()
                        .ifPresent(node ->
                                ends.computeIfAbsent(node, _ -> new ArrayList<>()).add(action));
        for (Action probe : draft.actions())
            if (probe.isProbe() && probe.resource().orElse(null) instanceof Primitive user)
                for (Action end : probe.node().map(ends::get).orElse(List.of()))
                    if (needs.of(user).stream()
                            .anyMatch(need -> end.resource().filter(need::includes).isPresent()))
                        draft.relate(probe, end, OrderFlag.PLAIN, OrderFlag.YIELDS);
    }
}
