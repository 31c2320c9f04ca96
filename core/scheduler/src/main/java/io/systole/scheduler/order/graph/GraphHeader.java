package io.systole.scheduler.order.graph;

import io.systole.model.Behavior;
import io.systole.model.LenientParser;
import io.systole.scheduler.facts.inventory.ClusterOptions;
import io.systole.scheduler.facts.situation.Situation;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Builds the header attributes of a transition graph, such as `batch-limit` and `cluster-delay`, from the cluster options.
final class GraphHeader {
    private GraphHeader() {}

    static SequencedMap<String, String> of(Situation situation) {
        ClusterOptions options = situation.options();
        var header = new LinkedHashMap<String, String>();
        header.put("cluster-delay", options.raw("cluster-delay").orElse("60s"));
        header.put(
                "fencing-timeout",
                options.raw("fencing-timeout")
                        .or(() -> options.raw("stonith-timeout"))
                        .orElse("60s"));
        // The controller adds these offsets to the fail count after a failed stop or start.
        header.put("failed-stop-offset", "INFINITY");
        header.put("failed-start-offset", options.startFailureIsFatal() ? "INFINITY" : "1");
        header.put("batch-limit", options.raw("batch-limit").orElse("0"));
        // This is a placeholder. `ControllerGraph` sets the number for a live cluster.
        header.put("transition_id", "1");
        migrationLimit(situation).ifPresent(limit -> header.put("migration-limit", limit));
        situation
                .recheckBy()
                .ifPresent(when -> header.put("recheck-by", Long.toString(when.getEpochSecond())));
        return header;
    }

    /// Determines the `migration-limit` of a transition: how many live migrations a node may take part in at once.
    ///
    /// Without the option there is no limit under `pacemaker`. Under `continuity` the default is two, because otherwise all resources
    /// of a dependency chain would migrate at once and overload the network. Zero or less means no limit.
    private static Optional<String> migrationLimit(Situation situation) {
        var set = situation.options().raw("migration-limit");
        var limit =
                situation.follows(Behavior.MIGRATE_IN_PARALLEL)
                        ? Optional.of(set.orElse("2"))
                        : set;
        return limit.filter(text -> LenientParser.integer(text).orElse(-1) > 0);
    }
}
