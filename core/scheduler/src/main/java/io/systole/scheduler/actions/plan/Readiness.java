package io.systole.scheduler.actions.plan;

/// Decides whether an action can be executed, given its node, its resource and the quorum. [PlanDraft] consults it whenever an
/// operation is requested.
@FunctionalInterface
public interface Readiness {
    /// Makes the action runnable or not, and updates its reason.
    void update(Action action);
}
