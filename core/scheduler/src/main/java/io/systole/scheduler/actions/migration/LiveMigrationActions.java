package io.systole.scheduler.actions.migration;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.MigrationMeta;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;

/// Plans a live migration: `migrate_to` on the source, `migrate_from` on the target, the stop that cleans up the
/// source, and a pseudo-start for actions that wait until the resource is up on the target.
///
/// Every move has a stop and a start; this class only makes them part of the migration, by marking them as *migratable*.
/// If the migration turns out to be impossible, they remain as an ordinary stop and start.
///
/// `draft.orderTasks(resource, a, b, …)` puts `a` before `b`. The flags mean:
///
/// - `PLAIN`: only the sequence, if both actions happen.
/// - `MIGRATION_CHAIN`: if `b` can't be part of a live migration, `a` can't run.
/// - `FALLBACK_REAL`: if `a` can't run, `b` becomes a real operation.
public record LiveMigrationActions(
        PlanDraft draft, Primitive resource, MoveKind.Live move, Situation situation) {
    public void plan() {
        Action start = draft.obtain(resource, Task.START, move.to(), Necessity.OPTIONAL);
        Action stop = draft.obtain(resource, Task.STOP, move.from(), Necessity.OPTIONAL);
        start.setPseudo(true);
        start.setMigratable(true);
        stop.setMigratable(true);
        // The migration begins with `migrate_to`, or with `migrate_from` if it is resumed from an
        // earlier transition. That action needs what a start would need, such as quorum, and waits
        // for the resource's probes (`MONITOR`).
        Action first = obtainMigration(move.resumed() ? Task.MIGRATE_FROM : Task.MIGRATE_TO);
        first.setPrerequisite(start.prerequisite());
        draft.orderTasks(resource, Task.MONITOR, first.task(), OrderFlag.PLAIN);
        if (!move.resumed()) {
            obtainMigration(Task.MIGRATE_FROM);
            // As in Pacemaker, the history must show a running migration if the transition is
            // aborted.
            if (!resource.isConnection()) first.setMeta("record-pending", "true");
            draft.orderTasks(
                    resource,
                    Task.MIGRATE_TO,
                    Task.MIGRATE_FROM,
                    OrderFlag.PLAIN,
                    OrderFlag.MIGRATION_CHAIN);
        }
        draft.orderTasks(
                resource, Task.MIGRATE_FROM, Task.STOP, OrderFlag.PLAIN, OrderFlag.MIGRATION_CHAIN);
        draft.orderTasks(
                resource,
                Task.MIGRATE_FROM,
                Task.START,
                OrderFlag.PLAIN,
                OrderFlag.MIGRATION_CHAIN,
                OrderFlag.FALLBACK_REAL);
    }

    /// Adds `migrate_to` on the source or `migrate_from` on the target to the draft, unless it is there already.
    private Action obtainMigration(TaskName task) {
        var node = task.equals(Task.MIGRATE_TO) ? move.from() : move.to();
        Action action = draft.obtain(resource, task, node, Necessity.OPTIONAL);
        action.setMigratable(true);
        action.setMeta("migrate_source", move.from().name().value());
        action.setMeta("migrate_target", move.to().name().value());
        MigrationTimeout.setOn(action, situation, resource, move);
        // The step notes how many failures in a row there will be if it fails. The next plan reads
        // that count from the history, for the backoff.
        if (situation.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION))
            action.setMeta(
                    MigrationMeta.FAILURES,
                    Integer.toString(situation.of(resource).migrations().failures(move.to()) + 1));
        return action;
    }
}
