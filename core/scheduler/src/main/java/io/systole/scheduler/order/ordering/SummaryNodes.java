package io.systole.scheduler.order.ordering;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.MultipleActive;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;
import java.util.Optional;

/// Assigns nodes to actions without one, as Pacemaker's scheduler does when it prepares its summary.
///
/// Before Pacemaker writes the graph, it looks up the actions of each resource. As a side effect, a look-up for a certain node
/// assigns that node to an action without a node. These nodes appear in the graph and its diagram, so the look-ups are repeated
/// here in the same order. Call this once, after the plan is settled and before the graph is written.
public final class SummaryNodes {
    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;

    private SummaryNodes(Planning planning) {
        this.draft = planning.draft();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
    }

    public static void fillIn(Planning planning) {
        var summary = new SummaryNodes(planning);
        for (Resource resource : planning.assignment().topLevel()) summary.visit(resource);
    }

    private void visit(Resource resource) {
        switch (resource) {
            case Primitive primitive -> lookUpActions(primitive);
            case Bundle bundle -> {
                for (var replica : bundle.replicas()) {
                    replica.address().ifPresent(this::lookUpActions);
                    lookUpActions(replica.container());
                    replica.connection().ifPresent(this::lookUpActions);
                    replica.instance().ifPresent(this::visit);
                }
            }
            case Group group -> group.children().forEach(this::visit);
            case Clone clone -> clone.children().forEach(this::visit);
        }
    }

    /// Repeats Pacemaker's look-ups for one primitive. The conditions have no meaning of their own: they only reproduce
    /// which look-ups Pacemaker makes.
    private void lookUpActions(Primitive resource) {
        var activity = situation.of(resource);
        var current =
                activity.isActive() ? situation.currentNode(resource) : Optional.<Node>empty();
        if (resource.isRemoved() && current.isEmpty()) return;
        var assigned = assignment.node(resource);
        if (!assignment.isManaged(resource) || (current.isEmpty() && assigned.isEmpty())) return;

        var start = lookUp(resource, Task.START, assigned);
        boolean startable = start.isPresent() && start.get().isRunnable();
        var stop = lookUp(resource, Task.STOP, startable ? current : Optional.empty());
        boolean triesAnyNode =
                stop.isEmpty()
                        && activity.active().size() > 1
                        && resource.options().multipleActive() == MultipleActive.STOP_UNEXPECTED;
        if (triesAnyNode) stop = lookUp(resource, Task.STOP, Optional.empty());
        lookUp(resource, Task.PROMOTE, assigned);
        lookUp(resource, Task.DEMOTE, assigned);

        Role next = assignment.effectiveNextRole(resource);
        if (currentRole(resource, current) == next) {
            if (assigned.isPresent()) lookUp(resource, Task.MIGRATE_FROM, assigned);
        } else if (stop.isPresent()
                && (next == Role.STOPPED || (start.isPresent() && !startable))) {
            for (Node node : activity.active()) lookUp(resource, Task.STOP, Optional.of(node));
        }
    }

    private Role currentRole(Primitive resource, Optional<Node> current) {
        Role known = assignment.currentRole(resource);
        return current.isPresent() && known == Role.STOPPED ? Role.STARTED : known;
    }

    /// Returns the oldest matching action. As a side effect, all matches without a node get the given one. If `node` is
    /// empty, actions on any node match, and none is changed.
    private Optional<Action> lookUp(Primitive resource, TaskName task, Optional<Node> node) {
        List<Action> found =
                node.isPresent()
                        ? draft.assignAndFindOn(resource, task, node.get())
                        : draft.all(resource, task);
        return found.stream().findFirst();
    }
}
