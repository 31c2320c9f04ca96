package io.systole.scheduler.order.verification;

import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.List;

/// A transition graph after plan verification, with the violations that [PlanVerifier] has found. Each violation is a mistake of
/// the planner.
///
/// @param graph     the graph without the offending steps
/// @param prevented violations for which steps were left out
/// @param accepted  violations that remain, because the recovery of a failed resource needs their steps
public record VerifiedGraph(
        TransitionGraph graph, List<PlanViolation> prevented, List<PlanViolation> accepted) {
    public VerifiedGraph {
        prevented = List.copyOf(prevented);
        accepted = List.copyOf(accepted);
    }

    /// Verifies the graph and removes the offending steps. The graph is verified again after each removal: a resource whose
    /// stop or migration was removed stays on its node, and still needs its dependencies there.
    public static VerifiedGraph of(
            Situation situation, Constraints constraints, TransitionGraph planned) {
        var prevented = new ArrayList<PlanViolation>();
        TransitionGraph graph = planned;
        while (true) {
            var violations = PlanVerifier.violations(situation, constraints, graph);
            if (violations.isEmpty()) return new VerifiedGraph(graph, prevented, violations);
            var removal = new StepRemoval(situation, graph);
            var avoidable =
                    violations.stream().filter(it -> removal.isRemovable(it.step())).toList();
            if (avoidable.isEmpty()) return new VerifiedGraph(graph, prevented, violations);
            prevented.addAll(avoidable);
            graph = removal.without(avoidable.stream().map(PlanViolation::step).toList());
        }
    }
}
