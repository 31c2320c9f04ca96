package io.systole.scheduler.placement.colocation;

/// Limits how many colocations are followed for one plan when preferences are propagated.
///
/// Among resources that are all colocated with each other there are exponentially many paths. Pacemaker follows all of
/// them, for hours if need be; Systole stops and warns.
final class StepBudget {
    /// The steps that all walks of a plan share; using them up takes some seconds. A walk is one [PreferencePropagation], and a
    /// step follows one colocation.
    private static final int SHARED = 1_000_000;

    /// The steps that each walk gets, even if the shared ones are used up.
    private static final int PER_WALK = 2_000;

    private int shared = SHARED;
    private int own;
    private boolean exceeded;

    void beginWalk() {
        own = PER_WALK;
    }

    /// @return false if no step is left
    boolean takeStep() {
        if (own > 0) {
            own--;
        } else if (shared > 0) {
            shared--;
        } else {
            exceeded = true;
            return false;
        }
        return true;
    }

    boolean isExceeded() {
        return exceeded;
    }
}
