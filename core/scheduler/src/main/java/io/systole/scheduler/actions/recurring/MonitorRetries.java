package io.systole.scheduler.actions.recurring;

import io.systole.model.AnnotatedStepNumber.Note.CrashCheck;
import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.alarm.SuspectedCrash;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.ResourceActivity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Plans the repetition of a failed monitor ([UnconfirmedFailure]), and clears the failure after a false alarm. Also plans the
/// check of a [SuspectedCrash].
///
/// The monitors are added when the rest of the plan is final, and wait for none of its actions. So no other resource can delay
/// the confirmation of a failure. The resource's other actions on that host wait for the monitors.
///
/// An unconfirmed failure is *open* while its monitors are to be repeated, and *refuted* once they have all succeeded. At
/// later stages the monitors are started again only to record a new note in their step numbers.
public final class MonitorRetries {

    /// Time for a guest to come back from a reboot, or for its hypervisor's daemon from a restart.
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private MonitorRetries() {}

    /// Plans the steps for all unconfirmed failures, except on remote and guest nodes that are about to be reset.
    public static void plan(Planning planning) {
        for (UnconfirmedFailure failure : planning.situation().unconfirmedFailures())
            if (failure.needsSteps()
                    && mayBeMonitored(planning.situation().of(failure.resource()))
                    && !planning.assignment().of(failure.node()).contact().needsReset())
                plan(planning, failure);
        for (SuspectedCrash crash : planning.situation().suspectedCrashes()) plan(planning, crash);
    }

    /// While the agent may reject a VM's changed parameters, its monitors keep the former ones. While the VM may be
    /// migrating, a monitor would wait for the end of that, and then take the VM's departure for a failure.
    private static boolean mayBeMonitored(ResourceActivity activity) {
        return activity.change().doubt().isEmpty()
                && !(activity.migration() instanceof MigrationState.PossiblyCopying)
                && activity.migration().route().isEmpty();
    }

    /// Runs the VM's monitor at once, unless the VM is stopped on request: any other stop may yet be deferred. Nor does it run with changed parameters, which may be
    /// invalid or name another guest.
    private static void plan(Planning planning, SuspectedCrash crash) {
        Primitive vm = crash.vm();
        PlanDraft draft = planning.draft();
        List<Action> otherActions = otherActions(draft, vm, crash.node());
        if ((vm.targetRole() == Role.STOPPED && isDue(Task.STOP, otherActions))
                || !planning.assignment().isManaged(vm)
                || planning.drift().needsChangeMonitor(vm)
                || planning.drift().isReplaced(vm)) return;
        Action monitor = draft.addUnindexed(vm, Task.MONITOR, crash.monitor(), crash.node());
        monitor.setMeta(CrashCheck.META, "true");
        monitor.setMeta("start-delay", "0");
        monitor.setMeta("record-pending", "false");
        for (Action action : otherActions) draft.relate(monitor, action, OrderFlag.PLAIN);
    }

    private static boolean isDue(Task task, List<Action> actions) {
        return actions.stream().anyMatch(it -> it.is(task) && it.isRequired() && it.isRunnable());
    }

    /// Returns the resource's actions on the node that must wait for the monitors.
    private static List<Action> otherActions(PlanDraft draft, Primitive resource, Node node) {
        return draft.actionsOf(resource).stream()
                .filter(it ->
                        it.node().equals(Optional.of(node))
                                && !it.isPseudo()
                                && !it.is(Task.CLEAR_FAILCOUNT))
                .toList();
    }

    private static void plan(Planning planning, UnconfirmedFailure failure) {
        PlanDraft draft = planning.draft();
        List<Action> otherActions = otherActions(draft, failure.resource(), failure.node());
        Optional<Action> clearing = clearing(planning, failure);
        for (UnconfirmedFailure.Monitor wanted : failure.monitors()) {
            Action monitor =
                    draft.addUnindexed(
                            failure.resource(), Task.MONITOR, wanted.interval(), failure.node());
            monitor.setMeta(MonitorRetry.META, Integer.toString(wanted.note().code()));
            monitor.setMeta("op_target_rc", Integer.toString(wanted.expectedExitCode()));
            // The monitor runs at once, or after the pause if it repeats the failed check. The
            // exception is a monitor with `interval-origin`, which keeps the delay until its next
            // scheduled time. Even that one must not wait while the failure stays in the history,
            // because only a later success refutes the failure.
            boolean failureStays =
                    failure.isOpen() || (clearing.isEmpty() && !failure.failures().isEmpty());
            if (failureStays || !monitor.meta().containsKey("interval-origin")) {
                monitor.setMeta(
                        "start-delay", Long.toString(failure.isOpen() ? PAUSE.toMillis() : 0));
                // After an unexpected result the monitor would stay recorded as pending.
                monitor.setMeta("record-pending", "false");
            }
            // This keeps the controller from counting the same failure again. The scheduler still
            // acts on the result.
            if (failure.isOpen()) monitor.setMeta("on-fail", "ignore");
            // The clearing may also erase a failure that has happened since this plan was made. It
            // comes first, so that the monitor then reports that failure again.
            clearing.ifPresent(it -> draft.relate(it, monitor, OrderFlag.PLAIN));
            for (Action action : otherActions) draft.relate(monitor, action, OrderFlag.PLAIN);
        }
    }

    /// Plans the clearing of a false alarm. That step would clear all failures of the resource on the host. So if there are real
    /// failures too, nothing is planned, and the scheduler daemon corrects the fail count instead.
    private static Optional<Action> clearing(Planning planning, UnconfirmedFailure failure) {
        if (failure.stage() != UnconfirmedFailure.Stage.REFUTED
                || planning.situation().ownFailCount(failure.resource(), failure.node()) > 0)
            return Optional.empty();
        Action clear =
                planning.draft()
                        .obtain(
                                failure.resource(),
                                Task.CLEAR_FAILCOUNT,
                                failure.node(),
                                Necessity.REQUIRED);
        // The controller does not wait for a result of this step.
        clear.setMeta("op_no_wait", "true");
        return Optional.of(clear);
    }
}
