package io.systole.simulated;

import io.systole.cib.Cib;
import io.systole.model.Policy;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Scheduler;
import io.systole.transition.TransitionGraph;
import java.time.Instant;

/// How the controller calls the scheduler; tests can replace it.
@FunctionalInterface
public interface SchedulerCall {
    String FEATURE_SET = "3.19.0";

    /// @param transition the number of the transition
    TransitionGraph decide(Cib cib, Instant now, int transition);

    /// Calls the scheduler as a live cluster does, with the policy that the document names.
    ///
    /// @param fallback the policy if the document names none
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
