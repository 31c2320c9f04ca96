package io.systole.pacemaker.handover;

import io.systole.control.past.comparison.ComparisonText;
import io.systole.control.past.comparison.PlanComparison;
import io.systole.control.past.comparison.PlanDifference;
import java.util.List;

/// What would happen to the cluster if another scheduler or policy decided.
sealed interface HandoverForecast {
    record Compared(PlanSource before, PlanSource after, PlanComparison comparison)
            implements HandoverForecast {}

    /// The new scheduler can't plan for this cluster.
    record NoPlan(PlanSource after, String problem) implements HandoverForecast {}

    /// Returns whether the change would disturb a resource or a host, or has an unknown effect.
    default boolean needsConsent() {
        return switch (this) {
            case Compared it -> it.comparison().disturbs();
            case NoPlan _ -> true;
        };
    }

    /// Returns whether the plans before and after the change are known to be equal.
    default boolean isSame() {
        return this instanceof Compared it && it.comparison().differences().isEmpty();
    }

    default List<PlanDifference> differences() {
        return switch (this) {
            case Compared it -> it.comparison().differences();
            case NoPlan _ -> List.of();
        };
    }

    default String text() {
        return switch (this) {
            case Compared(var before, var after, var comparison) ->
                    ComparisonText.render(comparison, before.name(), after.name());
            case NoPlan(var after, var problem) ->
                    "What would happen is not known, because %s can't plan for this cluster: %s"
                            .formatted(after.name(), problem);
        };
    }
}
