package io.systole.scheduler.plan;

import java.util.Optional;

/// Decides whether an action can be executed, given its node, its resource and the quorum.
@FunctionalInterface
public interface Readiness {
    Verdict of(Action action);

    /// The answer, and what becomes of the action's reason.
    sealed interface Verdict {
        /// Can be executed.
        ///
        /// @param forgetReason whether an earlier reason is removed
        record Ready(boolean forgetReason) implements Verdict {}

        /// Can't be executed.
        ///
        /// @param reason replaces an earlier one, unless it is empty
        record Blocked(Optional<ActionReason> reason) implements Verdict {}

        /// The action stays as it was.
        record Unchanged() implements Verdict {}
    }
}
