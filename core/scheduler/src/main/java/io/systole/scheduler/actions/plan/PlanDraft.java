package io.systole.scheduler.actions.plan;

import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The mutable plan to which the scheduler's stages add actions and the orders between them. No action or order is ever
/// removed. [#freeze] turns the draft into an [ActionPlan].
///
/// Actions are numbered in the order in which they were first requested, and orders are applied in the order in which they were
/// added. To *obtain* an action means to create it, or to return the existing one for the same resource, task, interval and
/// node.
public final class PlanDraft {
    /// Supplies the configured properties of new actions.
    public interface Details {
        /// Returns the meta-attributes of a new operation, such as its timeout.
        Map<String, String> metaOf(Resource resource, TaskName task, Interval interval, String key);

        /// Returns the parameters that are set on the operation itself, for this node.
        Map<String, String> parametersOf(Action action, Node node);

        /// Whether the cluster may start and stop the resource.
        boolean isManaged(Resource resource);

        /// Returns whether this task of the resource needs quorum, fencing or neither.
        Action.Prerequisite prerequisiteOf(Resource resource, TaskName task);
    }

    private final Revision revision = new Revision();
    private final Details details;
    private final Readiness readiness;
    private final List<Action> actions = new ArrayList<>();

    /// The actions of each resource, by the index of the resource.
    private final List<ActionIndex> indexes = new ArrayList<>();

    private final Map<String, Action> clusterActions = new LinkedHashMap<>();
    private final List<ActionOrder> orders = new ArrayList<>();
    private final List<MoveKind> moves = new ArrayList<>();
    private final Set<Resource> reloading = new LinkedHashSet<>();
    private final Set<Primitive> withheld = new LinkedHashSet<>();

    /// @param resources the number of resources in the inventory
    /// @param readiness decides whether an action can run
    public PlanDraft(int resources, Details details, Readiness readiness) {
        this.details = details;
        this.readiness = readiness;
        for (int i = 0; i < resources; i++) {
            indexes.add(new ActionIndex());
            moves.add(MoveKind.NONE);
        }
    }

    /// Returns all actions so far, oldest first.
    public List<Action> actions() {
        return actions;
    }

    /// Returns the resource's own actions so far, oldest first.
    public List<Action> actionsOf(Resource resource) {
        return actionIndex(resource).all();
    }

    private ActionIndex actionIndex(Resource resource) {
        return indexes.get(resource.index());
    }

    public List<ActionOrder> orders() {
        return orders;
    }

    public Action obtain(
            Resource resource, TaskName task, Optional<Node> node, Necessity necessity) {
        return obtain(resource, task, Interval.ONCE, node, necessity);
    }

    public Action obtain(Resource resource, TaskName task, Node node, Necessity necessity) {
        return obtain(resource, task, Interval.ONCE, Optional.of(node), necessity);
    }

    /// Returns the matching action, creating it if necessary. An existing action without a node gets the requested one. A
    /// required action stays required after an optional request. Actions of unmanaged resources stay optional, except recurring
    /// ones.
    public Action obtain(
            Resource resource,
            TaskName task,
            Interval interval,
            Optional<Node> node,
            Necessity necessity) {
        var actionIndex = actionIndex(resource);
        long millis = interval.millis();
        var known =
                node.isPresent()
                        ? actionIndex.assignAndFindOn(node.get(), task, millis)
                        : actionIndex.of(task, millis);
        Action found =
                known.isEmpty()
                        ? make(resource, task, interval, node.orElse(null))
                        : known.getFirst();
        updateNecessity(found, resource, necessity);
        if (found.node().isPresent() && !found.knowsOwnParameters() && !found.isPseudo())
            found.setOwnParameters(details.parametersOf(found, found.node().get()));
        if (!found.isPseudo()) readiness.update(found);
        return found;
    }

    private Action make(Resource resource, TaskName task, Interval interval, @Nullable Node node) {
        Action action = makeUnindexed(resource, task, interval, node);
        actionIndex(resource).add(action);
        return action;
    }

    private Action makeUnindexed(
            Resource resource, TaskName task, Interval interval, @Nullable Node node) {
        String key = resource.id() + "_" + task + "_" + interval.millis();
        var action = create(key, task, interval.millis(), resource, node);
        details.metaOf(resource, task, interval, key).forEach(action::setMeta);
        action.setPrerequisite(details.prerequisiteOf(resource, task));
        // The DC can delete a history even if its node is offline.
        if (task.equals(Task.FORGET_HISTORY)) action.allowOnDc();

        return action;
    }

