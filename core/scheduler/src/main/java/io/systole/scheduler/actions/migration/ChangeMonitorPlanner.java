package io.systole.scheduler.actions.migration;

import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionOrder;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.situation.Situation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Plans the [ChangeMonitor], which can replace the restart after a parameter change (`on-change=keep`). Also marks the
/// resource's actions, so that later plans know that the resource has not been started since the change.
///
/// The change monitor is a one-time monitor with the new parameters. If it finds the resource running, the change is
/// *kept*. The meta-attributes `ChangeMonitor.NAME` and `KEPT` become notes in the step number, which later plans read in
/// the history.
///
/// A host's controller remembers the parameters of the last start or probe that ended as expected, and uses them for a
/// later stop. It treats the change monitor as such a probe.
public final class ChangeMonitorPlanner {
    private ChangeMonitorPlanner() {}

    /// Plans the monitor, unless a migration of the resource is unfinished or in doubt. In that case the steps that settle the
    /// migration carry the new parameters. The monitor precedes any migration, change of role or stop of the resource.
    public static void plan(
            PlanDraft draft, Situation situation, Primitive resource, Node node, int checkNumber) {
        var activity = situation.of(resource);
        boolean isMigrating = activity.pending().filter(it -> it.task().isMigration()).isPresent();
        if (activity.active().size() > 1 || activity.isLocationUncertain() || isMigrating) return;
        Action check = check(draft, situation, resource, node, checkNumber);
        for (Task then : List.of(Task.MIGRATE_TO, Task.PROMOTE, Task.DEMOTE, Task.STOP))
            draft.order(check, ActionOrder.side(resource, then), OrderFlag.PLAIN);
    }

    /// Starts the recurring monitor that settles an [InconclusiveChange]: the change monitor has not found the VM, but the agent
    /// may not have looked for it.
    public static void confirm(
            PlanDraft draft, Situation situation, Primitive resource, Node node, int checkNumber) {
        var probeOptions =
                OperationOptions.of(
                        situation.inventory(),
                        resource,
                        Task.MONITOR,
                        Interval.ONCE,
                        Optional.of(node));
        // An unindexed action is not affected by the orders of the resource's other monitors.
        Action monitor =
                draft.addUnindexed(resource, Task.MONITOR, InconclusiveChange.INTERVAL, node);
        monitor.setMeta(ChangeMonitor.NAME, Integer.toString(checkNumber));
        monitor.setMeta("timeout", Long.toString(probeOptions.timeout().toMillis()));
        monitor.setMeta("start-delay", "0");
        // The monitor is likely to fail, as the change monitor did with the same parameters. That
        // must not leave it pending, or raise the fail count.
        monitor.setMeta("record-pending", "false");
        monitor.setMeta("on-fail", "ignore");
    }

    /// Adds the change monitor to the draft, and returns it.
    ///
    /// @param checkNumber the number of the attempt, or [ChangeMonitor#REMINDER] for a monitor that only makes the
    ///     host's controller remember the current parameters
    static Action check(
            PlanDraft draft, Situation situation, Primitive resource, Node node, int checkNumber) {
        String key = resource.id() + "_" + ChangeMonitor.NAME + "_0";
        Action check = draft.obtainKeyed(resource, key, Task.MONITOR, node, Necessity.REQUIRED);
        check.setMeta(ChangeMonitor.NAME, Integer.toString(checkNumber));
        // A reminder may also run for a resource whose parameters never changed; it gets no mark
        // then.
        if (checkNumber != ChangeMonitor.REMINDER || situation.of(resource).change().isKept())
            check.setMeta(ChangeMonitor.KEPT, "1");
        // op_target_rc is the exit code that the controller expects.
        if (situation.of(resource).role() == Role.PROMOTED)
            check.setMeta("op_target_rc", Integer.toString(ExitCode.PROMOTED));
        return check;
    }

    /// Marks the actions of resources that keep running after a change, unless this plan starts these resources.
    public static void mark(List<Action> chosen, Situation situation, Drift drift) {
        var started = new HashSet<Primitive>();
        for (Action action : chosen)
            if (action.performs(Task.START)) action.primitive().ifPresent(started::add);
        for (Action action : chosen) {
            Primitive resource = action.primitive().orElse(null);
            if (resource == null || started.contains(resource)) continue;
            var activity = situation.of(resource);
            if (!activity.change().isKept() && !drift.needsChangeMonitor(resource)) continue;
            action.setMeta(ChangeMonitor.KEPT, "1");
            // The probes of a VM in doubt expect "running". After an expected "not running", the
            // controller would forget the parameters with which an arrived VM was started.
            if (activity.isLocationUncertain()
                    && action.is(Task.MONITOR)
                    && !action.isRecurring()
                    && activity.role() != Role.PROMOTED)
                action.setMeta("op_target_rc", Integer.toString(ExitCode.OK));
        }
    }
}
