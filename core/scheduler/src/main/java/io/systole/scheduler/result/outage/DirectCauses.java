package io.systole.scheduler.result.outage;

import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.TicketEffect;
import io.systole.scheduler.facts.drift.Difference;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.ClusterOptions.NoQuorum;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Requires;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.capacity.CapacityLedger;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Holds;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the causes of an interruption that lie in the resource itself, such as a failure or a request. [OutageCauses] traces
/// those that come through other resources.
final class DirectCauses {
    private final Situation situation;
    private final Assignment assignment;
    private final ActionPlan plan;
    private final PlanEffects effects;
    private final Constraints constraints;
    private final Drift drift;

    /// The resources that a lost ticket bans from all nodes.
    private final Set<Resource> banned = new HashSet<>();

    /// The resources whose place an arrangement gives to another.
    private final Set<Resource> displaced = new HashSet<>();

    /// The resources with a new agent, or with parameters that name another guest. That is the cause even if they move.
    private final Set<Resource> replaced = new HashSet<>();

    DirectCauses(PlanEffects effects, Drift drift, ConstraintIndex constraintIndex) {
        this.situation = effects.situation;
        this.assignment = effects.assignment;
        this.plan = effects.plan;
        this.effects = effects;
        this.drift = drift;
        this.constraints = constraintIndex.all();
        for (TicketEffect effect : constraintIndex.all().ticketEffects())
            if (effect instanceof TicketEffect.Ban(var resource, _)) banned.add(resource);
        for (Holds.Ban ban : assignment.holds().bans())
            if (ban.reason() instanceof BanReason.Displaced) displaced.add(ban.resource());
        displaced.addAll(assignment.holds().displaced());
        for (Difference difference : drift.differences())
            if (difference instanceof Difference.AgentChanged
                    || difference instanceof Difference.Replaced)
                replaced.add(difference.resource());
    }

    /// Returns the cause to report if no direct cause is found, neither in the resource nor in its dependencies. It is also
    /// called for a dependency that is down, and so keeps the interrupted resource from starting.
    InterruptionCause fallback(Primitive resource) {
        if (!situation.of(resource).isActive()) return InterruptionCause.DEPENDENCY_DOWN;
        if (!displacing(resource).isEmpty()) return InterruptionCause.DISPLACED;
        if (assignment.node(resource).isEmpty()) return InterruptionCause.NO_PLACE;
        // The resource is interrupted although it keeps its node, or it moves by stop and start.
        return plan.moveOf(resource) instanceof MoveKind.None
                ? InterruptionCause.REARRANGED
                : InterruptionCause.RELOCATED;
    }

    /// Returns the resources that take the node of `resource`, because a cheaper alternative plan sends them there
    /// ([DirectedMove.Spares]). If `resource` gets another node, only those of a higher priority count, because only a
    /// higher priority is consent to a restart, and only for its own sake. A resource that already runs there without a
    /// failure takes nothing, nor does one that could run beside all that are there.
    List<Primitive> displacing(Primitive resource) {
        var home = situation.currentNode(resource).filter(it -> assignment.of(it).isUsable());
        if (home.isEmpty() || home.equals(assignment.node(resource))) return List.of();
        return assignment.holds().all().stream()
                .filter(it ->
                        it instanceof DirectedMove(_, Node node, DirectedMove.Spares purpose)
                                && node == home.get()
                                && (mayGiveWay(resource, purpose.other())
                                        || situation.isDownOrLosesNode(it.resource())))
                .map(FixedPlacement::resource)
                .filter(it -> mayGiveWay(resource, it))
                .filter(it -> situation.of(it).failed() || !situation.isActiveOn(it, home.get()))
                .filter(it -> isOverfull(home.get()) || excludesResident(it, home.get()))
                .toList();
    }

    private boolean mayGiveWay(Primitive resource, Primitive other) {
        return assignment.node(resource).isEmpty()
                || other.top().priority() > resource.top().priority();
    }

    /// Whether the node lacks the capacity to keep all its resources beside those that the plan brings.
    private boolean isOverfull(Node node) {
        return situation.countsCapacity()
                && CapacityLedger.free(node, effects.ledger().duringPlan(node)).isExceeded();
    }

    /// Whether the newcomer must not run with a resource that is on the node now.
    private boolean excludesResident(Primitive newcomer, Node node) {
        return constraints.colocations(newcomer).stream()
                .filter(it -> it.score().isMinusInfinity())
                .anyMatch(it -> situation.isActiveOn(it.partnerOf(newcomer), node));
    }