    /// Adds a required operation, even if one with the same key exists. The operation can't be looked up, so an order that names
    /// only a resource and a task doesn't apply to it.
    public Action addUnindexed(Resource resource, TaskName task, Interval interval, Node node) {
        Action action = makeUnindexed(resource, task, interval, node);
        action.require();
        action.setOwnParameters(details.parametersOf(action, node));
        readiness.update(action);
        return action;
    }

    private Action create(
            String key,
            TaskName task,
            long millis,
            @Nullable Resource resource,
            @Nullable Node node) {
        int id = actions.size() + 1;
        var action = new Action(revision, id, key, task, millis, resource, node);
        actions.add(action);
        revision.advance();
        return action;
    }

    /// Returns a number that changes whenever an action is added or gets its node, and when it becomes required or optional,
    /// runnable or not, or migratable or not. Results computed from the actions stay valid as long as the number is the same.
    public int revision() {
        return revision.number();
    }

    /// Applies the requested necessity. An unmanaged resource is only monitored, so its non-recurring operations become
    /// optional.
    private void updateNecessity(Action action, Resource resource, Necessity necessity) {
        boolean isUnmanagedOperation =
                !details.isManaged(resource) && action.node().isPresent() && !action.isPseudo();
        // Only recurring operations and their cancellations have this meta-attribute.
        boolean hasInterval = action.meta().containsKey("interval");
        if (isUnmanagedOperation && !hasInterval) action.makeOptional();
        else if (necessity == Necessity.REQUIRED) action.require();
    }

    /// Obtains a *milestone*: a pseudo-action that marks a point in time for a group, clone or bundle, such as the start of all
    /// its instances.
    public Action milestone(Resource collective, TaskName task, Necessity necessity) {
        Action action = newest(collective, task).orElse(null);
        if (action == null) {
            action = make(collective, task, Interval.ONCE, /* node= */ null);
            action.setPseudo(true);
        }
        if (necessity == Necessity.REQUIRED) action.require();
        return action;
    }

    /// Cancels a recurring operation. The draft may already have an optional action for an operation that is active. That
    /// action is turned into the cancellation, and keeps its key.
    public Action cancel(Primitive resource, TaskName task, Interval interval, Node node) {
        Action action = obtain(resource, task, interval, Optional.of(node), Necessity.REQUIRED);
        if (action.cancelledTask().isEmpty()) action.turnIntoCancellation(task);
        action.setMeta("operation", task.toString());
        action.setMeta("interval", Long.toString(interval.millis()));
        return action;
    }

    /// Obtains a milestone with an explicit key, as notifications need.
    public Action milestone(Resource collective, String key, TaskName task, Necessity necessity) {
        Action action = named(collective, key).orElse(null);
        if (action == null) {
            action = makeNamed(collective, key, task, /* node= */ null);
            action.setPseudo(true);
        }
        if (necessity == Necessity.REQUIRED) action.require();
        return action;
    }

    /// Obtains an operation whose key doesn't follow from its task, such as a notification.
    public Action obtainKeyed(
            Resource resource, String key, TaskName task, Node node, Necessity necessity) {
        Action action = actionIndex(resource).named(key, node).orElse(null);
        if (action == null) {
            action = makeNamed(resource, key, task, node);
            action.setOwnParameters(details.parametersOf(action, node));
            readiness.update(action);
        }
        updateNecessity(action, resource, necessity);
        return action;
    }

    private Action makeNamed(Resource resource, String key, TaskName task, @Nullable Node node) {
        var action = create(key, task, /* millis= */ 0, resource, node);
        details.metaOf(resource, task, Interval.ONCE, key).forEach(action::setMeta);
        actionIndex(resource).addNamed(action);
        return action;
    }

    /// Obtains a cluster action (one without a resource) whose key is its task.
    public Action clusterAction(String name, Optional<Node> node) {
        return clusterAction(name, TaskName.of(name), node);
    }

    /// Obtains the cluster action with this key. A new one is optional and runnable.
    public Action clusterAction(String key, TaskName task, Optional<Node> node) {
        var known = clusterActions.get(key);
        if (known != null) return known;
        var action = create(key, task, /* millis= */ 0, /* resource= */ null, node.orElse(null));
        clusterActions.put(key, action);
        return action;
    }

    public Optional<Action> knownClusterAction(String key) {
        return Optional.ofNullable(clusterActions.get(key));
    }

