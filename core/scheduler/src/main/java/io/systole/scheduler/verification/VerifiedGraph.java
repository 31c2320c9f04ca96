package io.systole.scheduler.verification;

import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.situation.Situation;
import io.systole.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.List;

/// A graph that has been through the [PlanVerifier]. Each breach is a mistake of the planner.
///
/// @param graph     without the offending steps
/// @param prevented breaches for which steps were left out
/// @param accepted  breaches that remain, because the recovery of a failed resource needs their steps
public record VerifiedGraph(
        TransitionGraph graph, List<PlanViolation> prevented, List<PlanViolation> accepted) {
    public VerifiedGraph {
        prevented = List.copyOf(prevented);
        accepted = List.copyOf(accepted);
    }

    /// Checks again after each removal: a resource that no longer leaves keeps what it needs.
    public static VerifiedGraph of(
            Situation situation, Constraints constraints, TransitionGraph planned) {
        var prevented = new ArrayList<PlanViolation>();
        TransitionGraph graph = planned;
        while (true) {
            var breaches = PlanVerifier.breaches(situation, constraints, graph);
            if (breaches.isEmpty()) return new VerifiedGraph(graph, prevented, breaches);
            var removal = new StepRemoval(situation, graph);
            var avoidable = breaches.stream().filter(it -> removal.isVoluntary(it.step())).toList();
            if (avoidable.isEmpty()) return new VerifiedGraph(graph, prevented, breaches);
            prevented.addAll(avoidable);
            graph = removal.without(avoidable.stream().map(PlanViolation::step).toList());
        }
    }
}
