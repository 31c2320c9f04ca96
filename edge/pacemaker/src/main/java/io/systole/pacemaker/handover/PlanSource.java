package io.systole.pacemaker.handover;

import io.systole.model.Policy;

/// The scheduler and policy that make one of the two plans in a [HandoverForecast].
sealed interface PlanSource {
    record Stock() implements PlanSource {}

    record Systole(Policy policy) implements PlanSource {}

    /// A daemon that can't be queried, such as the version before an upgrade. Its plan is assumed to be empty.
    record Running() implements PlanSource {}

    /// A scheduler that can't plan for this cluster.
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
