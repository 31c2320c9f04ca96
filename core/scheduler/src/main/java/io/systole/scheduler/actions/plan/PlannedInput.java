package io.systole.scheduler.actions.plan;

/// An order between two actions of an [ActionPlan], seen from the later action.
///
/// @param action the earlier action
/// @param isTaken whether the later action waits for it
public record PlannedInput(PlannedAction action, OrderFlags flags, boolean isTaken) {
    /// An order without flags has no effect.
    public boolean isDisabled() {
        return flags.isEmpty();
    }
}
