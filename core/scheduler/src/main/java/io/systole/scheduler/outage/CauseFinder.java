package io.systole.scheduler.outage;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.constraint.TicketEffect;
import io.systole.scheduler.drift.Difference;
import io.systole.scheduler.drift.Drift;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.ClusterOptions.NoQuorum;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.OnDrain;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Requires;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.migrationhistory.RequiredNode;
import io.systole.scheduler.outage.Interruption.Cause;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.MoveKind;
import io.systole.scheduler.situation.NodeCondition;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds with which resource an interruption begins, and of what kind it is. On that rests whether there is consent to it.
final class CauseFinder {
    private final Situation situation;
    private final Assignment assignment;
    private final ActionPlan plan;
    private final PlanEffects effects;
    private final ConstraintIndex constraintIndex;
    private final Set<Resource> banned = new HashSet<>();
    private final Set<Resource> changed = new HashSet<>();
    private final Set<Resource> replaced = new HashSet<>();

    CauseFinder(
            Situation situation,
            Drift drift,
            Assignment assignment,
            ActionPlan plan,
            PlanEffects effects,
            ConstraintIndex constraintIndex) {
        this.situation = situation;
        this.assignment = assignment;
        this.plan = plan;
        this.effects = effects;
        this.constraintIndex = constraintIndex;
        for (TicketEffect effect : constraintIndex.all().ticketEffects())
            if (effect instanceof TicketEffect.Ban(var resource, _)) banned.add(resource);
        for (Difference difference : drift.differences()) {
            switch (difference) {
                case Difference.AgentChanged(var resource, _) -> replaced.add(resource);
                case Difference.Replaced(var resource, _) -> replaced.add(resource);
                case Difference.RestartNeeded(var resource, var task, _) -> {
                    if (task.equals(Task.START)) changed.add(resource);
                }
                case Difference.StopNeeded(var resource, _) -> changed.add(resource);
                case Difference.CleanUp _,
                        Difference.ReloadNeeded _,
                        Difference.CheckNeeded _,
                        Difference.Reschedule _,
                        Difference.Cancel _,
                        Difference.ClearFailures _,
                        Difference.Unfence _ -> {}
            }
        }
    }

    Cause of(Primitive resource) {
        var found = new Search().follow(resource);
        var cause =
                found.filter(it -> !mayBePrevented(it))
                        .or(() -> inevitable(resource))
                        .or(() -> stoppedWithPrimary(List.of(resource), new HashSet<>()))
                        .or(() -> found)
                        .orElseGet(() -> new Cause(fallback(resource), List.of(resource)));
        if (cause.isOwn() || !cause.kind().isForced()) return cause;
        Primitive next = cause.chain().get(1);
        boolean needless =
                cause.kind() == InterruptionCause.DEPENDENCY_DOWN
                        ? !hasBeenUsed(resource, cause)
                        : isServedByAnother(resource, next) || isWithoutPartner(resource, next);
        if (!needless) return cause;
        boolean stays = assignment.node(resource).equals(situation.currentNode(resource));
        return new Cause(
                stays ? InterruptionCause.RUNS_WITHOUT : InterruptionCause.TARGET_UNSERVED,
                cause.chain());
    }

    private static boolean mayBePrevented(Cause cause) {
        return !cause.kind().isForced() && !cause.kind().isAskedFor();
    }

    /// If several dependencies interrupt it, one whose interruption can't be prevented: then it is no use to hold the
    /// others.
    private Optional<Cause> inevitable(Primitive resource) {
        for (Primitive first : constraintIndex.dependencies(resource)) {
            if (first.top() instanceof Clone || effects.interruption(first).isEmpty()) continue;
            var cause = ownCause(first).map(kind -> new Cause(kind, List.of(resource, first)));
            if (cause.filter(found -> !mayBePrevented(found)).isPresent()) return cause;
        }
        return Optional.empty();
    }

