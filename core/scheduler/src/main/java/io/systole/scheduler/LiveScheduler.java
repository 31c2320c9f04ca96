package io.systole.scheduler;

import io.systole.cib.Cib;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.graph.ControllerGraph;
import io.systole.scheduler.verification.PlanViolation;
import io.systole.scheduler.verification.VerifiedGraph;
import io.systole.transition.TransitionGraph;
import java.time.Instant;
import java.util.List;

/// Schedules for a live cluster, whose transitions Pacemaker's own controller runs.
public final class LiveScheduler {
    private LiveScheduler() {}

    /// @param schedule  what is to be done, and why
    /// @param graph     its graph in the form that the controller needs
    /// @param prevented harm for which the plan check has left steps out of the graph
    /// @param accepted  harm that remains in it, because a recovery needs those steps
    public record Decision(
            Schedule schedule,
            TransitionGraph graph,
            List<PlanViolation> prevented,
            List<PlanViolation> accepted) {}

    /// @param transition the number of the transition, a new one for each decision
    /// @param featureSet the version of the controller
    public static Decision decide(
            Cib cib, Instant now, Policy policy, int transition, String featureSet) {
        Schedule schedule = Scheduler.scheduleLive(cib, now, policy);
        VerifiedGraph checked =
                policy.has(Behavior.CHECK_PLAN)
                        ? schedule.checkedGraph()
                        : new VerifiedGraph(schedule.graph(), List.of(), List.of());
        TransitionGraph graph =
                policy.has(Behavior.CHECK_PLAN)
                        ? ControllerGraph.withFencingFirst(
                                schedule.graph().hasWork() ? checked.graph() : cleanUp(schedule),
                                now)
                        : checked.graph();
        return new Decision(
                schedule,
                ControllerGraph.of(graph, transition, featureSet),
                checked.prevented(),
                checked.accepted());
    }

    private static TransitionGraph cleanUp(Schedule schedule) {
        var cleanUp = Scheduler.cleanUp(schedule.situation(), schedule.assignment());
        return cleanUp.isEmpty() ? schedule.graph() : cleanUp;
    }
}
