package io.systole.scheduler.actions.operation;

import io.systole.model.Role;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.Readiness;
import io.systole.scheduler.facts.inventory.ClusterOptions.NoQuorum;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;

/// Decides whether an operation can run: its node must be available and, if it needs quorum, `no-quorum-policy` must allow it.
public record ReadinessRules(Situation situation, Assignment assignment) implements Readiness {
    @Override
    public void update(Action action) {
        Node node = action.node().orElse(null);
        if (node == null || (!action.mayRunOnDc() && !isAvailable(node))) {
            action.setRunnable(false);
        } else if (action.prerequisite() == Action.Prerequisite.NOTHING) {
            // The action needs neither quorum nor fencing. As in Pacemaker, it is still impossible
            // on a guest node whose host is down and can't be fenced, and else loses its reason.
            action.setRunnable(!node.isGuest() || situation.canFence(node));
            if (action.isRunnable()) action.forgetReason();
        } else {
            Resource resource = action.resource().orElseThrow();
            switch (effectivePolicy(resource)) {
                case STOP -> block(action, ActionReason.Own.NO_QUORUM);
                case FREEZE -> {
                    if (!mayContinue(resource)) block(action, ActionReason.Own.QUORUM_FREEZE);
                }
                case IGNORE, DEMOTE, FENCE -> action.setRunnable(true);
            }
        }
    }

    /// An offline guest node counts as available, because its VM may start in this transition. The exception is one that must be
    /// fenced by a restart of its VM (`needsReset`).
    private boolean isAvailable(Node node) {
        NodeCondition condition = assignment.of(node);
        return !condition.pending()
                && (condition.online() || (node.isGuest() && !condition.contact().needsReset()));
    }

    private static void block(Action action, ActionReason reason) {
        action.setReason(reason);
        action.setRunnable(false);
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
