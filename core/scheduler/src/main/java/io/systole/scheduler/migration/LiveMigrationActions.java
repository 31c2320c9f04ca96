package io.systole.scheduler.migration;

import static io.systole.scheduler.plan.ActionOrder.side;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.MigrationMeta;
import io.systole.scheduler.plan.MoveKind;
import io.systole.scheduler.plan.Necessity;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.PlanDraft;
import io.systole.scheduler.situation.Situation;

/// Plans a live migration: `migrate_to` on the source, `migrate_from` on the target, the stop that cleans up the
/// source, and a pseudo-start for actions that wait until the resource is up on the target.
///
/// Every move has a stop and a start; this class only makes them part of the migration.
///
/// `draft.order(side(a), side(b), …)` puts `a` before `b`; each [OrderFlag] says what else that implies.
public final class LiveMigrationActions {
    private final PlanDraft draft;
    private final Primitive resource;
    private final MoveKind.Live move;
    private final Situation situation;

    private LiveMigrationActions(
            PlanDraft draft, Primitive resource, MoveKind.Live move, Situation situation) {
        this.draft = draft;
        this.resource = resource;
        this.move = move;
        this.situation = situation;
    }

    public static void plan(
            PlanDraft draft, Primitive resource, MoveKind.Live move, Situation situation) {
        new LiveMigrationActions(draft, resource, move, situation).plan();
    }

    private void plan() {
        Action start = draft.obtain(resource, Task.START, move.to(), Necessity.OPTIONAL);
        Action stop = draft.obtain(resource, Task.STOP, move.from(), Necessity.OPTIONAL);
        start.setPseudo(true);
        start.setMigratable(true);
        stop.setMigratable(true);
        // A resumed migration has run its `migrate_to` in an earlier transition.
        if (move.resumed()) {
            Action migrateFrom = migrationAction(Task.MIGRATE_FROM);
            migrateFrom.setPrerequisite(start.prerequisite());
            draft.order(
                    side(resource, Task.MONITOR),
                    side(resource, Task.MIGRATE_FROM),
                    OrderFlag.PLAIN);
        } else {
            Action migrateTo = migrationAction(Task.MIGRATE_TO);
            migrationAction(Task.MIGRATE_FROM);
            migrateTo.setPrerequisite(start.prerequisite());
            // As in Pacemaker, the history must show a running migration if the transition is
            // aborted.
            if (!resource.isConnection()) migrateTo.setMeta("record-pending", "true");
            draft.order(
                    side(resource, Task.MONITOR), side(resource, Task.MIGRATE_TO), OrderFlag.PLAIN);
            draft.order(
                    side(resource, Task.MIGRATE_TO),
                    side(resource, Task.MIGRATE_FROM),
                    OrderFlag.PLAIN,
                    OrderFlag.MIGRATION_CHAIN);
        }
        draft.order(
                side(resource, Task.MIGRATE_FROM),
                side(resource, Task.STOP),
                OrderFlag.PLAIN,
                OrderFlag.MIGRATION_CHAIN);
        draft.order(
                side(resource, Task.MIGRATE_FROM),
                side(resource, Task.START),
                OrderFlag.PLAIN,
                OrderFlag.MIGRATION_CHAIN,
                OrderFlag.FALLBACK_REAL);
    }

    private Action migrationAction(TaskName task) {
        var node = task.equals(Task.MIGRATE_TO) ? move.from() : move.to();
        Action action = draft.obtain(resource, task, node, Necessity.OPTIONAL);
        action.setMigratable(true);
        action.setMeta("migrate_source", move.from().name().value());
        action.setMeta("migrate_target", move.to().name().value());
        MigrationTimeout.setOn(action, situation, resource, move);
        // The step notes how many failures in a row there will be if it fails. The next plan reads
        // that count from the history, for the backoff.
        if (situation.inventory().policy().has(Behavior.PROBE_AFTER_FAILED_MIGRATION))
            action.setMeta(
                    MigrationMeta.FAILURES,
                    Integer.toString(situation.of(resource).migrations().failures(move.to()) + 1));
        return action;
    }
}
