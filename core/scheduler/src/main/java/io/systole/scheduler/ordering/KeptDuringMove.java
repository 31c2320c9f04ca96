package io.systole.scheduler.ordering;

import io.systole.model.Role;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.constraint.OnMove;
import io.systole.scheduler.constraint.Ordering;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.OrderFlags;
import io.systole.scheduler.situation.Situation;
import java.util.Optional;

/// Orderings with `on-move=keep`: the dependant keeps running during a planned move of the first resource. Only the
/// sequence remains, if both act anyway.
///
/// If the first resource has failed or is stopped for good, the ordering holds in full. If some of several firsts are
/// enough, that many must keep running.
record KeptDuringMove(Situation situation, Constraints constraints, Assignment assignment) {
    /// The remaining flags, if the dependant keeps running.
    Optional<OrderFlags> flags(Ordering.Pair pair) {
        boolean inverse =
                pair.force() == Ordering.Force.MANDATORY_INVERSE
                        || pair.force() == Ordering.Force.RESTARTING_INVERSE;
        Resource dependant = (inverse ? pair.first() : pair.then()).resource();
        boolean asked =
                constraints.onMove(pair.constraintId(), dependant) == OnMove.KEEP
                        && goesOn(pair.first().resource())
                        && goesOn(pair.then().resource());
        if (!asked) return Optional.empty();
        return switch (pair.force()) {
            case MANDATORY, ONE_WAY, RESTARTING -> Optional.of(OrderFlags.of(OrderFlag.PLAIN));
            case MANDATORY_INVERSE, RESTARTING_INVERSE ->
                    Optional.of(OrderFlags.of(OrderFlag.PLAIN, OrderFlag.FIRST_NOT_MIGRATING));
            case OPTIONAL, SERIALIZE, LEAVE_BEFORE_COME -> Optional.empty();
        };
    }

    /// Whether a dependant keeps running: as many of the firsts as it needs run well now and will run afterwards, if
    /// only elsewhere.
    boolean isKept(Ordering.AtLeast ordering, Resource dependant) {
        if (constraints.onMove(ordering.constraintId(), dependant) != OnMove.KEEP
                || !goesOn(dependant)) return false;
        long going = ordering.firsts().stream().filter(first -> goesOn(first.resource())).count();
        return going >= ordering.minimum();
    }

    /// It runs, has not failed, and will run afterwards.
    private boolean goesOn(Resource resource) {
        var parts = resource.primitives();
        return parts.stream().anyMatch(this::staysUp)
                && parts.stream().noneMatch(part -> situation.of(part).failed());
    }

    private boolean staysUp(Primitive part) {
        return situation.of(part).isActive()
                && assignment.node(part).isPresent()
                && assignment.nextRole(part) != Role.STOPPED;
    }
}
