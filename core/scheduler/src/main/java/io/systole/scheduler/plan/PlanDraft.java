package io.systole.scheduler.plan;

import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The plan while it is being made: all actions and the orders between them. Nothing is ever removed.
///
/// Actions are numbered in the order in which they were first requested, and orders are applied in the order in which
/// they were added. To *obtain* an action makes it, or returns the existing one for the same resource, task, interval
/// and node.
public final class PlanDraft {
    /// What a draft needs to know to fill in a new action.
    public interface Details {
        /// Meta-attributes (timeout, …) of a new operation.
        Map<String, String> metaOf(Resource resource, TaskName task, Interval interval, String key);

        /// Parameters that the operation itself has on this node.
        Map<String, String> parametersOf(Action action, Node node);

        boolean isManaged(Resource resource);

        Action.Prerequisite prerequisiteOf(Resource resource, TaskName task);
    }

    private final Revision revision = new Revision();
    private final Details details;
    private final Readiness readiness;
    private final List<Action> actions = new ArrayList<>();
    private final List<ActionIndex> indexes = new ArrayList<>();
    private final Map<String, Action> clusterActions = new LinkedHashMap<>();
    private final List<ActionOrder> orders = new ArrayList<>();
    private final List<MoveKind> moves = new ArrayList<>();
    private final Set<Resource> reloading = new LinkedHashSet<>();
    private final Set<Primitive> withheld = new LinkedHashSet<>();

    public PlanDraft(int resources, Details details, Readiness readiness) {
        this.details = details;
        this.readiness = readiness;
        for (int i = 0; i < resources; i++) {
            indexes.add(new ActionIndex());
            moves.add(MoveKind.NONE);
        }
    }

    /// All actions so far, oldest first.
    public List<Action> actions() {
        return actions;
    }

    /// The resource's own actions so far, oldest first.
    public List<Action> actionsOf(Resource resource) {
        return actionIndex(resource).all();
    }

    private ActionIndex actionIndex(Resource resource) {
        return indexes.get(resource.index());
    }

    public List<ActionOrder> orders() {
        return orders;
    }

    public Action obtain(Resource resource, TaskName task, Optional<Node> node, Necessity need) {
        return obtain(resource, task, Interval.ONCE, node, need);
    }

    public Action obtain(Resource resource, TaskName task, Node node, Necessity need) {
        return obtain(resource, task, Interval.ONCE, Optional.of(node), need);
    }

    /// An existing action without a node gets the requested one. A required action stays required after an optional
    /// request. Actions of unmanaged resources stay optional, except recurring ones.
    public Action obtain(
            Resource resource,
            TaskName task,
            Interval interval,
            Optional<Node> node,
            Necessity need) {
        var actionIndex = actionIndex(resource);
        long millis = interval.millis();
        var known =
                node.isPresent()
                        ? actionIndex.adopting(node.get(), task, millis)
                        : actionIndex.of(task, millis);
        Action found =
                known.isEmpty()
                        ? make(resource, task, interval, node.orElse(null), need)
                        : known.getFirst();
        updateNeed(found, resource, need);
        if (found.node().isPresent() && !found.knowsOwnParameters() && !found.isPseudo())
            found.setOwnParameters(details.parametersOf(found, found.node().get()));
        if (!found.isPseudo()) updateRunnable(found);
        return found;
    }

    private Action make(
            Resource resource,
            TaskName task,
            Interval interval,
            @Nullable Node node,
            Necessity need) {
        Action action = unlisted(resource, task, interval, node, need);
        actionIndex(resource).add(action);
        return action;
    }

    private Action unlisted(
            Resource resource,
            TaskName task,
            Interval interval,
            @Nullable Node node,
            Necessity need) {
        String key = resource.id() + "_" + task + "_" + interval.millis();
        var action =
                new Action(
                        revision, actions.size() + 1, key, task, interval.millis(), resource, node);
        details.metaOf(resource, task, interval, key).forEach(action::setMeta);
        action.setPrerequisite(details.prerequisiteOf(resource, task));
        if (need == Necessity.REQUIRED) action.require();
        if (task.equals(Task.FORGET_HISTORY)) action.allowOnCoordinator();
        register(action);

        return action;
    }

