package io.systole.scheduler.facts.drift;

import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import java.util.Optional;

/// A difference between a running resource and its configuration, expressed as the action that resolves it.
public sealed interface Difference {
    Primitive resource();

    /// Whether the resource must be stopped or restarted.
    default boolean interrupts() {
        return switch (this) {
            case AgentChanged _, Replaced _, StopNeeded _ -> true;
            // For any other task, only a recurring operation is run again.
            case RestartNeeded it -> it.task().equals(Task.START);
            case CleanUp _,
                    ReloadNeeded _,
                    CheckNeeded _,
                    Inconclusive _,
                    Reschedule _,
                    Cancel _,
                    FailedConfirmation _,
                    ClearFailures _,
                    Unfence _ ->
                    false;
        };
    }

    /// A different agent is configured: the resource must stop there and can't migrate.
    record AgentChanged(Primitive resource, Node node) implements Difference {}

    /// The node's history of the resource must be deleted.
    record CleanUp(Primitive resource, Node node) implements Difference {}

    /// The resource must be restarted, wherever it will run. For a recurring operation, that operation must be run
    /// again.
    ///
    /// @param task what must be run again (`start` for any one-time task)
    record RestartNeeded(Primitive resource, TaskName task, Interval interval)
            implements Difference {}

    /// The parameters have changed, and the resource has `on-change=keep`. A *change monitor* is due: a one-time monitor
    /// with the new parameters. If it finds the resource running, there is no restart. [KeptChanges] describes all steps.
    ///
    /// @param question the number of the attempt, from 1
    record CheckNeeded(Primitive resource, Node node, int question) implements Difference {}

    /// The new parameters seem to name another guest or service than the running one: the resource must stop there and can't
    /// migrate.
    record Replaced(Primitive resource, Node node) implements Difference {}

    /// The change monitor has not found the resource, but the agent may have failed before it looked for the resource. The
    /// resource is not restarted, and can't migrate.
    record Inconclusive(Primitive resource, Node node, InconclusiveChange doubt)
            implements Difference {}

    /// Cancels the recurring monitor that was started to settle an [InconclusiveChange], and is no longer needed. It
    /// differs from a plain [Cancel] in that the history has only a failure of this monitor, and no regular entry.
    record FailedConfirmation(Cancel cancel) implements Difference {
        @Override
        public Primitive resource() {
            return cancel.resource();
        }
    }

    /// The agent can load its new parameters without a restart.
    record ReloadNeeded(Primitive resource, Node node) implements Difference {}

    /// A reload would be sufficient, but the start is still in progress, so the resource must stop there.
    record StopNeeded(Primitive resource, Node node) implements Difference {}

    /// A recurring operation must be run with new parameters.
    record Reschedule(Primitive resource, Node node, TaskName task, Interval interval)
            implements Difference {}

    /// A recurring operation must be cancelled there.
    ///
    /// @param callId the number by which the node knows the operation
    record Cancel(
            Primitive resource,
            Node node,
            TaskName task,
            Interval interval,
            String callId,
            String reason)
            implements Difference {}

    /// The resource's fail count on the node must be cleared.
    ///
    /// @param afterFencingOf the remote node whose fencing, if it happens, comes first
    record ClearFailures(
            Primitive resource, Node node, String reason, Optional<Node> afterFencingOf)
            implements Difference {
        ClearFailures(Primitive resource, Node node, String reason) {
            this(resource, node, reason, /* afterFencingOf= */ Optional.empty());
        }
    }

    /// A fence device has changed, so nodes must be unfenced again.
    record Unfence(Primitive resource, Node node, String reason) implements Difference {}
}
