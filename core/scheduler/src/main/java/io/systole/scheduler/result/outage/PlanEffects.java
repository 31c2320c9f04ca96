package io.systole.scheduler.result.outage;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.capacity.CapacityLedger;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Determines what the chosen actions of a plan do: which resources migrate live or are interrupted, and which nodes are fenced.
final class PlanEffects {
    /// The interruption of a resource, without its cause.
    ///
    /// @param from the node it runs on
    /// @param to   the node on which it starts again, if any
    record Break(Node from, Optional<Node> to) {}

    final Situation situation;
    final Assignment assignment;
    final ActionPlan plan;

    /// By resource, its actions that get into the transition.
    private final Map<Primitive, List<PlannedAction>> chosen = new HashMap<>();

    /// By node, the starts and migrations that bring a resource there.
    final Map<Node, List<PlannedAction>> arrivals = new HashMap<>();

    private @Nullable CapacityLedger ledger;

    private final Set<Node> fenced = new LinkedHashSet<>();

    PlanEffects(Situation situation, Assignment assignment, ActionPlan plan) {
        this.situation = situation;
        this.assignment = assignment;
        this.plan = plan;
        for (PlannedAction action : plan.chosen()) {
            action.primitive()
                    .ifPresent(owner ->
                            chosen.computeIfAbsent(owner, _ -> new ArrayList<>(2)).add(action));
            if (isFencing(action)) action.node().ifPresent(fenced::add);
            target(action)
                    .ifPresent(node ->
                            arrivals.computeIfAbsent(node, _ -> new ArrayList<>(2)).add(action));
        }
    }

    /// The node to which an action brings its resource.
    Optional<Node> target(PlannedAction action) {
        if (action.primitive().isEmpty() || action.isPseudo()) return Optional.empty();
        if (action.is(Task.START)) return action.node();
        return action.is(Task.MIGRATE_TO)
                ? situation.inventory().node(action.meta().getOrDefault("migrate_target", ""))
                : Optional.empty();
    }

    private static boolean isFencing(PlannedAction action) {
        return action.is(Task.FENCE) && !action.isUnfencing();
    }

    CapacityLedger ledger() {
        if (ledger == null) ledger = new CapacityLedger(situation, assignment);
        return ledger;
    }

    Set<Node> fenced() {
        return fenced;
    }

    boolean isFenced(Node node) {
        return fenced.contains(node);
    }

    /// The live migration that the plan makes or completes.
    Optional<MoveKind.Live> live(Primitive resource) {
        boolean moves = has(resource, Task.MIGRATE_FROM) || has(resource, Task.MIGRATE_TO);
        return moves && plan.moveOf(resource) instanceof MoveKind.Live live
                ? Optional.of(live)
                : Optional.empty();
    }

    boolean has(Primitive resource, TaskName task) {
        for (PlannedAction action : of(resource)) if (action.is(task)) return true;
        return false;
    }

    List<PlannedAction> of(Primitive resource) {
        return chosen.getOrDefault(resource, List.of());
    }

    /// Returns how the resource is interrupted, if it is. A stop on one node is no interruption if the resource keeps running on
    /// another, and is not started again.
    Optional<Break> interruption(Primitive resource) {
        if (of(resource).isEmpty() && Collections.disjoint(fenced, situation.of(resource).active()))
            return Optional.empty();
        var activeNodes = activeNodes(resource);
        if (activeNodes.isEmpty() || live(resource).isPresent()) return Optional.empty();
        var remainingNodes = new LinkedHashSet<>(activeNodes);
        remainingNodes.removeAll(fenced);
        boolean startsAgain = false;
        for (PlannedAction action : of(resource)) {
            if (action.is(Task.STOP)) action.node().ifPresent(remainingNodes::remove);
            if (action.performs(Task.START)) startsAgain = true;
        }
        boolean anyGone = remainingNodes.size() < activeNodes.size();
        boolean keepsRunning =
                !remainingNodes.isEmpty()
                        && !startsAgain
                        && !losesMigrationSource(resource, remainingNodes);
        if (!anyGone || keepsRunning) return Optional.empty();
        Node from = situation.currentNode(resource).orElse(activeNodes.iterator().next());
        return Optional.of(
                new Break(from, startsAgain ? assignment.node(resource) : Optional.empty()));
    }

    /// Whether an unfinished migration loses its source while the resource does not run on the target yet.
    private boolean losesMigrationSource(Primitive resource, Set<Node> remainingNodes) {
        return situation
                .of(resource)
                .halfDone()
                .filter(move -> !remainingNodes.contains(move.source()))
                .isPresent();
    }

    /// Returns the nodes on which the resource runs, without leftovers of a completed migration.
    private Set<Node> activeNodes(Primitive resource) {
        var activity = situation.of(resource);
        var activeNodes = new LinkedHashSet<>(activity.active());
        // Under the policy `pacemaker` the source of a failed migration counts as a leftover, too.
        // Without that node the resource would seem to run nowhere, and its stop would not count as
        // an interruption.
        boolean failedWithOnlyLeftovers =
                activity.failed() && activity.migrations().leftovers().containsAll(activeNodes);
        if (!failedWithOnlyLeftovers) activeNodes.removeAll(activity.migrations().leftovers());
        return activeNodes;
    }
}
