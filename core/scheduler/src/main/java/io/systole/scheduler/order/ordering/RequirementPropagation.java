package io.systole.scheduler.order.ordering;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Propagates along the relations of a draft which actions are required and which can't run, until nothing changes.
///
/// This terminates because properties change in one direction only (to required, unrunnable, not live, not pseudo). Actions are
/// visited newest first. That only decides which reason is reported, because an action keeps the first reason that it gets.
///
/// A [Relation] is an order between an earlier action `first` and a later action `then`. [OrderFlagRules] has the effect of
/// each of its flags. [ColocationBlocking] passes an impossible start or promotion on to the colocated resources.
final class RequirementPropagation {
    /// Deeper updates are deferred, to avoid a stack overflow.
    private static final int MAX_DEPTH = 600;

    /// The limit of runs in [#runUntilSettled].
    private static final int MAX_RUNS = 8;

    private final PlanDraft draft;
    private final Assignment assignment;
    private final OrderFlagRules rules;
    private final ColocationBlocking blocking;
    private final Deque<Action> deferred = new ArrayDeque<>();
    private int depth;
    private boolean running;

    RequirementPropagation(
            PlanDraft draft,
            Situation situation,
            Assignment assignment,
            ColocationBlocking blocking) {
        this.draft = draft;
        this.assignment = assignment;
        this.rules = new OrderFlagRules(draft, situation, assignment, this);
        this.blocking = blocking;
    }

    /// Whether [#run] has been called.
    boolean isRunning() {
        return running;
    }

    /// Updates every action once, with all that follows from it.
    void run() {
        running = true;
        var actions = List.copyOf(draft.actions());
        for (int i = actions.size() - 1; i >= 0; i--) update(actions.get(i));
        while (!deferred.isEmpty()) update(deferred.poll());
    }

    /// Runs until nothing changes. Members of a group change together with the group, so a single run may miss
    /// resources that depend on one member only.
    void runUntilSettled() {
        for (int i = 0; i < MAX_RUNS; i++) {
            int before = draft.revision();
            run();
            if (draft.revision() == before) return;
        }
    }

    /// Applies all relations in which `then` is the later action, and recursively updates the actions that this affects.
    void update(Action then) {
        if (depth > MAX_DEPTH) {
            deferred.add(then);
            return;
        }
        depth++;
        applyRelations(then);
        depth--;
    }

    private void applyRelations(Action then) {
        var original = Stored.of(then);
        // With `clone-min` or `require-all=false`, an action can run if enough of its earlier
        // actions can. They are counted afresh in each update.
        if (then.minimumRunnable() > 0) {
            then.setRunnableFirsts(0);
            then.setRunnable(false);
        }
        boolean thenChanged = false;
        var before = then.before();
        for (int i = before.size() - 1; i >= 0; i--)
            thenChanged |= applyRelation(before.get(i), then);
        // The recount has toggled `runnable`, so only the net result counts as a change.
        if (then.minimumRunnable() > 0) thenChanged = original.differsFrom(then);
        if (!thenChanged) return;
        // An action that can no longer run blocks colocated resources. For a primitive that happens
        // before the later actions are updated, and for a group, clone or bundle afterwards. With
        // this sequence, an action that is blocked for several reasons reports Pacemaker's reason.
        boolean becameUnrunnable = original.runnable() && !then.isRunnable();
        boolean ofCollective = then.resource().orElse(null) instanceof Collective;
        if (becameUnrunnable && !ofCollective) blocking.spread(then, this);
        // The change may affect the relations that were applied above, so they are applied again.
        update(then);
        updateAfter(then);
        if (becameUnrunnable && ofCollective) blocking.spread(then, this);
    }

