package io.systole.simulated;

import io.systole.cib.Cib;
import io.systole.model.Policy;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Scheduler;
import io.systole.transition.TransitionGraph;
import java.time.Instant;

/// The scheduler as [SimulatedController] calls it. Tests can substitute their own.
@FunctionalInterface
public interface SchedulerCall {
    /// The `crm_feature_set` of the simulated Pacemaker.
    String FEATURE_SET = "3.19.0";

    /// Returns the transition graph for this CIB at this time.
    ///
    /// @param transition the number of the transition
    TransitionGraph decide(Cib cib, Instant now, int transition);

    /// Returns a scheduler that decides as in a live cluster, with the policy that the CIB names.
    ///
    /// @param fallback the policy if the CIB names none
    static SchedulerCall live(Policy fallback) {
        return (cib, now, transition) ->
                LiveScheduler.decide(
                                cib,
                                now,
                                Scheduler.policyOf(cib, now).orElse(fallback),
                                transition,
                                FEATURE_SET)
                        .graph();
    }
}
