package io.systole.control.past.comparison;

import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.NodeChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The differences between two plans for the same CIB, as shown before a handover of the scheduler. The order of steps is
/// ignored. Actions are compared by *subject*: the resource that they concern or, for a fencing, the host.
///
/// @param differences sorted by subject
public record PlanComparison(List<PlanDifference> differences) {
    public PlanComparison {
        differences = List.copyOf(differences);
    }

    public static PlanComparison of(Plan before, Plan after) {
        var first = bySubject(before);
        var second = bySubject(after);
        var subjects = new TreeSet<>(first.keySet());
        subjects.addAll(second.keySet());
        subjects.removeIf(
                subject -> first.getOrDefault(subject, List.of()).equals(second.get(subject)));
        if (subjects.isEmpty()) return new PlanComparison(List.of());
        // Only a plan that Systole has made has an explanation.
        var explanation = after.explanation().or(before::explanation);
        var differences = new ArrayList<PlanDifference>();
        for (String subject : subjects)
            differences.add(
                    new PlanDifference(
                            subject,
                            first.getOrDefault(subject, List.of()),
                            second.getOrDefault(subject, List.of()),
                            explanation.map(it -> it.why(subject)).orElse(List.of()),
                            explanation.map(it -> fencingReasons(it, subject)).orElse(List.of())));
        return new PlanComparison(List.copyOf(differences));
    }

    /// Returns whether the second plan stops, demotes, moves or fences a subject that the plans treat differently.
    public boolean disturbs() {
        return differences.stream().anyMatch(PlanDifference::disturbs);
    }

    private static Map<String, List<ComparedAction>> bySubject(Plan plan) {
        return plan.actions().stream()
                .collect(
                        Collectors.groupingBy(
                                ComparedAction::subject, TreeMap::new, Collectors.toList()));
    }

    private static List<String> fencingReasons(Explanation explanation, String host) {
        var reasons = new ArrayList<String>();
        for (NodeChange change : explanation.summary().nodes())
            if (change instanceof NodeChange.Fence fence && fence.node().value().equals(host))
                reasons.add(fence.reason());
        return reasons;
    }
}