    /// A required operation beside any that has the same key. It can't be looked up, so no order by task applies to it.
    public Action another(Resource resource, TaskName task, Interval interval, Node node) {
        Action action = unlisted(resource, task, interval, node, Necessity.REQUIRED);
        action.setOwnParameters(details.parametersOf(action, node));
        updateRunnable(action);
        return action;
    }

    private void register(Action action) {
        actions.add(action);
        revision.advance();
    }

    /// Changes whenever an action is added or gets its node, and when it becomes required or optional, runnable or not,
    /// or migratable or not. What was computed from the actions is valid as long as this number stays the same.
    public int revision() {
        return revision.number();
    }

    private void updateNeed(Action action, Resource resource, Necessity need) {
        boolean isUnmanaged =
                !details.isManaged(resource)
                        && action.node().isPresent()
                        && !action.isPseudo()
                        && !action.meta().containsKey("interval");
        if (isUnmanaged) action.makeOptional();
        else if (need == Necessity.REQUIRED) action.require();
    }

    private void updateRunnable(Action action) {
        switch (readiness.of(action)) {
            case Readiness.Verdict.Ready(var forget) -> {
                if (forget) action.forgetReason();
                action.setRunnable(true);
            }
            case Readiness.Verdict.Blocked(var reason) -> {
                reason.ifPresent(action::setReason);
                action.setRunnable(false);
            }
            case Readiness.Verdict.Unchanged() -> {}
        }
    }

    /// A pseudo-action that marks a point in time for a collective, such as the start of all its instances.
    public Action milestone(Resource collective, TaskName task, Necessity need) {
        var known = newest(collective, task);
        if (known.isPresent()) {
            if (need == Necessity.REQUIRED) known.get().require();
            return known.get();
        }
        var action = make(collective, task, Interval.ONCE, null, need);
        action.setPseudo(true);
        action.setRunnable(true);
        return action;
    }

    /// Cancels a recurring operation. The cancellation keeps the operation's key, so it replaces the action that was
    /// made from the history.
    public Action cancel(Primitive resource, TaskName task, Interval interval, Node node) {
        Action action = obtain(resource, task, interval, Optional.of(node), Necessity.REQUIRED);
        if (action.cancelledTask().isEmpty()) action.cancels(task);
        action.setMeta("operation", task.toString());
        action.setMeta("interval", Long.toString(interval.millis()));
        return action;
    }

    /// A milestone with a key of its own, for notifications.
    public Action milestone(Resource collective, String key, TaskName task, Necessity need) {
        var known = actionIndex(collective).named(key);
        if (known.isPresent()) {
            if (need == Necessity.REQUIRED) known.get().require();
            return known.get();
        }
        var action = new Action(revision, actions.size() + 1, key, task, 0, collective, null);
        details.metaOf(collective, task, Interval.ONCE, key).forEach(action::setMeta);
        if (need == Necessity.REQUIRED) action.require();
        action.setPseudo(true);
        register(action);
        actionIndex(collective).addNamed(action);
        return action;
    }

    /// An operation whose key doesn't follow from its task, such as a notification.
    public Action obtainKeyed(
            Resource resource, String key, TaskName task, Node node, Necessity need) {
        var known = actionIndex(resource).named(key, node);
        if (known.isPresent()) {
            updateNeed(known.get(), resource, need);
            return known.get();
        }
        var action = new Action(revision, actions.size() + 1, key, task, 0, resource, node);
        details.metaOf(resource, task, Interval.ONCE, key).forEach(action::setMeta);
        register(action);
        actionIndex(resource).addNamed(action);
        updateNeed(action, resource, need);
        action.setOwnParameters(details.parametersOf(action, node));
        updateRunnable(action);
        return action;
    }

    /// An action of the cluster itself whose key is its task.
    public Action clusterAction(String name, Optional<Node> node) {
        return clusterAction(name, TaskName.of(name), node);
    }

