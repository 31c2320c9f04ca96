package io.systole.scheduler.hold;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.need.Need;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Holds.Ban;
import io.systole.scheduler.plan.PlannedAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps a resource away from a node on which only a part of the cloned group runs that it must run with. For placement
/// the group's first member is enough.
final class IncompleteInstances {
    private IncompleteInstances() {}

    static List<Ban> bans(PlanReview review, Needs needs) {
        var bans = new ArrayList<Ban>();
        for (PlannedAction action : review.analysis().plan().chosen()) {
            if (!action.is(Task.START) || action.primitive().isEmpty() || action.node().isEmpty())
                continue;
            Primitive user = action.primitive().get();
            Node target = action.node().get();
            for (Need need : needs.of(user))
                if (need.kind() == Need.Kind.COLOCATION
                        && !need.whenPromoted()
                        && need.resource() instanceof Clone clone)
                    missingMember(clone, target, review.assignment())
                            .ifPresent(missing -> bans.add(new Ban(user, target, missing)));
        }
        return bans;
    }

    private static Optional<Primitive> missingMember(
            Clone clone, Node node, Assignment assignment) {
        return clone.children().stream()
                .filter(instance -> assignment.location(instance).equals(Optional.of(node)))
                .flatMap(instance -> instance.children().stream())
                .map(Primitive.class::cast)
                .filter(member -> !assignment.node(member).equals(Optional.of(node)))
                .findFirst();
    }
}
