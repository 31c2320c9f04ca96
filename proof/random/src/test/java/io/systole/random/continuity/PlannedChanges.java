package io.systole.random.continuity;

import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionGraph.Synapse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a plan does to which resource and where, and which steps come before others in every possible order.
final class PlannedChanges {
    private final TransitionGraph graph;
    private final Map<Integer, Integer> positions = new HashMap<>();
    private final Map<String, List<Step>> byResource = new HashMap<>();
    private final BitSet[] before;
    private final BitSet visited = new BitSet();

    PlannedChanges(TransitionGraph graph) {
        this.graph = graph;
        var synapses = graph.synapses();
        before = new BitSet[synapses.size()];
        for (int at = 0; at < synapses.size(); at++) {
            Step step = synapses.get(at).step();
            positions.put(step.id(), at);
            if (step.kind() == Step.Kind.RESOURCE && step.intervalMillis() == 0)
                byResource.computeIfAbsent(name(step), _ -> new ArrayList<>()).add(step);
        }
    }

    /// The scheduler's own id of the step's resource; histories may use another one for an instance.
    private static String name(Step step) {
        String operation = "_" + step.operation() + "_" + step.intervalMillis();
        return step.internalKey()
                .filter(key -> key.endsWith(operation))
                .map(key -> key.substring(0, key.length() - operation.length()))
                .or(() -> step.resource().map(it -> it.longId().orElse(it.id())))
                .orElse("");
    }

    /// The steps with this operation on the resource, on any node.
    List<Step> all(Primitive resource, Task operation) {
        return byResource.getOrDefault(resource.id(), List.of()).stream()
                .filter(step -> step.operation().equals(operation))
                .toList();
    }

    Optional<Step> find(Primitive resource, Task operation, Node node) {
        return all(resource, operation).stream().filter(step -> isOn(step, node)).findFirst();
    }

    boolean includes(Primitive resource, Task operation, Node node) {
        return find(resource, operation, node).isPresent();
    }

    /// The step that fences the node; unfencing does not count.
    Optional<Step> fencing(Node node) {
        return graph.steps().stream()
                .filter(Step::isFencing)
                .filter(step -> isOn(step, node))
                .filter(step -> !step.meta("stonith_action").orElse("").equals("on"))
                .findFirst();
    }

    Optional<Step> unfencing(Node node) {
        return graph.steps().stream()
                .filter(Step::isFencing)
                .filter(step -> isOn(step, node))
                .filter(step -> step.meta("stonith_action").orElse("").equals("on"))
                .findFirst();
    }

    static boolean isOn(Step step, Node node) {
        return step.target()
                .filter(target -> target.name().equals(node.name().value()))
                .isPresent();
    }

    /// Whether one step is done before the other begins, in every possible order.
    boolean isBefore(Step earlier, Step later) {
        var at = positions.get(earlier.id());
        var then = positions.get(later.id());
        return at != null && then != null && ancestors(then).get(at);
    }

    private BitSet ancestors(int at) {
        if (visited.get(at)) return before[at];
        visited.set(at); // ends a cycle, which is reported elsewhere
        before[at] = new BitSet();
        for (int input : graph.synapses().get(at).inputs()) {
            var from = positions.get(input);
            if (from == null) continue;
            var further = ancestors(from);
            before[at].set(from);
            before[at].or(further);
        }
        return before[at];
    }

    List<Synapse> synapses() {
        return graph.synapses();
    }
}