    /// Returns the cause in the resource itself, if there is one: a failure, or a request.
    /// If several apply, the first one tested here is reported.
    Optional<InterruptionCause> of(Primitive resource) {
        var activity = situation.of(resource);
        if (activity.isActive() && isLost(resource))
            return Optional.of(InterruptionCause.HOST_LOST);
        if (activity.failed()) return Optional.of(InterruptionCause.FAILED);
        // The second node of an unfinished or unresolved migration doesn't count, nor does a
        // leftover.
        long activeNodes =
                activity.active().stream()
                        .filter(it -> !activity.migrations().leftovers().contains(it))
                        .count();
        boolean isActiveTwice =
                activeNodes > 1 && activity.halfDone().isEmpty() && !activity.isLocationUncertain();
        if (isActiveTwice) return Optional.of(InterruptionCause.ACTIVE_TWICE);
        if (resource.isRemoved() && !isOutnumberedByFailure(resource))
            return Optional.of(InterruptionCause.REMOVED);
        if (constraints.isSwitchedOff(resource)) return Optional.of(InterruptionCause.DISABLED);
        if (situation.options().stopAll()) return Optional.of(InterruptionCause.STOP_ALL);
        if (banned.contains(resource)) return Optional.of(InterruptionCause.TICKET_LOST);
        if (isWithoutQuorum(resource)) return Optional.of(InterruptionCause.NO_QUORUM);
        if (assignment.locks().containsKey(resource))
            return Optional.of(InterruptionCause.SHUTDOWN_LOCK);
        if (activity.isLocationUncertain()) return Optional.of(InterruptionCause.IN_DOUBT);
        if (isStoppedByDrain(resource) && !migratesLive(resource))
            return Optional.of(InterruptionCause.DRAIN_STOPS);
        if ((displaced.contains(resource) && !migratesLive(resource)) || isOutranked(resource))
            return Optional.of(InterruptionCause.DISPLACED);
        if (isInterruptedByChange(resource))
            return Optional.of(InterruptionCause.DEFINITION_CHANGED);
        return activity.startPending()
                ? Optional.of(InterruptionCause.START_UNFINISHED)
                : Optional.empty();
    }

    /// Whether an instance may be beyond `clone-max` only because a failed probe counts as another. No one has asked for its stop.
    private boolean isOutnumberedByFailure(Primitive instance) {
        return instance.top() instanceof Clone clone
                && !clone.isUnique()
                && clone.primitives().stream()
                        .anyMatch(it -> !it.isRemoved() && situation.of(it).failed());
    }

    /// Whether the resource gets no node, because one of a higher priority takes its place.
    private boolean isOutranked(Primitive resource) {
        return assignment.node(resource).isEmpty()
                && displacing(resource).stream()
                        .anyMatch(it -> it.top().priority() > resource.top().priority());
    }

    /// Whether all nodes of the resource are unreachable or are fenced, and the resource does not migrate away before.
    private boolean isLost(Primitive resource) {
        if (migratesLive(resource)) return false;
        for (Node node : situation.of(resource).active()) {
            if (assignment.of(node).isReachable() && !effects.isFenced(node)) return false;
        }
        return true;
    }

    /// Whether the resource's node is evacuated before it is fenced, and the resource has a target. If such a resource doesn't
    /// migrate live, another resource is the cause.
    boolean couldLeave(Primitive resource) {
        var activity = situation.of(resource);
        if (!resource.isMigratable() || activity.failed() || activity.active().size() != 1)
            return false;
        Node home = activity.active().getFirst();
        return assignment.of(home).isBeingEvacuated()
                && assignment.isOn(resource, node -> node != home);
    }

    /// Whether a changed definition is the cause: the resource is [#replaced], or it is redefined and keeps its node.
    private boolean isInterruptedByChange(Primitive resource) {
        boolean stays =
                plan.moveOf(resource) instanceof MoveKind.None
                        && assignment.node(resource).isPresent();
        return (stays && drift.isRedefined(resource)) || replaced.contains(resource);
    }

    /// Whether a change of the resource's definition calls for a restart or a stop.
    boolean isRedefined(Primitive resource) {
        return drift.isRedefined(resource);
    }

    private boolean migratesLive(Primitive resource) {
        return effects.live(resource).isPresent();
    }

    private boolean isStoppedByDrain(Primitive resource) {
        return resource.onDrain() == OnDrain.STOP
                && situation
                        .currentNode(resource)
                        .map(situation::of)
                        .filter(NodeCondition::isDrained)
                        .isPresent();
    }

    private boolean isWithoutQuorum(Primitive resource) {
        if (situation.quorate() || resource.options().requires() == Requires.NOTHING) return false;
        NoQuorum policy = situation.options().noQuorum();
        return switch (policy) {
            case STOP, DEMOTE, FENCE -> true;
            case FREEZE, IGNORE -> false;
        };
    }
}
