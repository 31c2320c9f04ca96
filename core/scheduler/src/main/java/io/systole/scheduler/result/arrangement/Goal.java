package io.systole.scheduler.result.arrangement;

import io.systole.scheduler.facts.inventory.Resource;
import java.util.Comparator;

/// One thing that is wanted of a [Claim]. Goals are granted in the order of their [Weight], which follows `PlanCost`.
///
/// @param isMetAlready whether the plan without a search meets it
record Goal(Claim claim, Kind kind, Weight weight, boolean isMetAlready) {
    enum Kind {
        /// It runs, perhaps after a restart.
        RUNS,
        /// It is not interrupted.
        KEEPS_RUNNING,
        /// If it runs, then not on its present host.
        LEAVES,
        /// If it runs, then within the measured memory of its host. Nothing migrates for that.
        FITS
    }

    /// What is lost if a goal is not met, the worst first. A VM is spared a restart before another is spared a stop, because only a
    /// higher priority is consent to that restart.
    enum Loss {
        VM_RESTARTS,
        LEAVING_VM_RESTARTS,
        VM_STOPS,
        SERVICE_STOPS,
        /// It can't stay where it is, which is no reason to stop another.
        LEAVING_SERVICE_STOPS,
        VM_STAYS_DOWN,
        SERVICE_STAYS_DOWN,
        INSTANCE_STOPS,
        SERVICE_RESTARTS,
        OVERFILLS_NEEDLESSLY,
        STOPS_FOR_DRAIN,
        STAYS,
        RESTARTS_TO_LEAVE,
        OVERFILLS,
        /// A service without a priority is down because others exclude it. Those are not restarted for it.
        SERVICE_IS_EXCLUDED
    }

    record Weight(int priority, Loss loss) {
        static final Comparator<Weight> GREATEST_FIRST =
                Comparator.comparingInt(Weight::priority).reversed().thenComparing(Weight::loss);

        /// The mildest losses count less than all others, whatever the priority.
        static Weight of(Resource resource, Loss loss) {
            return new Weight(
                    loss.compareTo(Loss.INSTANCE_STOPS) > 0
                            ? Integer.MIN_VALUE
                            : resource.top().priority(),
                    loss);
        }
    }
}
