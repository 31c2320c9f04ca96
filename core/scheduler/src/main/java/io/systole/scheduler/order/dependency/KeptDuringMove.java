package io.systole.scheduler.order.dependency;

import io.systole.model.Role;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.OnMove;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.Optional;

/// Weakens ordering constraints with `on-move=keep`, so that the dependant keeps running during a planned move of its dependency.
/// If both resources have actions anyway, these still happen in the constraint's sequence.
///
/// If the dependency has failed or is stopped for good, the ordering holds in full. An ordering that needs only a minimum of
/// several dependencies is weakened only if that minimum keeps running.
record KeptDuringMove(Situation situation, Constraints constraints, Assignment assignment) {
    /// Returns the weakened flags if the dependant keeps running, or empty if the ordering holds in full.
    Optional<OrderFlags> flags(Ordering.Pair pair) {
        // The inverse of an ordering is about stops, so there the dependant comes first.
        boolean inverse =
                pair.force() == Ordering.Force.MANDATORY_INVERSE
                        || pair.force() == Ordering.Force.RESTARTING_INVERSE;
        Resource dependant = (inverse ? pair.first() : pair.then()).resource();
        boolean applies =
                constraints.onMove(pair.constraintId(), dependant) == OnMove.KEEP
                        && keepsRunning(pair.first().resource())
                        && keepsRunning(pair.then().resource());
        if (!applies) return Optional.empty();
        // `PLAIN` only sets a sequence. The inverse does not apply to a dependant that migrates
        // live. The remaining kinds interrupt nothing, and so need no weakening.
        return switch (pair.force()) {
            case MANDATORY, ONE_WAY, RESTARTING -> Optional.of(OrderFlags.of(OrderFlag.PLAIN));
            case MANDATORY_INVERSE, RESTARTING_INVERSE ->
                    Optional.of(OrderFlags.of(OrderFlag.PLAIN, OrderFlag.FIRST_NOT_MIGRATING));
            case OPTIONAL, SERIALIZE, LEAVE_BEFORE_COME -> Optional.empty();
        };
    }

    /// Whether a dependant keeps running, because as many dependencies as it needs are healthy and will still run after the
    /// transition, possibly elsewhere.
    boolean isKept(Ordering.AtLeast ordering, Resource dependant) {
        if (constraints.onMove(ordering.constraintId(), dependant) != OnMove.KEEP
                || !keepsRunning(dependant)) return false;
        long running =
                ordering.firsts().stream().filter(first -> keepsRunning(first.resource())).count();
        return running >= ordering.minimum();
    }

    /// Whether the resource runs, has not failed, and will run after the transition.
    private boolean keepsRunning(Resource resource) {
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
