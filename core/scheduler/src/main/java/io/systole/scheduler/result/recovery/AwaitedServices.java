package io.systole.scheduler.result.recovery;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.actions.plan.PlannedInput;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.facts.service.ServiceWait;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.order.precedence.Recoveries;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the actions of a plan that must wait until the service in a starting VM answers its service check.
///
/// Pacemaker's controller decides nothing while an operation runs. So the start of a VM with a service check does not wait for
/// the service: it ends at once, and leaves a [ServiceWait]. The actions that are ordered after that start are left out of the
/// controller's graph until the wait is over.
public final class AwaitedServices {
    private final ActionPlan plan;
    private final Situation situation;
    private final Set<PlannedAction> waiting = new LinkedHashSet<>();

    /// Those of them that wait for a VM which an earlier transition has started.
    private final Set<PlannedAction> waitingForRunningVm = new HashSet<>();

    private final Map<String, ServiceWait> waits = new LinkedHashMap<>();

    /// Finds the waiting actions. The plan's *chosen* actions are those that go into the graph, and `ServiceWait.META` is
    /// the mark that [#markStarts] has set.
    public AwaitedServices(ActionPlan plan, Situation situation) {
        this.plan = plan;
        this.situation = situation;
        var starts = plan.chosen(it -> it.meta().containsKey(ServiceWait.META));
        var booting =
                situation.inventory().all().stream()
                        .filter(it -> situation.of(it).health().serviceWait().isPresent())
                        .toList();
        if ((starts.isEmpty() && booting.isEmpty()) || plan.chosen().isEmpty()) return;
        var paths = new PlanPaths(plan);
        var followers = followers(plan);
        // These VMs were started in an earlier transition, and their services don't answer yet.
        for (Resource vm : booting) {
            ServiceWait wait = situation.of(vm).health().serviceWait().orElseThrow();
            for (PlannedAction action : paths.withSuccessors(waitingFor(vm, followers))) {
                waiting.add(action);
                waitingForRunningVm.add(action);
                if (Recoveries.bringsUp(action) || action.is(Task.MIGRATE_TO))
                    waits.putIfAbsent(action.primitive().orElseThrow().baseId(), wait);
            }
        }
        // These VMs start in this transition.
        for (PlannedAction start : starts)
            for (PlannedAction action : paths.withSuccessors(List.of(start)))
                if (!action.isOfSameResourceAs(start)) waiting.add(action);
    }

    /// Lets the starts of VMs with a check end without waiting for the service.
    public static void markStarts(List<Action> chosen) {
        for (Action action : chosen)
            if (action.performs(Task.START)
                    && action.isOf(it -> it.meta(ServiceHealth.CHECK).isPresent()))
                action.setMeta(ServiceWait.META, "background");
    }

    /// Returns the actions that can't begin in this transition.
    public Set<PlannedAction> actions() {
        return Collections.unmodifiableSet(waiting);
    }

    /// Whether the action waits for a VM that is booting now, so that no transition can bring it closer.
    public boolean awaitsRunningVm(PlannedAction action) {
        return waitingForRunningVm.contains(action);
    }

    /// Returns the waits, by the id of each resource whose start or migration waits for a VM that is booting now.
    public Map<String, ServiceWait> waits() {
        return Collections.unmodifiableMap(waits);
    }

    /// Returns the starts that are ordered after the start of a booting VM. The VM runs already, so its start is normally
    /// an optional action of the plan. Also returns the VM's own migration, because the check runs on its present host,
    /// and ends when the guest leaves.
    private List<PlannedAction> waitingFor(
            Resource vm, Map<PlannedAction, List<PlannedAction>> followers) {
        var found = new ArrayList<PlannedAction>();
        var open = new ArrayDeque<PlannedAction>();
        for (PlannedAction action : plan.of(vm)) {
            if (action.is(Task.START)) open.add(action);
            if (action.is(Task.MIGRATE_TO) && !hasDeadline(action.node().orElseThrow()))
                found.add(action);
        }
        // Follow the orders from the VM's start, through the milestones of groups and clones, to
        // the first real start or promotion on each path.
        var seen = new HashSet<>(open);
        while (!open.isEmpty())
            for (PlannedAction next : followers.getOrDefault(open.poll(), List.of()))
                if (Recoveries.bringsUp(next)) found.add(next);
                else if (next.isPseudo() && next.primitive().isEmpty() && seen.add(next))
                    open.add(next);
        found.retainAll(new HashSet<>(plan.chosen()));
        return found;
    }

    /// Whether the host shuts down or is to be fenced, so that a migration away from it can't wait.
    private boolean hasDeadline(Node host) {
        return situation.of(host).shuttingDown() || situation.of(host).unclean();
    }

    /// Maps each action to the actions ordered after it. An order counts even if the graph lacks it because its first action is
    /// not due.
    private static Map<PlannedAction, List<PlannedAction>> followers(ActionPlan plan) {
        var followers = new HashMap<PlannedAction, List<PlannedAction>>();
        for (PlannedAction action : plan.actions())
            for (PlannedInput input : plan.inputs(action))
                if (!input.isDisabled())
                    followers.computeIfAbsent(input.action(), _ -> new ArrayList<>(2)).add(action);
        return followers;
    }
}
