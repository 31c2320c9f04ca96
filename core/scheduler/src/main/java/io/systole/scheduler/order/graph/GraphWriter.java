package io.systole.scheduler.order.graph;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.actions.plan.PlannedInput;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionGraph.Synapse;
import io.systole.transition.TransitionRun;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// Converts an [ActionPlan] to a [TransitionGraph]: one step for each chosen action, in the order in which they were chosen,
/// with the steps that it waits for.
public final class GraphWriter {
    private final ActionPlan plan;
    private final Assignment assignment;
    private final StepWriter steps;
    private final int priorityLimit;

    /// The ids of the actions that have a step, and of those that some step waits for.
    private final BitSet written = new BitSet();

    private final BitSet awaited = new BitSet();
    private final List<Synapse> synapses = new ArrayList<>();

    private GraphWriter(ActionPlan plan, Situation situation, Assignment assignment) {
        this.plan = plan;
        this.assignment = assignment;
        this.steps = new StepWriter(situation, assignment);
        // A step with the highest priority would begin even after one of its inputs has failed.
        this.priorityLimit =
                situation.follows(Behavior.MIGRATE_BY_PRIORITY)
                        ? TransitionRun.HIGHEST_PRIORITY - 1
                        : Integer.MAX_VALUE;
    }

    public static TransitionGraph write(
            ActionPlan plan, Situation situation, Assignment assignment) {
        var writer = new GraphWriter(plan, situation, assignment);
        // The header has `recheck-by`, the earliest time at which a rule evaluated so far changes.
        // Writing the steps evaluates the rules of their parameters, which must not count for it.
        var header = GraphHeader.of(situation);
        for (PlannedAction action : plan.chosen()) writer.write(action);
        return new TransitionGraph(header, writer.synapses, writer.missingInputs());
    }

    private void write(PlannedAction action) {
        written.set(action.id());
        var inputIds = new ArrayList<Integer>();
        // Whether the action follows the resource's own `migrate_from`. This matters for the stop
        // of a remote connection, which then only cleans up, and leaves the remote node up.
        boolean arrives = false;
        for (PlannedInput input : plan.inputs(action)) {
            // As in Pacemaker, even a `migrate_from` that can't happen counts.
            arrives |=
                    input.action().is(Task.MIGRATE_FROM)
                            && input.action().isOfSameResourceAs(action);
            // An input is "taken" if the action really has to wait for it.
            if (!input.isTaken()) continue;
            inputIds.add(input.action().id());
            awaited.set(input.action().id());
        }
        int priority =
                Math.max(
                        action.priority(),
                        Math.min(
                                priorityLimit,
                                action.resource().map(assignment::priority).orElse(0)));
        synapses.add(
                new Synapse(synapses.size(), priority, steps.write(action, arrives), inputIds));
    }

    /// Returns the steps that others wait for, but that are not in the graph because they can't happen.
    /// A transition with such a step gets stuck.
    private List<Step> missingInputs() {
        var missing = (BitSet) awaited.clone();
        missing.andNot(written);
        // The ids of the actions begin at 1.
        return missing.stream()
                .mapToObj(
                        id -> steps.write(plan.actions().get(id - 1), /* followsArrival= */ false))
                .toList();
    }
}
