package io.systole.scheduler.result.recovery;

import io.systole.cib.status.ClusterShutdown;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.service.BootWait;
import io.systole.scheduler.facts.service.ServiceWait;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The actions of a plan that the controller gets only in a later transition, because it decides nothing else while one lasts. They
/// wait for the service of a VM ([AwaitedServices]), for their turn to boot ([BootQueue]), for the examination of a VM's images ([AwaitedImages]), or for the hosts
/// that are still booting after `systole shutdown`.
public final class DeferredActions {
    private final AwaitedServices services;
    private final Map<PlannedAction, BootWait> queued;
    private final boolean awaitsImages;
    private final Set<PlannedAction> all = new LinkedHashSet<>();

    /// @param plan that of the analysis, perhaps with further orders
    public DeferredActions(ActionPlan plan, ImpactAnalysis analysis) {
        Situation situation = analysis.situation();
        services = new AwaitedServices(plan, situation);
        all.addAll(services.actions());
        ClusterShutdown.HostWait wait = situation.hostWait().orElse(null);
        if (wait != null) {
            // Pacemaker would fence a host that it has not seen yet, and put its VMs on the others.
            var paths = new PlanPaths(plan);
            Predicate<PlannedAction> fencesAwaited =
                    it -> it.isFencing() && wait.hosts().contains(it.node().orElseThrow().name());
            all.addAll(
                    paths.withSuccessors(paths.chosen(fencesAwaited.or(it -> it.is(Task.START)))));
            situation.changes().at(wait.until());
        }
        queued = BootQueue.of(plan, situation, all);
        all.addAll(queued.keySet());
        awaitsImages = all.addAll(AwaitedImages.of(plan, situation, all));
        // The dependants of a boot that is certain stop at once, so that they don't delay it.
        all.addAll(Deferral.of(all, plan, analysis, analysis::isDisplaced));
    }

    public boolean awaitsImages() {
        return awaitsImages;
    }

    public Set<PlannedAction> actions() {
        return Collections.unmodifiableSet(all);
    }

    /// Whether the action waits for a VM that is booting, so that no transition can bring it closer.
    public boolean awaitsBoot(PlannedAction action) {
        return services.awaitsRunningVm(action) || queued.containsKey(action);
    }

    /// Returns the waits, by the id of each resource whose start or migration waits for a VM that is booting now.
    public Map<String, ServiceWait> serviceWaits() {
        return services.waits();
    }

    /// Returns the waits, by the id of each resource whose start waits because of `start-limit`.
    public Map<String, BootWait> bootWaits() {
        var waits = new LinkedHashMap<String, BootWait>();
        queued.forEach((action, wait) ->
                action.primitive()
                        .filter(_ -> action.is(Task.START))
                        .ifPresent(it -> waits.put(it.baseId(), wait)));
        return waits;
    }
}