    /// The last of the chain has no node, because what it must run with is stopped on request.
    private Optional<Cause> stoppedWithPrimary(List<Primitive> chain, Set<Primitive> seen) {
        Primitive last = chain.getLast();
        if (assignment.node(last).isPresent() || !seen.add(last)) return Optional.empty();
        var own =
                ownCause(last)
                        .filter(it ->
                                it == InterruptionCause.DISABLED
                                        || it == InterruptionCause.TICKET_LOST);
        if (own.isPresent()) return Optional.of(new Cause(own.get(), chain));
        var here = situation.of(last).active();
        return constraintIndex.primaries(last).stream()
                .filter(it -> it.score().isInfinity() && it.dependentRole() != Role.PROMOTED)
                .flatMap(it -> it.primary().primitives().stream())
                .filter(it -> !Collections.disjoint(situation.of(it).active(), here))
                .map(it -> Stream.concat(chain.stream(), Stream.of(it)).toList())
                .flatMap(longer -> stoppedWithPrimary(longer, seen).stream())
                .findFirst();
    }

    /// Whether the resource has been using on its node what can't start.
    private boolean hasBeenUsed(Primitive resource, Cause cause) {
        Primitive next = cause.chain().get(1);
        var here = situation.currentNode(resource);
        if (here.isEmpty() || !(next.top() instanceof Clone clone))
            return situation.of(next).isActive() || !resource.isMigratable();
        boolean stays = assignment.node(resource).equals(here);
        if (stays && !resource.isMigratable()) return true;
        return clone.primitives().stream()
                .map(situation::of)
                .anyMatch(it -> it.active().contains(here.get()) && (stays || it.failed()));
    }

    /// Whether another instance of the same clone serves the resource: one on its node that runs well and stays or may
    /// stay, or, if none runs on its node, one on another node that stays.
    private boolean isServedByAnother(Primitive resource, Primitive instance) {
        if (!(instance.top() instanceof Clone)) return false;
        var here = situation.of(resource).active();
        boolean isFromElsewhere = Collections.disjoint(situation.of(instance).active(), here);
        boolean anyBeside = !isFromElsewhere;
        boolean anyLasts = false;
        for (Primitive other : constraintIndex.dependencies(resource)) {
            if (other == instance || !isSameMember(instance, other)) continue;
            boolean beside = !Collections.disjoint(situation.of(other).active(), here);
            boolean lasts = effects.interruption(other).isEmpty();
            boolean mayStay = isFromElsewhere && runsWell(other) && ownCause(other).isEmpty();
            if (beside && (lasts || mayStay)) return true;
            anyBeside |= beside;
            anyLasts |= lasts && runsWell(other);
        }
        return !anyBeside && anyLasts;
    }

    /// Instances of one clone; in a cloned group, of the same member.
    private static boolean isSameMember(Primitive one, Primitive other) {
        return one.top() == other.top() && one.baseId().equals(other.baseId());
    }

    /// It must run beside the other, but isn't ordered after it, and has been running without it.
    private boolean isWithoutPartner(Primitive resource, Primitive partner) {
        return constraintIndex.between(partner, resource).isEmpty()
                && !constraintIndex.colocations(resource, partner).isEmpty()
                && Collections.disjoint(
                        situation.of(partner).active(), situation.of(resource).active());
    }

    private boolean runsWell(Primitive resource) {
        var activity = situation.of(resource);
        return activity.isActive() && !activity.failed() && !activity.blocked();
    }

    private InterruptionCause fallback(Primitive resource) {
        if (!situation.of(resource).isActive()) return InterruptionCause.DEPENDENCY_DOWN;
        if (assignment.node(resource).isEmpty()) return InterruptionCause.NO_PLACE;
        return plan.moves().get(resource.index()) instanceof MoveKind.None
                ? InterruptionCause.REARRANGED
                : InterruptionCause.RELOCATED;
    }

