package io.systole.scheduler;

import io.systole.cib.Cib;
import io.systole.model.Policy;
import io.systole.scheduler.facts.drift.UnfencingDigests;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.status.InterpretedStatus;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Computes how the parameter digests in a CIB change when parameter values are replaced. `CibMasking` needs this when it masks
/// secrets.
public final class ReplacedDigests {
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{32}");

    private ReplacedDigests() {}

    /// Maps each digest that matches the original CIB to the digest that matches the replaced one.
    public static Map<String, String> between(Cib original, Cib replaced, Instant now) {
        var replacedDigests = expected(replaced, now);
        var digests = new LinkedHashMap<String, String>();
        expected(original, now)
                .forEach((place, before) -> {
                    List<String> after = replacedDigests.getOrDefault(place, before);
                    for (int at = 0; at < Math.min(before.size(), after.size()); at++)
                        digests.put(before.get(at), after.get(at));
                });
        return digests;
    }

    /// Returns the digests that the configuration yields, for each history entry and for the unfencing of each node.
    private static Map<String, List<String>> expected(Cib cib, Instant now) {
        var situation = InterpretedStatus.read(Inventory.expand(cib, now, Policy.PACEMAKER));
        var digests = new LinkedHashMap<String, List<String>>();
        for (var history : situation.histories())
            for (var entry : history.entries())
                digests.put(
                        history.node().name() + " " + entry.attribute("id", ""),
                        situation.digests().expected(history.resource(), history.node(), entry));
        var unfencing = new UnfencingDigests(situation);
        for (var node : situation.nodes()) {
            var summary = unfencing.of(node);
            // A node's unfencing summaries list several digests, which are extracted in their
            // order.
            digests.put(
                    node.name().value(),
                    DIGEST.matcher(summary.all() + summary.secure())
                            .results()
                            .map(MatchResult::group)
                            .toList());
        }
        return digests;
    }
}
