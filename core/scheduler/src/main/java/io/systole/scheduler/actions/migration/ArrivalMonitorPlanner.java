package io.systole.scheduler.actions.migration;

import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.MigrationMeta;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import java.util.HashMap;
import java.util.Optional;

/// Plans the in-depth monitor that checks a resource after its live migration (`migration-check`). Only the `continuity` policy
/// has this monitor.
///
/// The monitor runs after `migrate_from`, and before the pseudo-start that ends a live migration. So everything that waits
/// for the resource on the target also waits for the monitor. If the transition is aborted before the monitor has run, a
/// later plan contains the monitor again.
public final class ArrivalMonitorPlanner {
    private ArrivalMonitorPlanner() {}

    public static void plan(
            PlanDraft draft, Primitive resource, MoveKind move, Situation situation) {
        if (!situation.follows(Behavior.CHECK_AFTER_MIGRATION)) return;
        ArrivalMonitor check = ArrivalMonitor.of(resource).orElse(null);
        if (check == null || !isHarmless(situation.inventory(), resource)) return;
        switch (move) {
            case MoveKind.Live live -> {
                Action monitor = obtainMonitor(draft, resource, live.to(), check);
                // GATE: if `migrate_from` can't run, the monitor can't either.
                draft.newest(resource, Task.MIGRATE_FROM, live.to())
                        .ifPresent(
                                it -> draft.relate(it, monitor, OrderFlag.PLAIN, OrderFlag.GATE));
                draft.newest(resource, Task.START, live.to())
                        .ifPresent(start -> draft.relate(monitor, start, OrderFlag.PLAIN));
            }
            // A resource that stays may still be restarted in this plan. The monitor then runs
            // before the stop. On a node that is to be fenced it would never run.
            case MoveKind.None _ -> {
                Node node = missedCheck(situation.of(resource)).orElse(null);
                if (node == null || !situation.of(node).isClean()) return;
                Action monitor = obtainMonitor(draft, resource, node, check);
                draft.order(monitor, side(resource, Task.STOP), OrderFlag.PLAIN);
            }
            // A resource that stops and starts elsewhere has no migration to check.
            case MoveKind.Cold _ -> {}
        }
    }

    /// Whether the monitor is safe: its result doesn't replace the migration's history entry, as it would before
    /// Pacemaker 2.1.5, and its failure doesn't reset the host.
    private static boolean isHarmless(Inventory inventory, Primitive resource) {
        return inventory.cib().pacemaker().recordsMigrationsSeparately()
                && !inventory
                        .operation(resource, Task.MONITOR)
                        .failureResetsHost(inventory.options());
    }

    /// Returns the node on which the resource has arrived in an earlier transition, if the monitor has not run there yet.
    /// The monitor waits while the resource is unmanaged, failed, active twice, or still bound to a node by a migration.
    private static Optional<Node> missedCheck(ResourceActivity activity) {
        boolean isHealthy =
                activity.managed() && !activity.failed() && activity.requiredNode().isEmpty();
        return isHealthy && activity.active().size() == 1
                ? activity.migrations().uncheckedOn().filter(activity.active()::contains)
                : Optional.empty();
    }

    /// Adds the monitor to the draft. It gets a key of its own, because a probe on the same node has the same task and
    /// interval. `OCF_CHECK_LEVEL` tells the agent how thoroughly to check.
    private static Action obtainMonitor(
            PlanDraft draft, Primitive resource, Node node, ArrivalMonitor check) {
        String key = resource.id() + "_" + MigrationMeta.CHECK + "_0";
        Action monitor = draft.obtainKeyed(resource, key, Task.MONITOR, node, Necessity.REQUIRED);
        var parameters = new HashMap<>(monitor.ownParameters());
        parameters.put("OCF_CHECK_LEVEL", Integer.toString(check.level()));
        monitor.setOwnParameters(parameters);
        monitor.setMeta(MigrationMeta.CHECK, Integer.toString(check.level()));
        monitor.setMeta("on-migration-check-fail", check.answer().toString());
        return monitor;
    }
}