    /// A cause in the resource itself: a failure, or a request.
    private Optional<InterruptionCause> ownCause(Primitive resource) {
        var activity = situation.of(resource);
        if (activity.isActive() && isLost(resource))
            return Optional.of(InterruptionCause.HOST_LOST);
        if (activity.failed()) return Optional.of(InterruptionCause.FAILED);
        boolean twice =
                activity.active().size() > 1
                        && activity.partialMigration().isEmpty()
                        && activity.danglingSources().isEmpty()
                        && activity.requiredNode().filter(RequiredNode::forbidsActions).isEmpty();
        if (twice) return Optional.of(InterruptionCause.ACTIVE_TWICE);
        if (resource.isRemoved()) return Optional.of(InterruptionCause.REMOVED);
        if (resource.targetRole() == Role.STOPPED) return Optional.of(InterruptionCause.DISABLED);
        if (situation.inventory().options().stopAll())
            return Optional.of(InterruptionCause.STOP_ALL);
        if (banned.contains(resource)) return Optional.of(InterruptionCause.TICKET_LOST);
        if (isWithoutQuorum(resource)) return Optional.of(InterruptionCause.NO_QUORUM);
        if (assignment.locks().containsKey(resource))
            return Optional.of(InterruptionCause.SHUTDOWN_LOCK);
        if (activity.requiredNode().filter(RequiredNode::forbidsActions).isPresent())
            return Optional.of(InterruptionCause.IN_DOUBT);
        if (isStoppedByDrain(resource)) return Optional.of(InterruptionCause.DRAIN_STOPS);
        if (restarts(resource)) return Optional.of(InterruptionCause.DEFINITION_CHANGED);
        return activity.startPending()
                ? Optional.of(InterruptionCause.START_UNFINISHED)
                : Optional.empty();
    }

    private boolean isLost(Primitive resource) {
        if (effects.live(resource).isPresent()) return false;
        for (Node node : situation.of(resource).active()) {
            var condition = assignment.of(node);
            boolean answers = condition.isClean() || condition.isBeingEvacuated();
            if (answers && !effects.isFenced(node)) return false;
        }
        return true;
    }

    /// Its node is emptied before it is fenced, and it has a target. If it doesn't leave live, the cause is another
    /// resource.
    private boolean couldLeave(Primitive resource) {
        var activity = situation.of(resource);
        if (!resource.isMigratable() || activity.failed() || activity.active().size() != 1)
            return false;
        Node home = activity.active().getFirst();
        return assignment.of(home).isBeingEvacuated()
                && assignment.node(resource).filter(node -> node != home).isPresent();
    }

    /// Its definition has changed, and it would keep running on its node otherwise.
    private boolean restarts(Primitive resource) {
        boolean stays =
                plan.moves().get(resource.index()) instanceof MoveKind.None
                        && assignment.node(resource).isPresent();
        return (stays && changed.contains(resource)) || replaced.contains(resource);
    }

    boolean isRedefined(Primitive resource) {
        return changed.contains(resource) || replaced.contains(resource);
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
        NoQuorum answer = situation.inventory().options().noQuorum();
        return switch (answer) {
            case STOP, DEMOTE, FENCE -> true;
            case FREEZE, IGNORE -> false;
        };
    }

    /// Follows the reasons of actions from resource to resource.
    private final class Search {
        private final List<Primitive> chain = new ArrayList<>();
        private final Set<Primitive> seen = new HashSet<>();

        private Optional<Cause> follow(Primitive resource) {
            if (!seen.add(resource)) return Optional.empty();
            chain.add(resource);
            var ownCause = ownCause(resource);
            boolean couldLeave = couldLeave(resource);
            if (ownCause.isPresent() && !couldLeave)
                return Optional.of(new Cause(ownCause.get(), chain));
            for (Primitive culprit : new Culprits(plan, effects).named(resource)) {
                var found = follow(culprit);
                if (found.isPresent()) return found;
            }
            if (couldLeave) return ownCause.map(kind -> new Cause(kind, chain));
            if (cantStart(resource)) {
                for (Primitive first : constraintIndex.dependencies(resource)) {
                    if (!isDown(first) || isServedByAnother(resource, first)) continue;
                    var found = follow(first);
                    if (found.isPresent()) return found;
                }
            }
            if (chain.size() > 1 && isDown(resource))
                return Optional.of(new Cause(fallback(resource), chain));
            chain.removeLast();
            return Optional.empty();
        }

        /// It is interrupted or can't start, and no other resource is the cause.
        private boolean isDown(Primitive resource) {
            if (effects.interruption(resource).isPresent()) return true;
            return !situation.of(resource).isActive() && cantStart(resource);
        }

        private boolean cantStart(Primitive resource) {
            return plan.of(resource).stream()
                    .noneMatch(action -> action.is(Task.START) && plan.isRunnable(action));
        }
    }
}
