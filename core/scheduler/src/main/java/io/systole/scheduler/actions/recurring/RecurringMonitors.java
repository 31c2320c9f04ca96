package io.systole.scheduler.actions.recurring;

import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.cib.config.OperationDefinition;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.Behavior;
import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;

/// Plans the recurring monitors and other recurring operations of a primitive: starts those for its next role and node, and
/// cancels those for other roles.
///
/// In the orders, `side` names a task of a resource. With the flag `GATE` the later action can't run if the earlier one
/// can't. With `PULLS_THEN` it is required if the earlier one is, so that a monitor is started again after each start or
/// reload.
public final class RecurringMonitors {
    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;
    private final Drift drift;

    private RecurringMonitors(Planning planning) {
        this.draft = planning.draft();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.drift = planning.drift();
    }

    public static void plan(Planning planning, Primitive resource) {
        new RecurringMonitors(planning).plan(resource);
    }

    private void plan(Primitive resource) {
        if (assignment.isBlocked(resource) || situation.of(resource).maintenance()) return;
        if (awaitsChangeCheck(resource)) return;
        Optional<Action> start = startOf(resource);
        for (OperationDefinition operation : recurringOperations(resource)) {
            Role role = operation.attribute("role").map(Role::parse).orElse(Role.UNKNOWN);
            if (start.isPresent() && role != Role.STOPPED)
                planWhileActive(resource, operation, role, start.get());
            if (role == Role.STOPPED) planWhileStopped(resource, operation);
        }
    }

    /// Whether the resource keeps running with changed parameters that no monitor has confirmed yet (`on-change=keep`). If the
    /// parameters are invalid, a new recurring monitor would fail and get the resource stopped.
    private boolean awaitsChangeCheck(Primitive resource) {
        var activity = situation.of(resource);
        return (drift.needsChangeMonitor(resource) || activity.change().doubt().isPresent())
                && activity.active().equals(assignment.node(resource).stream().toList());
    }

    /// Obtains the start that the monitors follow, which is optional if the resource keeps running. Empty if the resource
    /// will not run, or its node is in maintenance.
    private Optional<Action> startOf(Primitive resource) {
        Optional<Node> node = assignment.node(resource);
        if (node.isEmpty() || assignment.of(node.get()).maintenance()) return Optional.empty();
        if (assignment.effectiveNextRole(resource) == Role.STOPPED
                && assignment.isManaged(resource)) return Optional.empty();
        return Optional.of(draft.obtain(resource, Task.START, node, Necessity.OPTIONAL));
    }

    /// Returns the enabled operations that can recur, except those that are defined twice with the same interval.
    private static Iterable<OperationDefinition> recurringOperations(Primitive resource) {
        var seen = new HashSet<String>();
        var duplicates = new HashSet<String>();
        for (OperationDefinition operation : resource.operations()) {
            if (operation.interval().isRecurring() && !seen.add(keyOf(operation)))
                duplicates.add(keyOf(operation));
        }
        var wanted = new ArrayList<OperationDefinition>();
        for (OperationDefinition operation : resource.operations())
            if (canRecur(operation) && !duplicates.contains(keyOf(operation)))
                wanted.add(operation);
        return wanted;
    }

    private static boolean canRecur(OperationDefinition operation) {
        return operation.interval().isRecurring()
                && !operation.id().isEmpty()
                && !operation.attribute("name", "").isEmpty()
                && !operation.task().changesState()
                && !operation.task().equals(Task.RELOAD)
                && hasSensibleRole(operation)
                && operation.isEnabled();
    }

    private static String keyOf(OperationDefinition operation) {
        return operation.task() + "_" + operation.interval().millis();
    }

    private static boolean hasSensibleRole(OperationDefinition operation) {
        var role = operation.attribute("role");
        return role.isEmpty() || Role.parse(role.get()) != Role.UNKNOWN;
    }

    /// Starts the operation on the resource's node if it is meant for the next role, and otherwise cancels it there. An
    /// operation without a role is meant for all roles but the promoted one.
    private void planWhileActive(
            Primitive resource, OperationDefinition operation, Role role, Action start) {
        Node node = assignment.node(resource).orElseThrow();
        Role nextRole = assignment.effectiveNextRole(resource);
        var existing = existingAction(resource, operation, node);
        // An operation that is already active keeps running, unless the resource restarts.
        boolean isAlreadyActive =
                start.isOptional() && existing.isPresent() && !existing.get().isRescheduled();
        boolean isForNextRole = role == Role.UNKNOWN ? nextRole != Role.PROMOTED : nextRole == role;
        if (!isForNextRole) {
            if (isAlreadyActive && !isOnlyFailure(resource, operation, node))
                cancelForRole(resource, operation, node, nextRole);
            return;
        }
        if (hasConfirmedFailure(resource, node)) return;
        Action monitor = obtain(resource, operation, node, isAlreadyActive);
        var condition = assignment.of(node);
        if (!start.isRunnable() || !condition.isClean()) monitor.setRunnable(false);
        // `op_target_rc` is the exit code that the controller expects.
        if (nextRole == Role.PROMOTED)
            monitor.setMeta("op_target_rc", Integer.toString(ExitCode.PROMOTED));
        if (!assignment.isManaged(resource)) return;
        draft.order(side(resource, Task.START), monitor, OrderFlag.PULLS_THEN, OrderFlag.GATE);
        draft.order(side(resource, Task.RELOAD), monitor, OrderFlag.PULLS_THEN, OrderFlag.GATE);
        if (nextRole == Role.PROMOTED)
            draft.order(side(resource, Task.PROMOTE), monitor, OrderFlag.PLAIN, OrderFlag.GATE);
        else if (assignment.currentRole(resource) == Role.PROMOTED)
            draft.order(side(resource, Task.DEMOTE), monitor, OrderFlag.PLAIN, OrderFlag.GATE);
    }

