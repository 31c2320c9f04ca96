package io.systole.scheduler.operation;

import static io.systole.scheduler.operation.LifecycleOrders.CAPACITY;
import static io.systole.scheduler.plan.ActionOrder.side;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.placement.Arrangement;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.FixedPlacement;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.ActionView;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.PlanDraft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Orders the arrivals of an [Arrangement] by its stages. Unlike other arrivals, these don't wait for all that leaves their node, so two
/// full hosts can exchange VMs. Each stage of a node begins with a pseudo-action.
final class StageOrders {
    private final PlanDraft draft;
    private final Holds holds;
    private final Map<Node, List<Action>> beginnings = new HashMap<>();

    /// The number of stages on each node.
    private final Map<Node, Integer> counts = new HashMap<>();

    StageOrders(PlanDraft draft, Assignment assignment) {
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

    /// Returns whether the arrangement orders this arrival.
    boolean addArrival(Primitive resource, Node node) {
        Integer stage = arrival(resource).orElse(null);
        if (stage == null) return false;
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
