package io.systole.scheduler.order.verification;

import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionGraph.Synapse;
import io.systole.transition.TransitionRun;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Determines for [PlanVerifier] whether a transition graph guarantees that one step has succeeded before another begins,
/// whichever steps fail.
final class StepOrder {
    private final Map<Integer, Synapse> synapses = new HashMap<>();

    /// The cached results of [#succeededBefore], by step id.
    private final Map<Integer, BitSet> succeeded = new HashMap<>();

    StepOrder(TransitionGraph graph) {
        for (Synapse synapse : graph.synapses()) synapses.put(synapse.step().id(), synapse);
    }

    /// Whether the earlier step exists, and has succeeded whenever the later one begins.
    boolean precedes(Optional<Step> earlier, Step later) {
        return earlier.isPresent()
                && succeeded
                        .computeIfAbsent(later.id(), this::succeededBefore)
                        .get(earlier.get().id());
    }

    /// Returns the steps that must have succeeded before this one. A failure aborts the transition. After that only steps of the
    /// highest priority begin, and these do so even if one of their inputs has failed.
    private BitSet succeededBefore(int step) {
        boolean needsAllSuccesses = isAbortable(synapses.get(step));
        var found = new BitSet();
        var seen = new BitSet();
        var open = new ArrayDeque<>(List.of(step));
        while (!open.isEmpty()) {
            Synapse synapse = synapses.get(open.poll());
            if (synapse == null) continue;
            for (int input : synapse.inputs()) {
                // If the step itself is abortable, it begins only if nothing has failed, so all its
                // predecessors count. Otherwise only the inputs of its abortable predecessors do.
                if (needsAllSuccesses || isAbortable(synapse)) found.set(input);
                if (!seen.get(input)) open.add(input);
                seen.set(input);
            }
        }
        return found;
    }

    /// Whether the synapse's step does not begin after an abort. A synapse is a step with its inputs, the steps that it
    /// waits for.
    private static boolean isAbortable(@Nullable Synapse synapse) {
        return synapse != null && synapse.priority() < TransitionRun.HIGHEST_PRIORITY;
    }
}