    /// Returns the operation's action on the node, if the draft has one. An earlier stage has added an optional action for
    /// each operation that is active, and has marked it as *rescheduled* if it must be started again nevertheless.
    private Optional<Action> existingAction(
            Primitive resource, OperationDefinition operation, Node node) {
        var known = draft.actionsOn(resource, operation.task(), operation.interval(), node);
        return known.isEmpty() ? Optional.empty() : Optional.of(known.getFirst());
    }

    /// Whether the resource is unmanaged, and the last failure is all that its history has of this operation. A
    /// cancellation does not delete that entry, so every plan would cancel the operation again. Always false under the
    /// policy `pacemaker`.
    private boolean isOnlyFailure(Primitive resource, OperationDefinition operation, Node node) {
        return situation.follows(Behavior.RETRY_FAILED_MONITOR)
                && !assignment.isManaged(resource)
                && situation.histories(resource).stream()
                        .filter(it -> it.node() == node)
                        .flatMap(it -> it.entries().stream())
                        .filter(it -> it.interval().equals(operation.interval()))
                        .allMatch(HistoryEntry::isLastFailure);
    }

    /// Whether the resource is unmanaged, and its repeated monitors have failed. They all run on, although the history has
    /// only the last failure. A new start of one would be taken for a new alarm.
    private boolean hasConfirmedFailure(Primitive resource, Node node) {
        return situation.follows(Behavior.RETRY_FAILED_MONITOR)
                && !assignment.isManaged(resource)
                && situation.histories(resource).stream()
                        .filter(it -> it.node() == node)
                        .flatMap(it ->
                                it.entries().reversed().stream()
                                        .filter(entry -> entry.isRecurring() || !entry.isProbe())
                                        .limit(1))
                        .anyMatch(it ->
                                it.isLastFailure()
                                        && it.note()
                                                instanceof
                                                AnnotatedStepNumber.Note.MonitorRetry retry
                                        && retry.question() > 0);
    }

    /// Cancels the operation before the role changes, because it would report the new role as a failure.
    private void cancelForRole(
            Primitive resource, OperationDefinition operation, Node node, Role nextRole) {
        Action cancel = draft.cancel(resource, operation.task(), operation.interval(), node);
        Role role = assignment.currentRole(resource);
        boolean unpromoted = role == Role.STARTED || role == Role.UNPROMOTED;
        if (unpromoted && nextRole == Role.PROMOTED)
            draft.order(cancel, side(resource, Task.PROMOTE), OrderFlag.GATE);
        if (unpromoted && nextRole == Role.STOPPED)
            draft.order(cancel, side(resource, Task.STOP), OrderFlag.GATE);
        if (role == Role.PROMOTED) draft.order(cancel, side(resource, Task.DEMOTE), OrderFlag.GATE);
    }

    /// Plans an operation with `role=Stopped`, which checks that the resource stays stopped. It runs on all nodes but the
    /// assigned one. As in Pacemaker, anonymous clone instances have none.
    private void planWhileStopped(Primitive resource, OperationDefinition operation) {
        if (!resource.isUnique()) return;
        Interval interval = operation.interval();
        Optional<Node> assigned = assignment.node(resource);
        Role nextRole = assignment.effectiveNextRole(resource);
        for (Node node : situation.nodes()) {
            var existing = existingAction(resource, operation, node);
            if (assigned.filter(node::equals).isPresent()) {
                if (existing.isEmpty()) continue;
                Action cancel = draft.cancel(resource, operation.task(), interval, node);
                if (nextRole == Role.STARTED || nextRole == Role.UNPROMOTED) {
                    draft.order(cancel, side(resource, Task.START), OrderFlag.GATE);
                }
                continue;
            }
            monitorAbsence(resource, operation, node, existing.isPresent());
        }
    }

    /// Returns the operation's action, and creates it if necessary. It is required unless the operation is already active.
    private Action obtain(
            Primitive resource, OperationDefinition operation, Node node, boolean isAlreadyActive) {
        var need = isAlreadyActive ? Necessity.OPTIONAL : Necessity.REQUIRED;
        return draft.obtain(
                resource, operation.task(), operation.interval(), Optional.of(node), need);
    }

    /// Plans a monitor that expects the resource to be stopped on the node. It follows the probe and the stop there.
    private void monitorAbsence(
            Primitive resource, OperationDefinition operation, Node node, boolean isAlreadyActive) {
        Action monitor = obtain(resource, operation, node, isAlreadyActive);
        monitor.setMeta("op_target_rc", Integer.toString(ExitCode.NOT_RUNNING));
        boolean managed = assignment.isManaged(resource);
        if (managed) {
            for (Action probe : draft.actionsOn(resource, Task.MONITOR, node)) {
                draft.order(probe, monitor, OrderFlag.GATE);
            }
        }
        for (Action stop : draft.actionsOn(resource, Task.STOP, node)) {
            if (stop.isRequired() && monitor.isRequired() && !managed) monitor.makeOptional();
            if (!stop.isRunnable()) monitor.setRunnable(false);
            if (managed) draft.order(stop, monitor, OrderFlag.PULLS_THEN, OrderFlag.GATE);
        }
        var condition = assignment.of(node);
        if (!condition.isClean()) monitor.setRunnable(false);
    }
}
