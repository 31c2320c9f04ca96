package io.systole.scheduler.actions.operation;

import static io.systole.model.Task.DEMOTE;
import static io.systole.model.Task.FORGET_HISTORY;
import static io.systole.model.Task.MIGRATE_TO;
import static io.systole.model.Task.MONITOR;
import static io.systole.model.Task.PROMOTE;
import static io.systole.model.Task.START;
import static io.systole.model.Task.STOP;
import static io.systole.model.Task.STOPPED;
import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionView;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.FencingRequests;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.capacity.CapacityLedger;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.InstanceHandover;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Adds the implicit orders that resources have without any constraint: a resource stops before it starts, a group starts
/// member by member, and an instance starts between its clone's "start" and "running".
///
/// The flags of an order say what it does besides setting a sequence (`PLAIN`). `GATE` blocks the later action if the
/// earlier one can't run, and `PULLS_THEN` requires the later action if the earlier one is required. `PULLS_FIRST` keeps
/// the earlier action from being part of a live migration if the later one really happens. [OrderFlag] defines all flags.
public final class LifecycleOrders {
    /// The flags of an order that applies only on the node whose capacity is concerned.
    static final OrderFlags CAPACITY = OrderFlags.of(OrderFlag.SAME_NODE_OR_TARGET);

    private final PlanDraft draft;
    private final FencingRequests fencingRequests;
    private final Situation situation;
    private final Assignment assignment;
    private final Constraints constraints;

    /// Knows the moving clone instances that may start on the new node before they stop on the old one. `continuity` allows
    /// that so that the resources which depend on the clone can migrate live.
    private final InstanceHandover movingInstances;

    private final boolean capacityMatters;
    private final Map<Node, Action> freedByNode = new HashMap<>();
    private final StageOrders stages;
    private @Nullable CapacityLedger ledger;

    private LifecycleOrders(Planning planning) {
        this.draft = planning.draft();
        this.fencingRequests = planning.fencingRequests();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.constraints = planning.constraints();
        this.movingInstances = new InstanceHandover(situation, assignment);
        this.capacityMatters = situation.countsCapacity();
        this.stages = new StageOrders(draft, situation, assignment);
    }

    /// Adds the orders of every top-level resource, in the order of the configuration.
    /// An unmanaged resource has no orders of its own.
    public static void add(Planning planning) {
        var orders = new LifecycleOrders(planning);
        for (Resource resource : planning.situation().inventory().topLevel()) orders.of(resource);
    }

    /// Adds the orders of the resource and of all its parts.
    void of(Resource resource) {
        switch (resource) {
            case Primitive primitive -> addForPrimitive(primitive);
            case Group group -> new GroupOrders(situation, this).add(group);
            case Clone clone -> new CloneOrders(this).add(clone);
            case Bundle bundle -> new BundleOrders(this).add(bundle);
        }
    }

    /// Orders a group or clone to stop before it starts, unless its instances may start elsewhere before they stop.
    void stopsBeforeStarting(Collective collective) {
        boolean mayOverlap =
                collective instanceof Clone clone
                        ? movingInstances.needsNoSequence(clone)
                        : movingInstances.startsBeforeStop(collective);
        if (!mayOverlap) order(collective, STOPPED, collective, START, OrderFlag.PLAIN);
    }

    /// An instance starts on a node only after the instance that leaves this node has stopped.
    void stopBeforeOthersStart(Clone clone) {
        for (var replacement : movingInstances.replacements(clone)) {
            TaskName stopped = replacement.leaving() instanceof Collective ? STOPPED : STOP;
            order(replacement.leaving(), stopped, replacement.arriving(), START, OrderFlag.PLAIN);
        }
    }

    /// Orders `firstTask` of the resource `first` before `thenTask` of the resource `then`.
    void order(
            Resource first,
            TaskName firstTask,
            Resource then,
            TaskName thenTask,
            OrderFlag flag,
            OrderFlag... more) {
        draft.order(side(first, firstTask), side(then, thenTask), flag, more);
    }

