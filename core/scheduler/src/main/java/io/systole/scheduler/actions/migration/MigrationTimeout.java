package io.systole.scheduler.actions.migration;

import io.systole.model.Behavior;
import io.systole.model.LenientParser;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Sets the timeouts of the operations of a live migration. [TransferTimeout] has the formula for `migrate_to` and
/// `migrate_from`.
///
/// The stop that cleans up after a migration gets at least a minute, too. A stop can take longer than usual while a node is being
/// drained. If the stop times out, the node is fenced although the VM runs elsewhere.
public final class MigrationTimeout {
    private static final Duration LEAST = Duration.ofMinutes(1);

    private MigrationTimeout() {}

    /// Replaces the configured timeout of a `migrate_to` or `migrate_from` if the policy calls for another one.
    static void setOn(Action action, Situation situation, Primitive resource, MoveKind.Live move) {
        Duration configured = Duration.ofMillis(configured(action));
        Duration limit =
                situation.migrationTimeout(
                        resource, move.from(), move.to(), configured, situation.now());
        if (!limit.equals(configured)) set(action, limit.toMillis());
    }

    /// Raises the timeout of each stop that cleans up after a migration to at least a minute.
    ///
    /// @param chosen the actions of the transition. Only these show for certain which stops are clean-ups. If a resource can't
    ///     migrate after all, its stop keeps the configured timeout
    public static void setOnCleanUps(List<Action> chosen, Policy policy) {
        if (!policy.has(Behavior.GROW_MIGRATION_TIMEOUT)) return;
        Set<Resource> arriving = new HashSet<>();
        for (Action action : chosen)
            if (action.is(Task.MIGRATE_FROM)) action.resource().ifPresent(arriving::add);
        for (Action action : chosen) {
            // The stop removes a leftover of an earlier migration (`abortsMigration`), or follows a
            // migration of this transition.
            boolean cleansUp =
                    action.abortsMigration()
                            || action.resource().filter(arriving::contains).isPresent();
            if (action.is(Task.STOP) && cleansUp)
                set(action, Math.max(configured(action), LEAST.toMillis()));
        }
    }

    private static long configured(Action action) {
        return LenientParser.integer(action.meta().getOrDefault("timeout", "")).orElse(0);
    }

    private static void set(Action action, long millis) {
        action.setMeta("timeout", Long.toString(millis));
    }
}