    /// Applies one relation, and updates its earlier action if that has changed. Returns whether `then` has changed.
    private boolean applyRelation(Relation relation, Action then) {
        if (relation.isDisabled()) return false;
        Action first = relation.other();
        var nodeOfFirst = nodeOf(first);
        var nodeOfThen = nodeOf(then);
        boolean onDifferentNodes =
                nodeOfFirst.isPresent()
                        && nodeOfThen.isPresent()
                        && nodeOfFirst.get() != nodeOfThen.get();
        if (relation.has(OrderFlag.SAME_NODE) && onDifferentNodes) {
            relation.disable();
            return false;
        }
        boolean firstChanged = relation.has(OrderFlag.CANCELS_FIRST) && cancel(first, then);
        boolean thenChanged;
        Action completed = completionOf(first, then);
        // An order after a collective's start or stop is moved to the completion of that task.
        if (completed != first) {
            thenChanged = draft.relate(completed, then, relation.flags());
            if (thenChanged) relation.disable();
        } else {
            var change = rules.apply(relation, first, then, nodeOfFirst, nodeOfThen);
            thenChanged = change.then();
            firstChanged |= change.first();
        }
        if (firstChanged) {
            updateAfter(first);
            update(first);
        }
        return thenChanged;
    }

    /// Updates all actions that are ordered directly after this one.
    void updateAfter(Action action) {
        var after = action.after();
        for (int i = after.size() - 1; i >= 0; i--) update(after.get(i).other());
    }

    /// Applies [OrderFlag#CANCELS_FIRST]: a required `then` makes `first` optional, as a stop does with a reload. Returns
    /// whether `first` has become optional.
    private boolean cancel(Action first, Action then) {
        if (first.resource().isEmpty() || then.isOptional() || first.isOptional()) return false;
        first.makeOptional();
        if (first.is(Task.RELOAD)) draft.dropReload(first.resource().get());
        return true;
    }

    /// Returns the node of an action. A group starts where its members are placed.
    private Optional<Node> nodeOf(Action action) {
        var node = action.node();
        if (node.isPresent()) return node;
        if (action.resource().orElse(null) instanceof Group group && action.is(Task.START)) {
            return assignment.location(group);
        }
        return Optional.empty();
    }

    /// Returns the action that `then` really waits for. Actions ordered after the start of a group, clone or bundle wait until
    /// all its children run or, if it has notifications, until the notifications are confirmed.
    private Action completionOf(Action first, Action then) {
        Resource firstResource = first.resource().orElse(null);
        Resource thenResource = then.resource().orElse(null);
        if (firstResource == null || thenResource == null) return first;
        // A child of the collective can't wait for the completion, of which it is a part.
        if (firstResource.includes(thenResource)) return first;
        if (!(firstResource instanceof Collective) || first.isRecurring()) return first;

        TaskName task = first.task().completion();
        boolean hasCompletion =
                switch (task) {
                    case Task.RUNNING, Task.STOPPED, Task.PROMOTED, Task.DEMOTED -> true;
                    default -> false;
                };
        boolean isNotification = first.key().contains("_notify_");
        if (!hasCompletion || isNotification) return first;
        boolean notifies =
                firstResource.options().notifies()
                        && (firstResource instanceof Clone
                                || firstResource instanceof Bundle
                                || firstResource.isBundled());
        if (notifies) {
            String key = firstResource.id() + "_confirmed-post_notify_" + task + "_0";
            return draft.named(firstResource, key).orElse(first);
        }
        return draft.newest(firstResource, task).orElse(first);
    }

    /// The properties of an action at one moment.
    record Stored(boolean required, boolean runnable, boolean migratable, boolean pseudo) {
        static Stored of(Action action) {
            return new Stored(
                    action.isRequired(),
                    action.isRunnable(),
                    action.isMigratable(),
                    action.isPseudo());
        }

        boolean differsFrom(Action action) {
            return required != action.isRequired()
                    || runnable != action.isRunnable()
                    || migratable != action.isMigratable()
                    || pseudo != action.isPseudo();
        }
    }
}
