package io.systole.pacemaker.handover;

import io.systole.model.Policy;

/// Who plans, before or after a change.
sealed interface PlanSource {
    record Stock() implements PlanSource {}

    record Systole(Policy policy) implements PlanSource {}

    /// A daemon that can't be asked, such as the version before an upgrade. It is taken to have done all it wanted.
    record Running() implements PlanSource {}

    /// One that has no plan for this cluster.
    record Failed(PlanSource planner) implements PlanSource {}

    default String name() {
        return switch (this) {
            case Stock _ -> "Pacemaker's own scheduler";
            case Systole(var policy) -> "Systole (policy %s)".formatted(policy);
            case Running _ -> "the running scheduler";
            case Failed(var planner) ->
                    "a cluster at rest (the plan of %s is not known)".formatted(planner.name());
        };
    }
}
