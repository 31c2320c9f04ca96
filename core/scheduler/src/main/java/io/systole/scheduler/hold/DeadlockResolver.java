package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.Deadlock;
import io.systole.scheduler.plan.DeadlockDetector;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Resolves deadlocks and arrival conflicts: decides which resource moves to a temporary target, or stays.
final class DeadlockResolver {

    private final Situation situation;
    private final RunningResources running;

    DeadlockResolver(Situation situation, RunningResources running) {
        this.situation = situation;
        this.running = running;
    }

    /// A resource that cannot move as planned moves to a temporary target, or stays. If several wait for one another,
    /// one of them is enough.
    List<Hold> resolve(ActionPlan plan, Assignment assignment) {
        var wanted = new ArrayList<Hold>();
        var temporaryTargets = new TemporaryTargets(situation, assignment, plan, running);
        for (Deadlock deadlock : DeadlockDetector.of(plan)) {
            switch (deadlock) {
                case Deadlock.Loop(var members) ->
                        moveOrHold(members, temporaryTargets, assignment, wanted);
                case Deadlock.Impossible(var members) -> {
                    for (Primitive member : members)
                        if (isFree(member, assignment) && mayStay(member))
                            wanted.add(running.hold(member, HoldReason.Plain.WAITS_IN_VAIN));
                }
                case Deadlock.Conflict _ -> {}
            }
        }
        if (!wanted.isEmpty()) return wanted;
        var moving = new HashSet<Primitive>();
        for (var conflict : new ArrivalConflicts(situation, plan, running).find()) {
            if (conflict.residents().stream().anyMatch(moving::contains)) continue;
            moveOrHold(List.of(conflict.arriving()), temporaryTargets, assignment, wanted);
            moving.add(conflict.arriving());
        }
        return wanted;
    }

    private boolean isFree(Primitive resource, Assignment assignment) {
        return running.canBeHeld(resource) && assignment.holds().of(resource).isEmpty();
    }

    private boolean mayStay(Primitive resource) {
        return situation.of(resource).active().stream()
                .noneMatch(node -> situation.of(node).shuttingDown());
    }

    private void moveOrHold(
            List<Primitive> members,
            TemporaryTargets temporaryTargets,
            Assignment assignment,
            List<Hold> wanted) {
        var free = members.stream().filter(member -> isFree(member, assignment)).toList();
        if (free.isEmpty()) holdInsteadOfWaiting(members, assignment.holds(), wanted);
        if (free.isEmpty()) return;
        for (Primitive member : free) {
            var temporaryTarget = temporaryTargets.of(member);
            if (temporaryTarget.isEmpty()) continue;
            wanted.add(temporaryTarget.get());
            return;
        }
        free.stream()
                .filter(this::mayStay)
                .findFirst()
                .map(member -> running.hold(member, HoldReason.Plain.DEADLOCK))
                .ifPresent(wanted::add);
    }

    /// If that doesn't resolve the deadlock, a resource that was to wait on a third node stays.
    private void holdInsteadOfWaiting(List<Primitive> members, Holds holds, List<Hold> wanted) {
        for (Primitive member : members) {
            if (holds.of(member).filter(Hold::isTemporary).isEmpty() || !mayStay(member)) continue;
            wanted.add(running.hold(member, HoldReason.Plain.DEADLOCK));
            return;
        }
    }
}
