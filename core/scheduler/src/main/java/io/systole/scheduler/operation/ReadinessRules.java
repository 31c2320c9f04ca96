package io.systole.scheduler.operation;

import io.systole.model.Role;
import io.systole.scheduler.inventory.ClusterOptions.NoQuorum;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.ActionReason;
import io.systole.scheduler.plan.Readiness;
import io.systole.scheduler.situation.NodeCondition;
import io.systole.scheduler.situation.Situation;
import java.util.Optional;

/// Decides whether an operation can run: its node must be available and, if it needs quorum, `no-quorum-policy` must allow it.
public final class ReadinessRules implements Readiness {
    private static final Verdict IMPOSSIBLE = new Verdict.Blocked(/* reason= */ Optional.empty());
    private static final Verdict READY = new Verdict.Ready(/* forgetReason= */ false);

    /// Also erases the action's reason, as Pacemaker does for actions that need no quorum.
    private static final Verdict READY_WITHOUT_REASON = new Verdict.Ready(/* forgetReason= */ true);

    private final Situation situation;
    private final Assignment assignment;

    public ReadinessRules(Situation situation, Assignment assignment) {
        this.situation = situation;
        this.assignment = assignment;
    }

    @Override
    public Verdict of(Action action) {
        if (action.node().isEmpty()) return IMPOSSIBLE;
        Node node = action.node().get();
        NodeCondition condition = assignment.of(node);
        // An offline guest node counts as reachable, because its VM may start in this transition.
        // The exception is one that must be fenced by a restart of its VM (`needsReset`).
        boolean reachable =
                condition.online() || (node.isGuest() && !condition.contact().needsReset());
        if (!action.mayRunOnDc() && (!reachable || condition.pending())) return IMPOSSIBLE;
        // The action needs neither quorum nor fencing.
        if (action.prerequisite() == Action.Prerequisite.NOTHING) {
            // As in Pacemaker, the action is still impossible on a guest node whose host is down
            // and can't be fenced.
            boolean lostGuest = node.isGuest() && !situation.canFence(node);
            return lostGuest ? IMPOSSIBLE : READY_WITHOUT_REASON;
        }
        Resource resource = action.resource().orElseThrow();
        return switch (effectivePolicy(resource)) {
            case STOP -> new Verdict.Blocked(Optional.of(ActionReason.Own.NO_QUORUM));
            case FREEZE ->
                    mayContinue(resource)
                            ? new Verdict.Unchanged()
                            : new Verdict.Blocked(Optional.of(ActionReason.Own.QUORUM_FREEZE));
            case IGNORE, DEMOTE, FENCE -> READY;
        };
    }

    /// Returns the `no-quorum-policy` that applies to the resource. `demote` lets promotable instances run, and stops all
    /// others.
    private NoQuorum effectivePolicy(Resource resource) {
        if (situation.quorate()) return NoQuorum.IGNORE;
        NoQuorum policy = situation.options().noQuorum();
        if (policy != NoQuorum.DEMOTE) return policy;
        return assignment.currentRole(resource).below(Role.UNPROMOTED)
                ? NoQuorum.STOP
                : NoQuorum.IGNORE;
    }

    /// Whether `no-quorum-policy=freeze` allows the resource's action: the resource must be active, and must get no higher
    /// role. A resource on an offline node can't be stopped, and so counts as active. The exception is a managed resource
    /// on a guest node that is offline but not unclean.
    private boolean mayContinue(Resource resource) {
        boolean active = false;
        for (Node node : situation.of(resource).active()) {
            var condition = assignment.of(node);
            active |=
                    !node.isGuest()
                            || condition.unclean()
                            || condition.online()
                            || !assignment.isManaged(resource);
        }
        return active && !assignment.nextRole(resource).above(assignment.currentRole(resource));
    }
}
