package io.systole.scheduler.order.ordering;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.actions.notification.Notifications;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionInputs;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// Selects the actions that go into the transition, and the actions that each of them waits for. This happens when it is settled
/// which actions are required and runnable. The selection proceeds resource by resource, newest action first, and ends with the
/// actions without a resource.
///
/// The sequence matters. A clone's notifications are created only when the selection reaches the clone, and may make further
/// actions necessary. Actions that were chosen earlier don't wait for these.
///
/// A [Relation] is an order between two actions. It is *taken* if the later action waits for the earlier one in the graph.
/// An optional action is *shown* if it goes into the graph although it is not required.
public final class ActionSelection {
    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;
    private final Planning planning;
    private final EffectiveAction.Calculator calculator;
    private final ActionInputs inputs;
    private final List<Action> chosen = new ArrayList<>();
    private final BitSet seen = new BitSet();

    private ActionSelection(Planning planning) {
        this.draft = planning.draft();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.planning = planning;
        this.calculator = new EffectiveAction.Calculator(draft, assignment);
        this.inputs = inputs(situation, assignment);
    }

    /// Returns the rules for what an action waits for. They treat a failed, unmanaged resource as one that will never stop.
    static ActionInputs inputs(Situation situation, Assignment assignment) {
        return ActionInputs.under(
                situation.inventory().policy(),
                it -> situation.of(it).failed() && !assignment.isManaged(it));
    }

    /// Returns the chosen actions, in the order in which they were chosen.
    public static List<Action> choose(Planning planning) {
        var selection = new ActionSelection(planning);
        for (Resource resource : planning.assignment().topLevel()) selection.consider(resource);
        selection.addMaintenanceAction();
        selection.considerAll(planning.draft().actions());
        if (planning.situation().follows(Behavior.RESOLVE_STUCK_ACTIONS))
            selection.ignoreStopsOnUnreachableNodes();
        return selection.chosen;
    }

    /// Lets actions go ahead without a stop that will not happen, because its node is unreachable and isn't fenced either. This
    /// applies only to other stops, and to `migrate_from` on a node that is evacuated before its fencing. Starts keep waiting,
    /// because the resource to be started may still run on the unreachable node.
    private void ignoreStopsOnUnreachableNodes() {
        var chosenIds = new BitSet();
        for (Action action : chosen) chosenIds.set(action.id());
        for (Action action : chosen) {
            boolean stops = action.performs(Task.STOP);
            if (!stops && !arrivesOnEvacuatedNode(action)) continue;
            for (Relation relation : action.before()) {
                Action first = relation.other();
                if (relation.isTaken()
                        && first.is(Task.STOP)
                        && !chosenIds.get(first.id())
                        && !waitsForBlockedStop(first, action)) relation.waive();
            }
        }
    }

    /// Whether `then` must keep waiting for the missing `stop`. That is so if both are stops on a node that shuts down, and
    /// `stop` belongs to a managed resource: the node is reachable, and `stop` is missing only because it waits for a
    /// blocked stop itself.
    private boolean waitsForBlockedStop(Action stop, Action then) {
        return then.is(Task.STOP)
                && stop.node().equals(then.node())
                && stop.isOn(node -> assignment.of(node).shuttingDown())
                && stop.isOf(assignment::isManaged);
    }

    private boolean arrivesOnEvacuatedNode(Action action) {
        return action.is(Task.MIGRATE_FROM)
                && action.isOn(node -> assignment.of(node).isBeingEvacuated());
    }

    private void consider(Resource resource) {
        switch (resource) {
            case Primitive primitive -> considerAll(draft.actionsOf(primitive));
            case Group group -> {
                considerAll(draft.actionsOf(group));
                for (Resource member : group.children()) consider(member);
            }
            case Clone clone -> {
                // Called for its side effect: it updates the clone's pseudo-actions from its
                // instances.
                for (Action milestone : draft.actionsOf(clone)) calculator.of(milestone);
                Notifications.planForInstances(planning, clone);
                for (Resource instance : assignment.instances(clone)) consider(instance);
                considerAll(draft.actionsOf(clone));
            }
            case Bundle bundle -> {
                bundle.inner().ifPresent(this::consider);
                for (Bundle.Replica replica : bundle.replicas()) {
                    replica.address().ifPresent(this::consider);
                    consider(replica.container());
                    replica.connection().ifPresent(this::consider);
                }
            }
        }
    }

    /// Adds the pseudo-action that informs remote nodes of a change of their maintenance mode.
    private void addMaintenanceAction() {
        for (Node node : situation.nodes()) {
            var condition = assignment.of(node);
            if (!node.isPacemakerRemote()
                    || condition.maintenance() == condition.contact().recordedMaintenance())
                continue;
            Action maintenance =
                    draft.clusterAction(
                            Task.MAINTENANCE_NODES.toString(), /* node= */ Optional.empty());
            maintenance.setPseudo(true);
            maintenance.show();
            return;
        }
    }

    private void considerAll(List<Action> actions) {
        for (Action action : actions.reversed()) consider(action);
    }

    /// Chooses the action if it is eligible, and marks the relations to the actions that it must wait for as taken.
    private void consider(Action action) {
        if (seen.get(action.id())) return;
        seen.set(action.id());
        action.mergeInputs();
        if (!isEligible(action)) return;
        chosen.add(action);
        for (Relation relation : action.before())
            if (inputs.accepts(relation, action)) relation.take();
    }

    /// Whether the action goes into the transition. It must be runnable, and either required or to be shown. An operation
    /// also needs a node that can execute it.
    private boolean isEligible(Action action) {
        if (!action.isRunnable() || (action.isOptional() && !action.isShown())) return false;
        if (isUnmanaged(action)) return false;
        if (action.isPseudo() || action.is(Task.FENCE) || action.is(Task.SHUTDOWN)) return true;
        if (action.node().isEmpty()) return false;
        if (action.mayRunOnDc()) return true;
        Node node = action.node().get();
        var condition = assignment.of(node);
        // A guest node need not be online yet, because the same transition may start it. One that
        // must be fenced (`needsReset`) is treated like any other node.
        if (node.isGuest() && !condition.contact().needsReset()) return true;
        return condition.online() && (!condition.unclean() || isEvacuation(action, condition));
    }

    /// Whether the action is a migration step on a node that is evacuated before its fencing. Resources leave such a node live,
    /// and unfinished migrations to the node are completed.
    private static boolean isEvacuation(Action action, NodeCondition condition) {
        return condition.isBeingEvacuated() && action.task().isMigration();
    }

    /// Unmanaged resources are only monitored.
    private boolean isUnmanaged(Action action) {
        return action.resource().filter(resource -> !assignment.isManaged(resource)).isPresent()
                && !action.is(Task.MONITOR)
                && !action.isRecurring();
    }
}
