package io.systole.scheduler.plan;

import java.util.Optional;

/// Decides whether an action can be executed, given its node, its resource and the quorum. [PlanDraft] consults it whenever an
/// operation is requested.
@FunctionalInterface
public interface Readiness {
    /// Returns whether the action can run, without changing it.
    Verdict of(Action action);

    /// The decision, with its effect on the action's reason.
    sealed interface Verdict {
        /// The action can be executed.
        ///
        /// @param forgetReason whether an earlier reason is removed
        record Ready(boolean forgetReason) implements Verdict {}

        /// The action can't be executed.
        ///
        /// @param reason replaces an earlier one, unless it is empty
        record Blocked(Optional<ActionReason> reason) implements Verdict {}

        /// The action stays as it was.
        record Unchanged() implements Verdict {}
    }
}
