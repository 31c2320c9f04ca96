package io.systole.transition;

import io.systole.transition.TransitionGraph.Synapse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Tracks the progress of a transition graph: takes the results of steps, and returns the steps that may begin.
///
/// A step is *waiting* until all its inputs are confirmed. Then it is *ready*, is handed out once, and is *in
/// flight* until it is confirmed or has failed. The caller performs the steps. The total cost is linear in the
/// number of steps and inputs.
///
/// After a failure or {@link #abort()}, steps in flight may still finish, and only pseudo-steps and steps of
/// highest priority begin. All others are left to the next transition.
public final class TransitionRun {
    /// The priority of steps that begin even in an aborted run.
    public static final int HIGHEST_PRIORITY = 1_000_000;

    private enum State {
        WAITING,
        IN_FLIGHT,
        CONFIRMED,
        FAILED
    }

    private final List<Synapse> synapses;

    /// Maps the id of a step to its index in [#synapses]. The arrays and sets below use that index.
    private final Map<Integer, Integer> positions = new HashMap<>();

    private final State[] states;
    private final int[] missingInputs;

    /// For each step, the steps that wait for it.
    private final List<List<Integer>> waiters = new ArrayList<>();

    private final BitSet ready = new BitSet();

    /// The index after the step that was handed out last.
    private int cursor;

    private int waiting;
    private int inFlight;
    private boolean aborted;

    private TransitionRun(TransitionGraph graph) {
        synapses = graph.synapses();
        int size = synapses.size();
        states = new State[size];
        missingInputs = new int[size];
        for (int at = 0; at < size; at++) {
            positions.put(synapses.get(at).step().id(), at);
            states[at] = State.WAITING;
            waiters.add(new ArrayList<>(2));
        }
        for (int at = 0; at < size; at++) {
            for (int input : synapses.get(at).inputs()) {
                // An input outside of this transition is never confirmed, so the step never begins.
                missingInputs[at]++;
                var position = positions.get(input);
                if (position != null) waiters.get(position).add(at);
            }
            if (missingInputs[at] == 0) ready.set(at);
        }
        waiting = size;
    }

    public static TransitionRun of(TransitionGraph graph) {
        return new TransitionRun(graph);
    }

    /// Hands out all steps that may begin now, in the graph's order. They are then in flight.
    public List<Step> ready() {
        var steps = new ArrayList<Step>();
        for (int at = ready.nextSetBit(0); at >= 0; at = ready.nextSetBit(at + 1))
            steps.add(handOut(at));
        return steps;
    }

    /// Hands out one step that may begin now: the next one after the step handed out last, in the graph's
    /// order, then again from the beginning.
    public Optional<Step> next() {
        int at = ready.nextSetBit(cursor);
        if (at < 0) at = ready.nextSetBit(0);
        return at < 0 ? Optional.empty() : Optional.of(handOut(at));
    }

    /// Like {@link #next()}, but only with steps that the filter accepts. If it accepts none and nothing is in
    /// flight, the next step begins anyway, so that a limit can't stop the run.
    public Optional<Step> next(Predicate<Step> mayBegin) {
        for (int at = ready.nextSetBit(cursor); at >= 0; at = ready.nextSetBit(at + 1))
            if (mayBegin.test(synapses.get(at).step())) return Optional.of(handOut(at));
        for (int at = ready.nextSetBit(0); at >= 0 && at < cursor; at = ready.nextSetBit(at + 1))
            if (mayBegin.test(synapses.get(at).step())) return Optional.of(handOut(at));
        return inFlight == 0 ? next() : Optional.empty();
    }

    private Step handOut(int at) {
        ready.clear(at);
        states[at] = State.IN_FLIGHT;
        waiting--;
        inFlight++;
        cursor = at + 1;
        return synapses.get(at).step();
    }

    /// Records that the step has succeeded. A second result of the same step is ignored.
    public void confirm(int stepId) {
        int at = position(stepId);
        if (recordOutcome(at, State.CONFIRMED))
            for (int waiter : waiters.get(at)) removeInput(waiter);
    }

    /// Records that the step has failed, which aborts the run. Steps of highest priority no longer wait for the failed step,
    /// because they report the end of an attempt, not its success.
    public void fail(int stepId) {
        int at = position(stepId);
        if (!recordOutcome(at, State.FAILED)) return;
        abort();
        for (int waiter : waiters.get(at)) if (hasHighestPriority(waiter)) removeInput(waiter);
    }

    /// Records the result of a step. Returns false, and changes nothing, if the step already has one.
    private boolean recordOutcome(int at, State outcome) {
        switch (states[at]) {
            case CONFIRMED, FAILED -> {
                return false;
            }
            case WAITING -> {
                waiting--;
                ready.clear(at);
            }
            case IN_FLIGHT -> inFlight--;
        }
        states[at] = outcome;
        return true;
    }

    private void removeInput(int at) {
        missingInputs[at]--;
        if (missingInputs[at] == 0 && states[at] == State.WAITING && mayProceed(at)) ready.set(at);
    }

    /// Aborts the run: only pseudo-steps and steps of highest priority begin from now on.
    public void abort() {
        if (aborted) return;
        aborted = true;
        for (int at = ready.nextSetBit(0); at >= 0; at = ready.nextSetBit(at + 1))
            if (!mayProceed(at)) ready.clear(at);
    }

    /// Whether the step may still begin. After an abort, only pseudo-steps and steps of highest priority may.
    private boolean mayProceed(int at) {
        return !aborted
                || hasHighestPriority(at)
                || synapses.get(at).step().kind() == Step.Kind.PSEUDO;
    }

    private boolean hasHighestPriority(int at) {
        return synapses.get(at).priority() >= HIGHEST_PRIORITY;
    }

    public boolean isAborted() {
        return aborted;
    }

    public boolean isConfirmed(int stepId) {
        return states[position(stepId)] == State.CONFIRMED;
    }

    /// Returns the steps that were handed out and have no result yet, in the graph's order.
    public List<Step> inFlight() {
        return inState(State.IN_FLIGHT);
    }

    /// Returns the steps that have not begun, in the graph's order.
    public List<Step> waiting() {
        return inState(State.WAITING);
    }

    private List<Step> inState(State state) {
        var steps = new ArrayList<Step>();
        for (int at = 0; at < states.length; at++)
            if (states[at] == state) steps.add(synapses.get(at).step());
        return steps;
    }

    /// Whether nothing is in flight and nothing more will begin: all steps are done, or the run was aborted.
    public boolean isDone() {
        return isIdle() && (aborted || waiting == 0);
    }

    /// Whether the remaining steps can never begin although the run was not aborted. The graph is then wrong.
    public boolean isStuck() {
        return isIdle() && !aborted && waiting > 0;
    }

    private boolean isIdle() {
        return inFlight == 0 && ready.isEmpty();
    }

    private int position(int stepId) {
        var at = positions.get(stepId);
        if (at == null)
            throw new IllegalArgumentException(
                    "step " + stepId + " is not part of this transition");
        return at;
    }
}
