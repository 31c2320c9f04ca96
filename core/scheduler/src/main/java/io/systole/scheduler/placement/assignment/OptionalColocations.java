package io.systole.scheduler.placement.assignment;

import io.systole.model.Behavior;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.NodeScores;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Decides in which order the optional colocations of a resource are applied. A negative one is ignored if it would leave no node,
/// so the last is the one that is broken. Under `continuity` no resource moves only to break another of the same weight.
record OptionalColocations(AssignmentContext context, Primitive dependent) {
    List<Colocation> inOrder(List<Colocation> all) {
        if (all.isEmpty()) return all;
        var optional = all.stream().filter(it -> !it.score().isMandatory()).toList();
        var negative = optional.stream().filter(it -> it.score().isNegative()).toList();
        Node home = context.situation.currentNode(dependent).orElse(null);
        if (negative.size() < 2
                || home == null
                || !context.inventory.policy().has(Behavior.BALANCE_CALMLY)) return optional;
        for (Colocation it : optional)
            if (context.builder.isUnassigned(it.primary()))
                context.assign(it.primary(), /* wanted= */ Optional.empty(), AssignmentMode.FINAL);
        NodeScores scores = context.builder.scores(dependent);
        boolean isAnyBetter =
                scores.nodes().stream()
                        .anyMatch(it ->
                                context.builder.isOpen(it, scores)
                                        && points(negative, it) > points(negative, home));
        return isAnyBetter
                ? optional
                : optional.stream()
                        .sorted(
                                Comparator.comparing(
                                        it -> it.score().isNegative() && isOn(home, it)))
                        .toList();
    }

    private long points(List<Colocation> negative, Node node) {
        return negative.stream()
                .filter(it -> isOn(node, it))
                .mapToLong(it -> it.score().points())
                .sum();
    }

    private boolean isOn(Node node, Colocation colocation) {
        return colocation.primary().primitives().stream()
                .anyMatch(it -> context.builder.node(it).equals(Optional.of(node)));
    }
}
