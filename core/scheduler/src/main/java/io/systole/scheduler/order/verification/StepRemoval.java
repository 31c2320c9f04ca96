package io.systole.scheduler.order.verification;

import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionGraph.Synapse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Removes harmful steps from a transition graph, together with all steps that wait for them.
///
/// A fencing step is never removed; it only loses its removed inputs. The steps that recover a failed resource stay, too,
/// together with all steps that they wait for.
final class StepRemoval {
    private final Situation situation;
    private final TransitionGraph graph;

    /// Finds the resource of a step, and the *copies* of a resource: the nodes where it runs or will run.
    private final ResourceCopies copies;

    /// By the id of a step, the steps that wait for it.
    private final Map<Integer, List<Step>> waiters = new HashMap<>();

    private final Map<Resource, List<Step>> byTopResource = new HashMap<>();

    /// The ids of the fencings and recoveries, and of all steps that the recoveries wait for.
    private final BitSet indispensable;

    StepRemoval(Situation situation, TransitionGraph graph) {
        this.situation = situation;
        this.graph = graph;
        this.copies = new ResourceCopies(situation, graph);
        var steps = graph.stepsById();
        var inputs = new HashMap<Integer, List<Step>>();
        for (Synapse synapse : graph.synapses()) {
            Step step = synapse.step();
            // The inputs of a fencing are left out, so that they remain removable.
            if (!fences(step))
                inputs.put(
                        step.id(),
                        synapse.inputs().stream()
                                .filter(steps::containsKey)
                                .map(steps::get)
                                .toList());
            for (int input : synapse.inputs())
                waiters.computeIfAbsent(input, _ -> new ArrayList<>()).add(step);
            Primitive it = copies.resourceOf(step).orElse(null);
            if (it != null)
                byTopResource.computeIfAbsent(it.top(), _ -> new ArrayList<>()).add(step);
        }
        this.indispensable =
                reachable(
                        graph.steps().stream().filter(it -> fences(it) || recovers(it)).toList(),
                        step -> inputs.getOrDefault(step.id(), List.of()));
    }

    /// Whether the step may be removed: it is no fencing, and no recovery needs it.
    boolean isRemovable(Step step) {
        return !indispensable.get(step.id());
    }

    /// Returns the graph without these steps, and without all that [#removedWith] leads to.
    TransitionGraph without(List<Step> offending) {
        BitSet removed = reachable(offending, this::removedWith);
        var synapses = new ArrayList<Synapse>();
        for (Synapse synapse : graph.synapses()) {
            if (removed.get(synapse.step().id())) continue;
            var inputs = synapse.inputs().stream().filter(id -> !removed.get(id)).toList();
            synapses.add(new Synapse(synapses.size(), synapse.priority(), synapse.step(), inputs));
        }
        return new TransitionGraph(graph.header(), synapses, graph.hopeless());
    }

    /// Returns the removable steps that wait for this step, or only prepare it.
    private List<Step> removedWith(Step step) {
        var more = new ArrayList<>(waiters.getOrDefault(step.id(), List.of()));
        for (Step other :
                copies.resourceOf(step).map(it -> byTopResource.get(it.top())).orElse(List.of()))
            if (prepares(other, step)) more.add(other);
        return more.stream().filter(this::isRemovable).toList();
    }

    /// Whether `earlier` only prepares the step, and so is removed together with the step. Thus no resource is stopped for a
    /// start that will not come, and no monitor is cancelled and no instance notified for a change that will not happen.
    private static boolean prepares(Step earlier, Step step) {
        if (!changesRole(step)) return false;
        if (earlier.operation().equals(Task.NOTIFY)) return true;
        boolean isSame =
                earlier.resource()
                        .map(Step.ResourceName::id)
                        .equals(step.resource().map(Step.ResourceName::id));
        return isSame
                && switch (earlier.operation()) {
                    case Task.STOP -> step.operation().equals(Task.START);
                    case Task.DEMOTE -> step.operation().equals(Task.PROMOTE);
                    case Task.CANCEL -> earlier.target().equals(step.target());
                    default -> false;
                };
    }

    private static boolean changesRole(Step step) {
        return switch (step.operation()) {
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE -> true;
            default -> false;
        };
    }

    private static boolean fences(Step step) {
        return step.isFencing() && !step.isUnfencing();
    }

    /// Whether the step recovers a failed resource, or starts or promotes the replacement for a lost one.
    private boolean recovers(Step step) {
        if (!changesRole(step)) return false;
        var resource = copies.resourceOf(step);
        if (resource.isEmpty()) return false;
        boolean comesUp =
                step.operation().equals(Task.START) || step.operation().equals(Task.PROMOTE);
        return situation.of(resource.get()).failed() || (comesUp && replacesLoss(resource.get()));
    }

    /// Whether the resource is down after a failure, or one of its copies has failed or is on a node that must be fenced.
    /// The copies are looked up by the id that constraints use, so they include the other instances of a clone.
    private boolean replacesLoss(Primitive resource) {
        boolean wasStoppedAfterFailure =
                !situation.of(resource).isActive()
                        && situation.nodes().stream()
                                .anyMatch(node -> situation.ownFailCount(resource, node) > 0);
        return wasStoppedAfterFailure
                || copies.of(Requirements.idOf(resource)).stream()
                        .anyMatch(it ->
                                situation.of(it.resource).failed()
                                        || situation.of(it.node).unclean());
    }

    private static BitSet reachable(List<Step> from, Function<Step, List<Step>> next) {
        var seen = new BitSet();
        var open = new ArrayDeque<>(from);
        while (!open.isEmpty()) {
            Step step = open.poll();
            if (seen.get(step.id())) continue;
            seen.set(step.id());
            open.addAll(next.apply(step));
        }
        return seen;
    }
}