    private void addForPrimitive(Primitive resource) {
        // A resource has no orders if it is unmanaged, or frozen by a lost ticket. The situation
        // decides this, and not the assignment, because a resource that only the placement has made
        // unmanaged still gets its orders.
        if (!situation.of(resource).managed() || constraints.isFrozen(resource)) return;
        // These flags make a restart of the two actions: if either is required, so is the other.
        if (!movingInstances.startsBeforeStop(resource))
            draft.orderTasks(
                    resource,
                    STOP,
                    START,
                    OrderFlag.PLAIN,
                    OrderFlag.PULLS_THEN,
                    OrderFlag.RESTART_PAIR);
        // A resource that is no longer promotable may still be promoted, and needs a demotion.
        boolean hasRoles =
                isPromotable(resource.top())
                        || situation.of(resource).role().above(Role.UNPROMOTED);
        if (hasRoles) {
            // While the resource is promoted, a required stop makes the demotion required.
            draft.orderTasks(resource, DEMOTE, STOP, OrderFlag.PULLS_PROMOTED);
            draft.orderTasks(resource, START, PROMOTE, OrderFlag.GATE);
        }
        // A history is not deleted on a node where the resource has to be probed: a required probe
        // makes the deletion optional.
        draft.orderTasks(
                resource, FORGET_HISTORY, MONITOR, OrderFlag.SAME_NODE, OrderFlag.CANCELS_FIRST);
        // If the resource needs an unfencing, that happens between its stop and its start.
        fencingRequests.unfenceBetween(resource);
        if (capacityMatters && !resource.utilization().isEmpty()) addCapacityOrders(resource);
        resource.launcher().ifPresent(launcher -> addLauncherOrders(resource, launcher));
    }

    /// Resources that leave a node free its capacity before others start there.
    private void addCapacityOrders(Primitive resource) {
        Node target = assignment.node(resource).orElse(null);
        List<Node> active = situation.of(resource).active();
        // A restart in place frees nothing, but under `pacemaker` the others wait for it, too.
        if (!active.equals(assignment.node(resource).stream().toList())
                || !situation.follows(Behavior.RESOLVE_STUCK_ACTIONS))
            for (Node node : active) {
                draft.order(side(resource, STOP), capacityFreed(node), CAPACITY);
                stages.addDeparture(resource, node);
            }
        // What a migration has left behind takes room, too.
        if (situation.follows(Behavior.RESOLVE_STUCK_ACTIONS))
            for (Node node : situation.of(resource).migrations().leftovers()) {
                draft.order(side(resource, STOP), capacityFreed(node), CAPACITY);
                stages.addLeftover(resource, node);
            }
        // The initial nodes are all those that the placement has considered for the resource.
        for (Node node : assignment.initialNodes(resource)) {
            // Create the pseudo-action even where nothing arrives: Pacemaker numbers one for each
            // node.
            Action freed = capacityFreed(node);
            if (node != target
                    || stages.addArrival(resource, node)
                    || fitsBesideLeavingVm(resource, node)) continue;
            draft.order(freed, side(resource, START), CAPACITY);
            draft.order(freed, side(resource, MIGRATE_TO), CAPACITY);
        }
    }

    /// Whether the resource is down, and need not wait for the migration of a VM from the node.
    private boolean fitsBesideLeavingVm(Primitive resource, Node node) {
        if (!situation.follows(Behavior.RECOVER_BEFORE_MIGRATING)
                || !situation.isDownOrLosesNode(resource)
                || situation.runningOn(node).stream()
                        .noneMatch(it ->
                                it.isMigratable() && assignment.isOn(it, other -> other != node)))
            return false;
        if (ledger == null) ledger = new CapacityLedger(situation, assignment);
        return ledger.sufficesThroughout(node);
    }

    /// Returns the pseudo-action that marks when all resources that leave the node have left it.
    private Action capacityFreed(Node node) {
        return freedByNode.computeIfAbsent(node, this::createCapacityFreed);
    }

    private Action createCapacityFreed(Node node) {
        String name = ActionView.LOAD_STOPPED + node.name();
        Action freed = draft.clusterAction(name, Optional.of(node));
        freed.setPseudo(true);
        freed.require();
        return freed;
    }

    /// Orders a resource relative to its launcher, the VM or container that contains it. A resource that runs on the
    /// launcher's remote or guest node is left to `RemoteNodeOrders`.
    private void addLauncherOrders(Primitive resource, Primitive launcher) {
        // As in Pacemaker, a connection is closed only after the probes of its launcher.
        if (resource.isConnection()) order(launcher, MONITOR, resource, STOP, OrderFlag.PLAIN);
        boolean runsOnTheGuest =
                !resource.isConnection()
                        && (launcher.isConnection() || launcher.containsGuestNode());
        if (runsOnTheGuest) return;
        order(launcher, START, resource, START, OrderFlag.PULLS_THEN, OrderFlag.GATE);
        order(resource, STOP, launcher, STOP, OrderFlag.PULLS_FIRST);
    }

    static boolean isPromotable(Resource resource) {
        return resource instanceof Clone clone && clone.isPromotable();
    }
}
