package io.systole.scheduler.recurring;

import io.systole.model.StepNumber.Note.MonitorRetry;
import io.systole.model.Task;
import io.systole.scheduler.alarm.UnconfirmedFailure;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.Necessity;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.PlanDraft;
import io.systole.scheduler.planning.Planning;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Plans the monitors by which a host is asked again after an [UnconfirmedFailure], and the clearing of a false one.
///
/// They are added to the settled plan and wait for nothing else in it, so no other resource can keep a failure from being
/// confirmed. All else that happens to the resource on that host comes after them.
public final class MonitorRetries {

    /// Time for a guest to come back from a reboot, or for its hypervisor's daemon from a restart.
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private MonitorRetries() {}

    public static void plan(Planning planning) {
        for (UnconfirmedFailure alarm : planning.situation().alarms())
            if (alarm.needsSteps()
                    && !planning.assignment().of(alarm.node()).contact().needsReset())
                plan(planning, alarm);
    }

    private static void plan(Planning planning, UnconfirmedFailure alarm) {
        PlanDraft draft = planning.draft();
        List<Action> later =
                draft.actionsOf(alarm.resource()).stream()
                        .filter(it ->
                                it.node().equals(Optional.of(alarm.node()))
                                        && !it.isPseudo()
                                        && !it.is(Task.CLEAR_FAILCOUNT))
                        .toList();
        Optional<Action> clearing = clearing(planning, alarm);
        for (UnconfirmedFailure.Monitor wanted : alarm.monitors()) {
            Action monitor =
                    draft.another(alarm.resource(), Task.MONITOR, wanted.interval(), alarm.node());
            monitor.setMeta(MonitorRetry.META, Integer.toString(wanted.note().code()));
            monitor.setMeta("op_target_rc", Integer.toString(wanted.expectedExitCode()));
            // While the failure is in the history, only a later success refutes it.
            boolean isOver =
                    !alarm.isOpen() && (clearing.isPresent() || alarm.failures().isEmpty());
            if (!isOver || !monitor.meta().containsKey("interval-origin")) {
                monitor.setMeta(
                        "start-delay", Long.toString(alarm.isOpen() ? PAUSE.toMillis() : 0));
                // After a bad answer it would stay recorded as pending.
                monitor.setMeta("record-pending", "false");
            }
            // Only so that the controller doesn't count the same failure again.
            if (alarm.isOpen()) monitor.setMeta("on-fail", "ignore");
            // A new failure that is cleared by accident shows again.
            clearing.ifPresent(it -> draft.relate(it, monitor, OrderFlag.PLAIN));
            for (Action action : later) draft.relate(monitor, action, OrderFlag.PLAIN);
        }
    }

    /// The step clears all failures of the resource on the host. Beside real ones, the daemon corrects the count instead.
    private static Optional<Action> clearing(Planning planning, UnconfirmedFailure alarm) {
        if (alarm.stage() != UnconfirmedFailure.Stage.REFUTED
                || planning.situation().ownFailCount(alarm.resource(), alarm.node()) > 0)
            return Optional.empty();
        Action clear =
                planning.draft()
                        .obtain(
                                alarm.resource(),
                                Task.CLEAR_FAILCOUNT,
                                alarm.node(),
                                Necessity.REQUIRED);
        clear.setMeta("op_no_wait", "true");
        return Optional.of(clear);
    }
}