    /// The only action of the cluster itself with this key. A new one is optional and runnable.
    public Action clusterAction(String key, TaskName task, Optional<Node> node) {
        var known = clusterActions.get(key);
        if (known != null) return known;
        var action =
                new Action(revision, actions.size() + 1, key, task, 0, null, node.orElse(null));
        register(action);
        clusterActions.put(key, action);
        return action;
    }

    public Optional<Action> knownClusterAction(String key) {
        return Optional.ofNullable(clusterActions.get(key));
    }

    /// The resource's milestone or other action with this key.
    public Optional<Action> named(Resource resource, String key) {
        return actionIndex(resource).named(key);
    }

    /// The resource's newest action for a task, on any node.
    public Optional<Action> newest(Resource resource, TaskName task) {
        return actionIndex(resource).newest(task);
    }

    /// The resource's newest action for a task on exactly this node.
    public Optional<Action> newest(Resource resource, TaskName task, Node node) {
        return actionIndex(resource).newest(task, node);
    }

    /// Actions for this task on this node that don't recur, oldest first. Those without a node get this one.
    public List<Action> adopting(Resource resource, TaskName task, Node node) {
        return actionIndex(resource).adopting(node, task, 0);
    }

    /// Actions for this task that don't recur, oldest first.
    public List<Action> all(Resource resource, TaskName task) {
        return actionIndex(resource).of(task, 0);
    }

    /// Actions for this task and interval, oldest first.
    public List<Action> all(Resource resource, TaskName task, long intervalMillis) {
        return actionIndex(resource).of(task, intervalMillis);
    }

    /// Actions for this task on exactly this node that don't recur, oldest first.
    public List<Action> exactly(Resource resource, TaskName task, Node node) {
        return actionIndex(resource).on(node, task, 0);
    }

    /// Actions for this task and interval on exactly this node, oldest first.
    public List<Action> exactly(Resource resource, TaskName task, Interval interval, Node node) {
        return actionIndex(resource).on(node, task, interval.millis());
    }

    /// How the resource moves, once that is decided.
    public MoveKind moveOf(Primitive resource) {
        return moves.get(resource.index());
    }

    public void moves(Primitive resource, MoveKind move) {
        moves.set(resource.index(), move);
    }

    /// The agent will read changed parameters without a restart.
    public void reload(Primitive resource) {
        reloading.add(resource);
    }

    /// A restart makes a reload unnecessary.
    public void dropReload(Resource resource) {
        reloading.remove(resource);
    }

    /// The resource gets no node after all: its stops become required, and its starts and monitors can't run. Monitors
    /// which check that it is stopped may continue.
    public void withdraw(Resource resource) {
        for (Action action : actionsOf(resource)) {
            if (action.is(Task.STOP)) action.require();
            else if (action.is(Task.START)) action.setRunnable(false);
            else if (action.isRecurring() && !"7".equals(action.meta().get("op_target_rc")))
                action.setRunnable(false);
        }
    }

    /// The instance may not run, even if it was placed, because a partner is missing.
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

    /// Orders two actions immediately. Does nothing if they already have an order that shares a flag with this one.
    ///
    /// @return whether a relation was added
    public boolean relate(Action first, Action then, OrderFlags flags) {
        if (flags.isEmpty()) return false;
        if (first.isBefore(then, flags)) return false;
        addRelation(first, then, flags);
        return true;
    }

    /// Adds the relation even beside a similar one, which may be dropped later.
    public void addRelation(Action first, Action then, OrderFlags flags) {
        first.addAfter(new Relation(then, flags));
        then.addBefore(new Relation(first, flags));
    }

    public boolean relate(Action first, Action then, OrderFlag flag, OrderFlag... more) {
        return relate(first, then, OrderFlags.of(flag, more));
    }

    /// Makes the settled plan.
    ///
    /// @param chosen what gets into the transition
    public ActionPlan freeze(List<Action> chosen) {
        return new ActionPlan(actions, chosen, moves, reloading, withheld);
    }
}
