package io.systole.scheduler.result.ban;

import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.need.Need;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Rejects a target node on which a dependency awaits its recovery. The resource is ordered after a clone, and the clone's
/// instance on that node has failed but can't be stopped yet. A later transition would stop the resource for the recovery.
public record UnrecoveredInstance(PlanReview review) implements TargetRule {
    @Override
    public Optional<BanReason> rejectionOf(Primitive resource, Node target) {
        return review.needs().of(resource).stream()
                .filter(it -> it.kind() == Need.Kind.ORDERING && it.resource() instanceof Clone)
                // Skip the needs that apply only while the resource is promoted.
                .filter(it -> !it.whenPromoted())
                .flatMap(it -> it.resource().primitives().stream())
                .filter(it -> awaitsRecovery(it, target))
                .findFirst()
                .map(BanReason.InstanceNotReady::new);
    }

    /// Keeps the running VMs from the other nodes on which such an instance has failed and is never recovered.
    public static List<Holds.Ban> standingBans(Situation situation, Needs needs) {
        var bans = new ArrayList<Holds.Ban>();
        for (Primitive instance : situation.primitives()) {
            var activity = situation.of(instance);
            if (instance.isUnique() || !activity.failed() || activity.managed()) continue;
            for (Primitive vm : situation.primitives())
                if (vm.isMigratable()
                        && situation.isServing(vm)
                        && !situation.of(vm).migrations().decidesNode()
                        && needs.of(vm).stream().anyMatch(it -> it.includes(instance)))
                    for (Node node : activity.active())
                        if (!situation.isActiveOn(vm, node))
                            bans.add(
                                    new Holds.Ban(
                                            vm, node, new BanReason.InstanceNotReady(instance)));
        }
        return bans;
    }

    /// Whether the instance has failed on the node, and its stop is required but can't happen in this transition. An
    /// unmanaged or blocked instance does not count, because the cluster does not recover it.
    private boolean awaitsRecovery(Primitive instance, Node node) {
        var activity = review.situation().of(instance);
        if (!activity.failed() || !activity.active().contains(node)) return false;
        var plan = review.analysis().plan();
        return activity.managed()
                && !activity.blocked()
                && plan.of(instance).stream()
                        .filter(it -> it.is(Task.STOP) && it.isOn(node) && it.isRequired())
                        .anyMatch(it ->
                                !plan.isRunnable(it)
                                        || review.analysis().stuckActions().contains(it));
    }
}
