package io.systole.scheduler;

import io.systole.cib.Cib;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.order.graph.ControllerGraph;
import io.systole.scheduler.order.graph.FormerHostProbes;
import io.systole.scheduler.order.verification.PlanViolation;
import io.systole.scheduler.order.verification.VerifiedGraph;
import io.systole.transition.TransitionGraph;
import java.time.Instant;
import java.util.List;

/// Schedules for a live cluster: under `continuity` it verifies the plan, and it returns the graph in the form that Pacemaker's
/// controller executes. The scheduler daemon calls it for each request.
public final class LiveScheduler {
    private LiveScheduler() {}

    /// @param schedule  the plan with its reasons
    /// @param graph     its graph in the form that the controller needs
    /// @param prevented violations that plan verification has prevented by leaving steps out of the graph
    /// @param accepted  violations that remain in the graph, because a recovery needs those steps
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
        VerifiedGraph verified =
                policy.has(Behavior.CHECK_PLAN)
                        ? schedule.verifiedGraph()
                        : new VerifiedGraph(
                                schedule.dueGraph(),
                                /* prevented= */ List.of(),
                                /* accepted= */ List.of());
        TransitionGraph graph =
                policy.has(Behavior.CHECK_PLAN) || schedule.isAnyDeferred()
                        ? ControllerGraph.withFencingFirst(
                                schedule.graph().hasWork() ? verified.graph() : cleanUp(schedule),
                                now)
                        : verified.graph();
        if (policy.has(Behavior.RESPECT_STRAY_GUESTS))
            graph = new FormerHostProbes(schedule.situation()).addedTo(graph);
        return new Decision(
                schedule,
                ControllerGraph.of(graph, transition, featureSet),
                verified.prevented(),
                verified.accepted());
    }

    /// Returns the graph for a cluster that has nothing else to do: it deletes the histories of finished migrations, if
    /// there are any.
    private static TransitionGraph cleanUp(Schedule schedule) {
        var cleanUp = Scheduler.cleanUp(schedule.situation(), schedule.assignment());
        return cleanUp.isEmpty() ? schedule.graph() : cleanUp;
    }
}