    /// Returns the resource's milestone or other action with this key.
    public Optional<Action> named(Resource resource, String key) {
        return actionIndex(resource).named(key);
    }

    /// Returns the resource's newest action for a task, on any node.
    public Optional<Action> newest(Resource resource, TaskName task) {
        return actionIndex(resource).newest(task);
    }

    /// Returns the resource's newest action for a task on exactly this node.
    public Optional<Action> newest(Resource resource, TaskName task, Node node) {
        return actionIndex(resource).newest(task, node);
    }

    /// Returns the non-recurring actions for this task on this node, oldest first. Before that, the node is assigned to the
    /// matching actions that have no node.
    public List<Action> assignAndFindOn(Resource resource, TaskName task, Node node) {
        return actionIndex(resource).assignAndFindOn(node, task, 0);
    }

    /// Returns the non-recurring actions for this task, oldest first.
    public List<Action> all(Resource resource, TaskName task) {
        return actionIndex(resource).of(task, 0);
    }

    /// Returns the non-recurring actions for this task on exactly this node, oldest first.
    public List<Action> actionsOn(Resource resource, TaskName task, Node node) {
        return actionIndex(resource).on(node, task, 0);
    }

    /// Returns the actions for this task and interval on exactly this node, oldest first.
    public List<Action> actionsOn(Resource resource, TaskName task, Interval interval, Node node) {
        return actionIndex(resource).on(node, task, interval.millis());
    }

    /// Returns how the resource moves, once that is decided.
    public MoveKind moveOf(Primitive resource) {
        return moves.get(resource.index());
    }

    /// Records how the resource moves.
    public void moves(Primitive resource, MoveKind move) {
        moves.set(resource.index(), move);
    }

    /// Records that the agent will reload changed parameters without a restart.
    public void reload(Primitive resource) {
        reloading.add(resource);
    }

    /// Forgets a reload that a restart has made unnecessary.
    public void dropReload(Resource resource) {
        reloading.remove(resource);
    }

    /// Adjusts the actions of a resource that gets no node after all: its stops become required, and its starts and monitors
    /// can't run. Monitors that expect the resource to be stopped may continue.
    public void withdraw(Resource resource) {
        for (Action action : actionsOf(resource)) {
            if (action.is(Task.STOP)) action.require();
            else if (action.is(Task.START)) action.setRunnable(false);
            // The expected exit code 7 means "not running".
            else if (action.isRecurring() && !"7".equals(action.meta().get("op_target_rc")))
                action.setRunnable(false);
        }
    }

    /// Records that the clone instance may not run although it may have a node, because an instance that it needs is missing.
    public void withhold(Primitive instance) {
        withheld.add(instance);
    }

    public boolean isWithheld(Primitive instance) {
        return withheld.contains(instance);
    }

    /// Adds an order, which is applied after all actions have been added.
    public void order(
            ActionOrder.End first, ActionOrder.End then, OrderFlag flag, OrderFlag... more) {
        orders.add(new ActionOrder(first, then, OrderFlags.of(flag, more)));
    }

    public void order(ActionOrder.End first, ActionOrder.End then, OrderFlags flags) {
        orders.add(new ActionOrder(first, then, flags));
    }

    /// Adds an order between two tasks of one resource.
    public void orderTasks(
            Resource resource, TaskName first, TaskName then, OrderFlag flag, OrderFlag... more) {
        order(ActionOrder.side(resource, first), ActionOrder.side(resource, then), flag, more);
    }

    /// Orders two existing actions immediately, by a [Relation]. Does nothing if they already have an order that shares a
    /// flag with this one.
    ///
    /// @return whether a relation was added
    public boolean relate(Action first, Action then, OrderFlags flags) {
        if (flags.isEmpty()) return false;
        if (first.isBefore(then, flags)) return false;
        addRelation(first, then, flags);
        return true;
    }

    /// Adds a relation even if the two actions have a similar one already, because the existing relation may be dropped later.
    public void addRelation(Action first, Action then, OrderFlags flags) {
        first.addAfter(new Relation(then, flags));
        then.addBefore(new Relation(first, flags));
    }

    public boolean relate(Action first, Action then, OrderFlag flag, OrderFlag... more) {
        return relate(first, then, OrderFlags.of(flag, more));
    }

    /// Returns the immutable plan.
    ///
    /// @param chosen the actions that are part of the transition
    public ActionPlan freeze(List<Action> chosen) {
        return new ActionPlan(actions, chosen, moves, reloading, withheld);
    }
}
