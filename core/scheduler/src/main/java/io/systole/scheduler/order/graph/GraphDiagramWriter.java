package io.systole.scheduler.order.graph;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.actions.plan.PlannedInput;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.transition.GraphDiagram;
import io.systole.transition.GraphDiagram.Arrow;
import io.systole.transition.GraphDiagram.Box;
import io.systole.transition.GraphDiagram.Look;
import io.systole.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// Builds a [GraphDiagram] of a plan, with a box for each action and an arrow for each order. It includes the actions that are
/// not in the transition. Names and styles mirror the diagrams of Pacemaker's `crm_simulate`.
public final class GraphDiagramWriter {
    private final Situation situation;
    private final Assignment assignment;

    /// The ids of the actions that are steps of the transition.
    private final BitSet inGraph = new BitSet();

    /// The ids of the actions that are drawn by default: the steps, and the required actions that can't run.
    private final BitSet shown = new BitSet();

    private GraphDiagramWriter(Situation situation, Assignment assignment) {
        this.situation = situation;
        this.assignment = assignment;
    }

    /// @param graph the graph that has just been written from the same plan
    public static GraphDiagram draw(
            ActionPlan plan, TransitionGraph graph, Situation situation, Assignment assignment) {
        var writer = new GraphDiagramWriter(situation, assignment);
        for (var synapse : graph.synapses()) writer.inGraph.set(synapse.step().id());
        var boxes = new ArrayList<Box>();
        for (PlannedAction action : plan.actions().reversed()) boxes.add(writer.box(action));
        var arrows = new ArrayList<Arrow>();
        for (PlannedAction action : plan.actions().reversed()) {
            for (PlannedInput input : plan.inputs(action)) writer.addArrow(input, action, arrows);
        }
        return new GraphDiagram(boxes, arrows);
    }

    private Box box(PlannedAction action) {
        Look look = lookOf(action);
        boolean isShown = look == Look.DONE || look == Look.BLOCKED;
        if (isShown) shown.set(action.id());
        return new Box(action.id(), name(action), look, action.isPseudo(), isShown);
    }

    /// Returns `DONE` for a step of the transition, otherwise the reason why the action is left out.
    private Look lookOf(PlannedAction action) {
        if (inGraph.get(action.id())) return Look.DONE;
        if (action.resource().filter(resource -> !assignment.isManaged(resource)).isPresent())
            return Look.UNMANAGED;
        return action.isOptional() ? Look.OPTIONAL : Look.BLOCKED;
    }

    /// Adds the arrow for one order to `arrows`. The order is *taken* if `then` waits for its input in the transition.
    private void addArrow(PlannedInput input, PlannedAction then, List<Arrow> arrows) {
        PlannedAction first = input.action();
        boolean taken = input.isTaken();
        if (input.isDisabled() && !taken) return;
        boolean bothShown = shown.get(first.id()) && shown.get(then.id());
        // An order that is not in the graph is drawn only between visible boxes, and not if its
        // only purpose is to free capacity, which is what SAME_NODE_OR_TARGET alone means.
        boolean drawn =
                taken || (bothShown && !input.flags().isJust(OrderFlag.SAME_NODE_OR_TARGET));
        arrows.add(new Arrow(first.id(), name(first), then.id(), name(then), taken, drawn));
    }

    /// Returns the label of the action's box, in the format of the diagrams of `crm_simulate`.
    private String name(PlannedAction action) {
        String host =
                action.node()
                        .map(node -> " " + node.name())
                        .orElse(action.isPseudo() ? "" : " <none>");
        String prefix = action.cancelledTask().isPresent() ? "Cancel " : "";
        var historyId =
                action.resource()
                        .flatMap((Resource resource) -> situation.of(resource).historyId());
        if (historyId.isPresent()) return prefix + historyKey(action, historyId.get()) + host;
        if (action.is(Task.FENCE))
            return "stonith '" + action.meta().get("stonith_action") + "'" + host;
        if (host.isEmpty()) return action.key();
        return prefix + (action.resource().isPresent() ? action.key() : action.task()) + host;
    }

    /// Returns the action's key for a clone instance whose id in the histories differs from its own, such as `db` for
    /// `db:1`.
    private static String historyKey(PlannedAction action, String historyId) {
        boolean notifies = action.is(Task.NOTIFY) || action.is(Task.NOTIFIED);
        if (notifies) {
            return historyId
                    + "_"
                    + action.meta().get("notify_key_type")
                    + "_notify_"
                    + action.meta().get("notify_key_operation")
                    + "_0";
        }
        return historyId
                + "_"
                + action.cancelledTask().orElse(action.task())
                + "_"
                + action.intervalMillis();
    }
}
