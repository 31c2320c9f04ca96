package io.systole.scheduler.order.verification;

import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.order.verification.Requirements.Kind;
import io.systole.scheduler.order.verification.Requirements.Requirement;
import io.systole.scheduler.order.verification.ResourceCopies.Copy;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Verifies that a transition graph does no harm, independently of the planner. Five invariants must hold for every order in
/// which the steps may run, and whichever step fails:
///
/// 1. Nothing is stopped or demoted beneath a resource that keeps running and needs it.
/// 2. Nothing starts or arrives before what it needs is ready.
/// 3. Nothing is active twice.
/// 4. No VM is started from an outdated definition.
/// 5. No step contradicts what a hypervisor reports ([ReportedGuests]).
///
/// A [Copy] is one resource on one node. In the methods below, `user` is a copy of the dependant, `need` one of its
/// [Requirement]s, and `used` are all copies of the resources that could meet it. A copy's `up` step is its start and its
/// `down` step its stop; with `promoted` they are its promotion and demotion. `need.promoted()` says that the used copies
/// must be promoted, and `need.whenPromoted()` that the user needs them only while it is promoted itself.
public final class PlanVerifier {
    private final Situation situation;
    private final Constraints constraints;
    private final ResourceCopies copies;
    private final StepOrder order;

    /// The stops and demotions of failed resources.
    private final List<Step> recoveries;

    private final List<PlanViolation> violations = new ArrayList<>();

    private PlanVerifier(Situation situation, Constraints constraints, TransitionGraph graph) {
        this.situation = situation;
        this.constraints = constraints;
        this.copies = new ResourceCopies(situation, graph);
        this.order = new StepOrder(graph);
        this.recoveries =
                copies.all().stream()
                        .filter(it -> situation.of(it.resource).failed())
                        .flatMap(it ->
                                it
                                        .down(/* promoted= */ false)
                                        .or(() -> it.down(/* promoted= */ true))
                                        .stream())
                        .toList();
    }

    public static List<PlanViolation> violations(
            Situation situation, Constraints constraints, TransitionGraph graph) {
        if (!graph.hasWork()) return List.of();
        var verifier = new PlanVerifier(situation, constraints, graph);
        var requirements = new Requirements(situation.inventory(), constraints);
        for (Copy copy : verifier.copies.all()) {
            for (Requirement need : requirements.of(copy.resource)) {
                var used =
                        need.anyOf().stream()
                                .flatMap(id -> verifier.copies.of(id).stream())
                                .toList();
                verifier.verifyDependencyKept(copy, need, used);
                verifier.verifyStartIsReady(copy, need, used);
                verifier.verifyArrivalIsReady(copy, need, used);
            }
            verifier.verifyNotActiveTwice(copy);
            verifier.verifyDefinitionIsCurrent(copy);
        }
        verifier.violations.addAll(
                ReportedGuests.violations(situation, verifier.copies, verifier.order, graph));
        return List.copyOf(verifier.violations);
    }

    /// Reports the steps that stop or demote a copy while `user` still needs it.
    private void verifyDependencyKept(Copy user, Requirement need, List<Copy> used) {
        if (!user.isUp(need.whenPromoted()) || !mayKeepRunning(user)) return;
        for (Copy copy : used) {
            if (!copy.isUp(need.promoted())
                    || hasNeverServed(copy, need.promoted() ? Task.PROMOTE : Task.START)) continue;
            Step step = copy.down(need.promoted()).orElse(null);
            if (step != null && isStillNeeded(copy, step, user, need, used) && !mustStop(copy))
                violations.add(
                        new PlanViolation.TakenAway(
                                step, user.resource.baseId(), user.node.name(), need.constraint()));
        }
    }

    /// Whether the copy's start or promotion has failed. Such a copy counts as up only so that it gets stopped or demoted.
    private boolean hasNeverServed(Copy copy, Task comingUp) {
        if (!situation.of(copy.resource).failed()) return false;
        return situation.histories(copy.resource).stream()
                .filter(it -> it.node() == copy.node)
                .flatMap(it -> it.entries().reversed().stream())
                .filter(it -> !it.is(Task.NOTIFY))
                .findFirst()
                .filter(it -> it.is(comingUp) && it.hasFailed())
                .isPresent();
    }

    /// Whether the copy has to stop, whoever needs it: without quorum or its ticket, the resource may be started elsewhere
    /// at any moment.
    private boolean mustStop(Copy copy) {
        boolean lacksQuorum =
                !situation.quorate()
                        && switch (situation.options().noQuorum()) {
                            case STOP, DEMOTE, FENCE -> true;
                            case FREEZE, IGNORE -> false;
                        };
        return lacksQuorum || constraints.lacksTicket(copy.resource);
    }

