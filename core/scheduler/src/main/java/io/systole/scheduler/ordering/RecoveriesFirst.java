package io.systole.scheduler.ordering;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.PlanPaths;
import io.systole.scheduler.plan.PlannedAction;
import io.systole.scheduler.situation.Situation;
import java.util.List;
import java.util.Set;

/// Orders recoveries before voluntary migrations. Priority is not enough: a throttled controller gives its only job slot
/// to a migration while a start still waits for its stop, and an aborted transition ends only with its last migration.
///
/// ```
/// web stop ─> web start            web stop ─> web start ─> db migrate_to
/// db migrate_to              =>
/// ```
///
/// No awaited recovery depends on a migration, so these orders close no cycle.
public final class RecoveriesFirst {
    /// A resource with more failures may fail in each transition. A failed start counts as INFINITY by default.
    private static final int MAX_FAILURES = 3;

    private final Situation situation;
    private final PlanPaths paths;

    private RecoveriesFirst(ActionPlan plan, Situation situation) {
        this.situation = situation;
        this.paths = new PlanPaths(plan);
    }

    /// @param plan without actions that can never begin
    public static ActionPlan order(ActionPlan plan, Situation situation) {
        if (plan.chosen().stream().noneMatch(it -> it.is(Task.MIGRATE_TO))) return plan;
        var rule = new RecoveriesFirst(plan, situation);
        var recoveries = Recoveries.in(rule.paths, situation);
        if (recoveries.isEmpty()) return plan;
        var migrations = rule.voluntaryMigrations(recoveries);
        recoveries.removeAll(rule.paths.from(rule.paths.chosen(rule::mayNotEnd)));
        return plan.withOrders(recoveries, migrations);
    }

    /// Those whose source has no deadline, and whose delay would prolong no outage.
    private List<PlannedAction> voluntaryMigrations(Set<PlannedAction> recoveries) {
        var urgent = paths.upTo(paths.chosen(it -> recoveries.contains(it) || isUrgent(it)));
        return paths.chosen(it -> it.is(Task.MIGRATE_TO) && !urgent.contains(it));
    }

    private boolean isUrgent(PlannedAction action) {
        if (action.is(Task.MIGRATE_TO))
            return action.node()
                    .map(situation::of)
                    .filter(it -> it.unclean() || it.shuttingDown())
                    .isPresent();
        if (Recoveries.bringsUp(action))
            return action.is(Task.PROMOTE) || !Recoveries.isAnonymous(action);
        return action.is(Task.FENCE)
                || action.primitive().filter(it -> situation.of(it).failed()).isPresent();
    }

    /// Waiting for it could keep a drain from finishing. The CIB doesn't show whether fencing keeps failing.
    private boolean mayNotEnd(PlannedAction action) {
        if (action.isPseudo()) return false;
        return action.is(Task.FENCE)
                || action.is(Task.MIGRATE_TO)
                || action.primitive().filter(it -> failures(it) > MAX_FAILURES).isPresent();
    }

    private long failures(Primitive resource) {
        return situation.inventory().nodes().stream()
                .filter(situation::hasFailCounts)
                .mapToLong(node -> situation.ownFailCount(resource, node))
                .sum();
    }
}
