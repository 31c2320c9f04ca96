package io.systole.scheduler.actions.operation;

import static io.systole.scheduler.actions.operation.LifecycleOrders.CAPACITY;
import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionView;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Arrangement;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Holds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Orders the arrivals of an [Arrangement] by its stages. Unlike other arrivals, these don't wait for all that leaves their node, so two
/// full hosts can exchange VMs. Each stage of a node begins with a pseudo-action.
final class StageOrders {
    private final PlanDraft draft;
    private final Situation situation;
    private final Holds holds;
    private final Map<Node, List<Action>> beginnings = new HashMap<>();

    /// The number of stages on each node.
    private final Map<Node, Integer> counts = new HashMap<>();

    StageOrders(PlanDraft draft, Situation situation, Assignment assignment) {
        this.situation = situation;
        this.draft = draft;
        holds = assignment.holds();
        for (FixedPlacement it : holds.all())
            arrival(it.resource())
                    .ifPresent(stage -> counts.merge(it.node(), stage + 1, Math::max));
    }

    private Optional<Integer> arrival(Primitive resource) {
        return holds.stages(resource)
                .filter(_ -> holds.isDirected(resource))
                .map(Arrangement.Stages::arrival);
    }

    /// All stages wait for a departure that the arrangement does not know.
    void addDeparture(Primitive resource, Node node) {
        before(holds.stages(resource).map(Arrangement.Stages::departure).orElse(0), resource, node);
    }

    void addLeftover(Primitive resource, Node node) {
        before(0, resource, node);
    }

    private void before(int stage, Primitive resource, Node node) {
        if (stage < counts.getOrDefault(node, 0))
            draft.order(side(resource, Task.STOP), beginning(node, stage), CAPACITY);
    }

    /// Returns whether the arrangement orders this arrival. One that it does not know takes what room is left, so it comes last.
    boolean addArrival(Primitive resource, Node node) {
        Integer stage = arrival(resource).orElse(null);
        if (stage == null) {
            if (counts.containsKey(node)
                    && holds.of(resource).isEmpty()
                    && holds.stages(resource).isEmpty()
                    && !situation.isActiveOn(resource, node))
                for (FixedPlacement it : holds.all())
                    if (it.node() == node && arrival(it.resource()).isPresent())
                        draft.order(
                                side(it.resource(), Task.START),
                                side(resource, Task.START),
                                CAPACITY);
            return false;
        }
        draft.order(beginning(node, stage), side(resource, Task.START), CAPACITY);
        draft.order(beginning(node, stage), side(resource, Task.MIGRATE_TO), CAPACITY);
        if (stage + 1 < counts.getOrDefault(node, 0))
            draft.order(side(resource, Task.START), beginning(node, stage + 1), CAPACITY);
        return true;
    }

    private Action beginning(Node node, int stage) {
        List<Action> all = beginnings.computeIfAbsent(node, _ -> new ArrayList<>());
        while (all.size() <= stage) {
            Action next =
                    draft.clusterAction(
                            "%s%s_%d".formatted(ActionView.LOAD_STOPPED, node.name(), all.size()),
                            Optional.of(node));
            next.setPseudo(true);
            next.require();
            if (!all.isEmpty()) draft.relate(all.getLast(), next, OrderFlag.PLAIN);
            all.add(next);
        }
        return all.get(stage);
    }
}