    /// Whether the copy has a future to protect: its node will not be fenced, or it migrates away before the fencing.
    private boolean mayKeepRunning(Copy user) {
        var node = situation.of(user.node);

        return node.isClean() || (node.online() && user.departure().isPresent());
    }

    private boolean isUnmanagedOrBlocked(Copy user) {
        var activity = situation.of(user.resource);
        return !activity.managed() || activity.blocked();
    }

    /// Whether the step stops or demotes a failed resource, or has to precede such a step.
    private boolean isForRecovery(Step down) {
        return recoveries.stream()
                .anyMatch(it -> it.id() == down.id() || order.precedes(Optional.of(down), it));
    }

    /// Whether the step `down` takes away a copy that the user still needs. A recovery or a shutdown can't wait forever. So its
    /// step has to wait for a user only if the user is on the same node, and the cluster may stop the user.
    private boolean isStillNeeded(
            Copy copy, Step down, Copy user, Requirement need, List<Copy> used) {
        Optional<Step> userStop = user.down(need.whenPromoted());
        if (order.precedes(userStop, down)) return false;
        // A member of a cloned group needs only those of its own instance.
        if (copy.node != user.node
                && copy.resource.top() instanceof Clone clone
                && clone.includes(user.resource)) return false;
        // The user is still on the same node when the step runs.
        boolean sharesNode = copy.node == user.node && !order.precedes(user.departure(), down);
        boolean isForShutdown =
                situation.of(copy.node).shuttingDown()
                        && (!sharesNode || isUnmanagedOrBlocked(user));
        boolean isForced = isForRecovery(down) || isForShutdown;
        // A user that the cluster may not stop would hold up the recovery or shutdown forever.
        if ((isForced || situation.of(user.node).shuttingDown()) && isUnmanagedOrBlocked(user))
            return false;
        // The step is avoidable if nothing forces it, and the plan does not stop the user anyway.
        boolean isAvoidable = userStop.isEmpty() && !isForced;
        return switch (need.kind()) {
            // The user needed the copy only for its start.
            case TO_START -> false;
            // The user needs the copy on its own node or, if it has none there, any copy.
            case TO_RUN ->
                    sharesNode
                            ? !areReady(beside(user, used), need, down)
                            : isAvoidable
                                    && !usesOnlyLocalCopy(user, need, used)
                                    && !areReady(used, need, down);
            // The user needs a minimum number of copies, on any nodes.
            case ENOUGH -> isAvoidable && !areReady(used, need, down);
            // A colocation needs a copy on the same node, but sets no order, so it allows a restart
            // of the copy.
            case BESIDE ->
                    sharesNode
                            && isAvoidable
                            && copy.up(need.promoted()).isEmpty()
                            && !areReady(beside(user, used), need, down);
        };
    }

    /// Whether the user has a copy on its own node and, if the user migrates, another on its target that stays up.
    private boolean usesOnlyLocalCopy(Copy user, Requirement need, List<Copy> used) {
        return beside(user, used).stream().anyMatch(it -> it.isUp(need.promoted()))
                && (user.departure().isEmpty() || arrivesBesideLastingCopy(user, need, used));
    }

    /// Whether the user migrates to a node on which a used copy comes up before the arrival, and stays up.
    private boolean arrivesBesideLastingCopy(Copy user, Requirement need, List<Copy> used) {
        for (Copy target : copies.of(Requirements.idOf(user.resource))) {
            Step arrival = target.arrival().orElse(null);
            if (target.resource != user.resource || arrival == null) continue;
            for (Copy it : beside(target, used))
                if (staysUp(it, need) && order.precedes(it.up(need.promoted()), arrival))
                    return true;
        }
        return false;
    }

    /// Whether the copy stays up, after its restart if there is one.
    private boolean staysUp(Copy copy, Requirement need) {
        Optional<Step> down = copy.down(need.promoted());
        return down.isEmpty()
                || copy.up(need.promoted()).filter(up -> order.precedes(down, up)).isPresent();
    }

    /// Reports a start or promotion that may come before its dependency is ready.
    private void verifyStartIsReady(Copy user, Requirement need, List<Copy> used) {
        var start = user.up(need.whenPromoted());
        // A copy with a pending start counts as up. If no stop is planned, the step only repeats
        // that start, which has begun already.
        boolean isUnderWay =
                user.isUp(need.whenPromoted()) && user.down(need.whenPromoted()).isEmpty();
        if (start.isEmpty() || isUnderWay || need.kind() == Kind.BESIDE) return;
        if (!areReady(used, need, start.get()) || comesLate(user, need, used, start.get()))
            notReady(start.get(), user, need);
    }

