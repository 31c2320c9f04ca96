package io.systole.scheduler.order.graph;

import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionGraph.Synapse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Adapts a transition graph for execution by Pacemaker's controller in a live cluster.
///
/// The graph gets the controller's feature set, and a transition number by which the controller distinguishes its results from
/// those of other transitions. Under `continuity` the step numbers also encode notes, which the next plan reads from the recorded
/// results.
public final class ControllerGraph {
    /// The delay for `recheck-by`. After a transition that went as planned, the controller by default calls the scheduler
    /// again only after 15 minutes. But a plan may leave work for the next one, such as a VM on a drained host.
    private static final Duration SOON = Duration.ofSeconds(2);

    private final String featureSet;

    /// Maps each step's plain number to the number that includes its notes.
    private final Map<Integer, Integer> numbersWithNotes = new LinkedHashMap<>();

    private ControllerGraph(String featureSet) {
        this.featureSet = featureSet;
    }

    /// Returns the graph with the notes in its step numbers, and with the controller's version and transition number.
    ///
    /// @param transition the number of the transition
    /// @param featureSet the version of the controller
    public static TransitionGraph of(TransitionGraph graph, int transition, String featureSet) {
        return new ControllerGraph(featureSet).translate(graph, transition);
    }

    /// Puts fencing first, and asks the controller to call the scheduler again soon after the transition.
    ///
    /// The controller starts steps in the order in which they are written, and fewer at a time when its host is busy. Fencing
    /// must not be queued behind other steps.
    public static TransitionGraph withFencingFirst(TransitionGraph graph, Instant now) {
        if (!graph.hasWork()) return graph;
        var header = graph.recheckedBy(now.plus(SOON)).header();
        // A synapse is a step with its inputs. The fencings are copied first, then the others, and
        // all are renumbered.
        var synapses = new ArrayList<Synapse>(graph.synapses().size());
        for (boolean fences : new boolean[] {true, false})
            for (Synapse synapse : graph.synapses())
                if (synapse.step().isFencing() == fences)
                    synapses.add(
                            new Synapse(
                                    synapses.size(),
                                    synapse.priority(),
                                    synapse.step(),
                                    synapse.inputs()));
        return new TransitionGraph(header, synapses, graph.hopeless());
    }

    private TransitionGraph translate(TransitionGraph graph, int transition) {
        var header = new LinkedHashMap<>(graph.header());
        header.put("transition_id", Integer.toString(transition));
        // The name of `fencing-timeout` until Pacemaker 3.0.1.
        header.put("stonith-timeout", header.getOrDefault("fencing-timeout", "60s"));
        for (Step step : graph.stepsById().values())
            numbersWithNotes.put(step.id(), step.idWithNotes());
        List<Synapse> synapses = graph.synapses().stream().map(this::translate).toList();
        // The hopeless steps can't happen, but others wait for them and refer to their numbers.
        return new TransitionGraph(
                header, synapses, graph.hopeless().stream().map(this::translate).toList());
    }

    private Synapse translate(Synapse synapse) {
        return new Synapse(
                synapse.id(),
                synapse.priority(),
                translate(synapse.step()),
                synapse.inputs().stream().map(this::numberOf).toList());
    }

    private Step translate(Step step) {
        var attributes = new TreeMap<>(step.attributes());
        attributes.replace("crm_feature_set", featureSet);
        return step.as(numberOf(step.id()), attributes);
    }

    private int numberOf(int id) {
        return numbersWithNotes.getOrDefault(id, id);
    }
}
