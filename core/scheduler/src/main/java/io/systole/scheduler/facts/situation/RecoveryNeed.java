package io.systole.scheduler.facts.situation;

import io.systole.model.Interval;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.Optional;

/// An action that the status calls for, such as fencing or a stop for recovery. A need can also state that an action is
/// unnecessary, or is already active.
///
/// Needs are listed in the order in which the status is read. Their actions are created before all others.
public sealed interface RecoveryNeed {
    Node node();

    /// The node is to be fenced. The action stays optional until the fencing is planned.
    ///
    /// @param considerPriorityDelay whether `priority-fencing-delay` may apply to this fencing
    record FencingWanted(Node node, FencingReason reason, boolean considerPriorityDelay)
            implements RecoveryNeed {}

    /// Recovery needs a stop on the node.
    record StopWanted(Primitive resource, Node node) implements RecoveryNeed {}

    /// Recovery needs a demotion on the node.
    record DemoteWanted(Primitive resource, Node node) implements RecoveryNeed {}

    /// The resource doesn't run there after all, so the stops requested so far aren't needed.
    record StopsNotNeeded(Primitive resource, Node node) implements RecoveryNeed {}

    /// A recurring operation is already active there.
    record RecurringActive(Primitive resource, Node node, TaskName task, Interval interval)
            implements RecoveryNeed {}

    /// The resource's fail count on the node must be cleared.
    ///
    /// @param afterFencingOf the remote node whose fencing, if it happens, comes first
    record FailuresExpired(
            Primitive resource, Node node, String reason, Optional<Node> afterFencingOf)
            implements RecoveryNeed {}

    /// The resource's history on the node must be deleted (obsolete shutdown lock).
    record HistoryObsolete(Primitive resource, Node node) implements RecoveryNeed {}

    /// The probe has timed out while the storage was away. The history is deleted, so that it is repeated.
    record ProbeUnanswered(Primitive resource, Node node) implements RecoveryNeed {}
}