    /// Reports a migration to a node on which the dependency is not ready. Colocated resources that migrate to the same node stay
    /// up on the way, and may arrive in any order.
    private void verifyArrivalIsReady(Copy user, Requirement need, List<Copy> used) {
        if (user.arrival().isEmpty() || need.whenPromoted()) return;
        Step step = user.arrival().get();
        var there = beside(user, used);
        boolean isMissing =
                need.kind() == Kind.BESIDE
                        ? !areReady(there, need, step)
                                && there.stream().allMatch(it -> it.arrival().isEmpty())
                        : comesLate(user, need, used, step);
        if (isMissing) notReady(step, user, need);
    }

    /// Whether a used copy on the user's node may still be starting when the step runs. The user needs that local copy, so
    /// copies on other nodes don't help.
    private boolean comesLate(Copy user, Requirement need, List<Copy> used, Step step) {
        return need.kind() == Kind.TO_RUN
                && !areReady(beside(user, used), need, step)
                && beside(user, used).stream()
                        .map(it -> it.up(need.promoted()))
                        .anyMatch(up -> up.isPresent() && !order.precedes(up, step));
    }

    private void notReady(Step step, Copy user, Requirement need) {
        violations.add(
                new PlanViolation.NotReady(
                        step,
                        String.join(" or ", need.anyOf()),
                        need.promoted(),
                        user.node.name(),
                        need.constraint()));
    }

    /// Returns the used copies on the user's node.
    private static List<Copy> beside(Copy user, List<Copy> used) {
        return used.stream().filter(it -> it.node == user.node).toList();
    }

    /// Whether enough copies are surely up while the step runs. A copy counts if it comes up before the step, or if it is up
    /// now and goes down only after the step. For a need `TO_START` it is enough that the copy is up now.
    private boolean areReady(List<Copy> used, Requirement need, Step step) {
        int ready = 0;
        for (Copy copy : used) {
            boolean isNotTakenDownFirst =
                    need.kind() == Kind.TO_START
                            || copy.down(need.promoted())
                                    .map(down -> order.precedes(Optional.of(step), down))
                                    .orElse(true);
            if ((copy.isUp(need.promoted()) && isNotTakenDownFirst && !isLost(copy, used))
                    || order.precedes(copy.up(need.promoted()), step)) ready++;
            if (ready >= need.minimum()) return true;
        }
        return false;
    }

    /// Whether the copy's node is gone, and the plan starts its resource elsewhere.
    private boolean isLost(Copy copy, List<Copy> used) {
        return !situation.of(copy.node).online()
                && used.stream()
                        .anyMatch(it ->
                                it.resource == copy.resource
                                        && it.up(/* promoted= */ false).isPresent());
    }

    /// Reports a start from an outdated definition, unless the step only repeats a start that is under way.
    private void verifyDefinitionIsCurrent(Copy copy) {
        boolean isUnderWay =
                copy.isUp(/* promoted= */ false) && copy.down(/* promoted= */ false).isEmpty();
        if (!isUnderWay && situation.of(copy.resource).unfit().startBans().include(copy.node))
            copy.up(/* promoted= */ false)
                    .ifPresent(it -> violations.add(new PlanViolation.Outdated(it)));
    }

    /// Reports a start while the resource may be active elsewhere. Fence devices and connections do no harm if they run twice,
    /// and anonymous instances are meant to run side by side.
    private void verifyNotActiveTwice(Copy copy) {
        var resource = copy.resource;
        var start = copy.up(/* promoted= */ false);
        if (start.isEmpty()
                || !resource.isUnique()
                || resource.isFenceDevice()
                || resource.isConnection()) return;
        for (Copy other : copies.of(Requirements.idOf(resource))) {
            if (other == copy || other.resource != resource) continue;
            boolean comesUpToo =
                    other.up(/* promoted= */ false).isPresent() || other.arrival().isPresent();
            if (comesUpToo || (other.isUp(/* promoted= */ false) && !hasEnded(other, start.get())))
                violations.add(new PlanViolation.ActiveTwice(start.get(), other.node.name()));
        }
    }

    /// Whether the copy has ended before the step. Without fencing, or with `requires=quorum`, the administrator accepts that the
    /// copy may still run on a lost node.
    private boolean hasEnded(Copy copy, Step step) {
        if (order.precedes(copy.down(/* promoted= */ false), step)
                || order.precedes(copies.fencing(copy.node), step)) return true;
        var node = situation.of(copy.node);
        boolean needsFencing =
                situation.options().fencingEnabled()
                        && copy.resource.options().requires().needsFencing();
        boolean mustBeFencedFirst = node.unclean() && needsFencing;
        return !node.isClean() && !mustBeFencedFirst;
    }
}
