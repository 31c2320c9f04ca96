package io.systole.transition;

import io.systole.model.LenientParser;
import io.systole.model.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// A plan in the form that Pacemaker's controller executes: the steps that lead from the current to the intended state of the
/// cluster, and the steps that each of them waits for.
///
/// @param header   limits and timeouts of the whole transition, as attributes in their written order
/// @param synapses the steps in their written order, numbered from 0
/// @param hopeless steps that can't happen although other steps wait for them; any such step makes the transition get stuck
public record TransitionGraph(
        SequencedMap<String, String> header, List<Synapse> synapses, List<Step> hopeless) {
    public TransitionGraph {
        synapses = List.copyOf(synapses);
        hopeless = List.copyOf(hopeless);
    }

    public TransitionGraph(SequencedMap<String, String> header, List<Synapse> synapses) {
        this(header, synapses, List.of());
    }

    /// One step, with the ids of the steps that must be confirmed before it may begin (ascending).
    public record Synapse(int id, int priority, Step step, List<Integer> inputs) {
        public Synapse {
            inputs = List.copyOf(inputs);
        }
    }

    public boolean isEmpty() {
        return synapses.isEmpty();
    }

    /// Whether there is anything to do: pseudo-steps alone change nothing.
    ///
    /// Notifications alone are no work: they announce a change that can't happen, and would be planned again and again.
    public boolean hasWork() {
        for (Synapse synapse : synapses)
            if (synapse.step().kind() != Step.Kind.PSEUDO
                    && !synapse.step().operation().equals(Task.NOTIFY)) return true;
        return false;
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(header.get(name));
    }

    /// Returns the graph with which the controller asks for a new plan at this time, unless it is to ask earlier.
    public TransitionGraph recheckedBy(Instant latest) {
        long second = latest.getEpochSecond();
        var changed = new LinkedHashMap<>(header);
        changed.put(
                "recheck-by",
                Long.toString(
                        Math.min(
                                second,
                                LenientParser.integer(header("recheck-by").orElse(""))
                                        .orElse(second))));
        return new TransitionGraph(changed, synapses, hopeless);
    }

    /// Returns the steps by id, including the hopeless ones.
    public Map<Integer, Step> stepsById() {
        var steps = new java.util.LinkedHashMap<Integer, Step>();
        for (Synapse synapse : synapses) steps.put(synapse.step().id(), synapse.step());
        for (Step step : hopeless) steps.put(step.id(), step);
        return steps;
    }

    public List<Step> steps() {
        var steps = new ArrayList<Step>(synapses.size());
        for (Synapse synapse : synapses) steps.add(synapse.step());
        return steps;
    }
}
