package io.systole.random.forecast;

/// What becomes of a VM that runs.
enum Fate {
    STAYS,
    MIGRATES,
    /// It is interrupted, and runs again in the end.
    RESTARTS,
    ENDS_DOWN;

    boolean isSafe() {
        return this == STAYS || this == MIGRATES;
    }
}
