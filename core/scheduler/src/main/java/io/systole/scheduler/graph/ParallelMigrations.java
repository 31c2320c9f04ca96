package io.systole.scheduler.graph;

import io.systole.model.Behavior;
import io.systole.model.LenientParser;
import io.systole.scheduler.situation.Situation;
import java.util.Optional;

/// Determines the `migration-limit` of a transition: how many live migrations a node may take part in at once.
///
/// Without the option there is no limit under `pacemaker`. Under `continuity` the default is two, because otherwise all resources
/// of a dependency chain would migrate at once and overload the network. Zero or less means no limit.
final class ParallelMigrations {
    private static final String DEFAULT_LIMIT = "2";

    private ParallelMigrations() {}

    static Optional<String> perNode(Situation situation) {
        var set = situation.options().raw("migration-limit");
        var limit =
                situation.follows(Behavior.MIGRATE_IN_PARALLEL)
                        ? Optional.of(set.orElse(DEFAULT_LIMIT))
                        : set;
        return limit.filter(text -> LenientParser.integer(text).orElse(-1) > 0);
    }
}
