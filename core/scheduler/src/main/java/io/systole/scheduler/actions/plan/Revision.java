package io.systole.scheduler.actions.plan;

/// A change counter by which results computed from a [PlanDraft] are cached. It advances when an action is added, or changes
/// its node, its task, or whether it is required, runnable or migratable.
final class Revision {
    private int number;

    void advance() {
        number++;
    }

    int number() {
        return number;
    }
}
