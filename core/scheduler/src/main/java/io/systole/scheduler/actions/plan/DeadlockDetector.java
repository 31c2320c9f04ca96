package io.systole.scheduler.actions.plan;

import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the actions of a plan that can never begin, because they wait for themselves in a cycle, or for an action that will
/// not happen.
public final class DeadlockDetector {
    private final ActionPlan plan;

    /// The number of inputs that each action still waits for.
    private final Map<PlannedAction, Integer> waiting = new HashMap<>();

    /// The actions that wait for each action.
    private final Map<PlannedAction, List<PlannedAction>> followers = new HashMap<>();

    /// Counts the inputs of each action of the transition, and simulates it. An input is *taken* if the action really waits for it.
    ///
    /// @param impossible actions that count as stuck whatever their inputs
    private DeadlockDetector(ActionPlan plan, Set<PlannedAction> impossible) {
        this.plan = plan;
        for (PlannedAction action : plan.chosen()) {
            if (impossible.contains(action) || lacksDeparture(action)) {
                // It waits for one input that never comes.
                waiting.put(action, 1);
                continue;
            }
            int inputs = 0;
            for (PlannedInput input : plan.inputs(action)) {
                if (!input.isTaken()) continue;
                inputs++;
                followers.computeIfAbsent(input.action(), _ -> new ArrayList<>(2)).add(action);
            }
            waiting.put(action, inputs);
        }
        simulateCompletion();
    }

    /// Whether the action is a `migrate_from` whose `migrate_to` can't run. Their order does not pass that on.
    private boolean lacksDeparture(PlannedAction action) {
        return action.is(Task.MIGRATE_FROM)
                && plan.inputs(action).stream()
                        .map(PlannedInput::action)
                        .anyMatch(it ->
                                it.is(Task.MIGRATE_TO)
                                        && it.primitive().equals(action.primitive())
                                        && !plan.isRunnable(it));
    }

    public static List<Deadlock> of(ActionPlan plan) {
        return new DeadlockDetector(plan, /* impossible= */ Set.of()).deadlocks();
    }

    /// Returns the actions that can never begin. If part of a live migration can't happen, all actions of that migration are
    /// included.
    public static Set<PlannedAction> stuckActions(ActionPlan plan) {
        // The other actions of a stuck migration may block further actions, so repeat until no more
        // are found.
        Set<PlannedAction> stuckActions = Set.of();
        while (true) {
            var detector = new DeadlockDetector(plan, stuckActions);
            var more = new LinkedHashSet<PlannedAction>();
            for (PlannedAction action : plan.chosen())
                if (detector.isStuck(action)) {
                    more.add(action);
                    if (action.task().isMigration())
                        more.addAll(detector.actionsOfMigration(action));
                }
            if (more.equals(stuckActions)) return stuckActions;
            stuckActions = more;
        }
    }

    /// Returns all actions of the resource that this `migrate_to` or `migrate_from` moves, except its monitors and the
    /// clearing of a false alarm.
    private List<PlannedAction> actionsOfMigration(PlannedAction half) {
        return plan.chosen().stream()
                .filter(action -> action.primitive().isPresent())
                .filter(action -> action.primitive().equals(half.primitive()))
                .filter(action -> !action.is(Task.MONITOR) && !action.is(Task.CLEAR_FAILCOUNT))
                .toList();
    }

    /// Simulates the completion of all actions that can happen, so that only the stuck ones keep waiting.
    private void simulateCompletion() {
        Deque<PlannedAction> ready = new ArrayDeque<>();
        for (PlannedAction action : plan.chosen()) if (!isStuck(action)) ready.add(action);
        while (!ready.isEmpty()) {
            PlannedAction done = ready.poll();
            for (PlannedAction next : followers.getOrDefault(done, List.of()))
                if (waiting.merge(next, -1, Integer::sum) == 0) ready.add(next);
        }
    }

    private boolean isStuck(PlannedAction action) {
        return waiting.getOrDefault(action, 0) > 0;
    }

    /// Returns the cycles that contain a stop or migration. If there are none, returns the resources whose stops and
    /// migrations are stuck for another reason, such as an action that will not happen.
    private List<Deadlock> deadlocks() {
        var found = new ArrayList<Deadlock>();
        Set<PlannedAction> visited = new LinkedHashSet<>();
        for (PlannedAction action : plan.chosen()) {
            if (!isStuck(action) || visited.contains(action)) continue;
            var leaving = findCycle(action, visited);
            if (!leaving.isEmpty()) found.add(new Deadlock.Loop(leaving));
        }
        if (!found.isEmpty()) return found;
        var blocked = leavingResources(plan.chosen(this::isStuck));
        return blocked.isEmpty() ? List.of() : List.of(new Deadlock.Impossible(blocked));
    }

    /// Follows the chain of stuck actions that `start` waits for, until it ends or forms a cycle.
    ///
    /// @param visited the actions that earlier searches have passed; this search adds its own
    /// @return the resources that a stop or migration in the cycle takes off their nodes; none if there is no new cycle
    private List<Primitive> findCycle(PlannedAction start, Set<PlannedAction> visited) {
        var path = new ArrayList<PlannedAction>();
        Optional<PlannedAction> at = Optional.of(start);
        while (at.isPresent()) {
            PlannedAction here = at.get();
            int cycleStart = path.indexOf(here);
            if (cycleStart >= 0) return leavingResources(path.subList(cycleStart, path.size()));
            if (!visited.add(here)) return List.of();
            path.add(here);
            at = plan.awaitedBy(here).filter(this::isStuck).findFirst();
        }
        return List.of();
    }

    private static List<Primitive> leavingResources(List<PlannedAction> actions) {
        var leaving = new LinkedHashSet<Primitive>();
        for (PlannedAction action : actions)
            if (leavesNode(action)) action.primitive().ifPresent(leaving::add);
        return List.copyOf(leaving);
    }

    /// Whether the action takes its resource off a node.
    private static boolean leavesNode(PlannedAction action) {
        return action.is(Task.STOP) || action.task().isMigration();
    }
}
