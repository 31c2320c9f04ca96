package io.systole.scheduler.situation;

import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.storage.Replication;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the [Replication] of each DRBD resource. LINBIT's agent shows the state of a copy only as its promotion score, which is
/// one of the four values of `adjust_master_score`:
///
/// | by default | the host has |
/// |---|---|
/// | none or 0 | data that may be old, and no access to better data |
/// | 10 | current data only through its peer, as during a resync |
/// | 1000 | data that was current when it lost its peer. It is old if the peer still runs as primary |
/// | 10000 | current data |
///
/// A client without a disk has one of the last two values, minus one.
public final class ReplicationFinder {
    private static final String DEFAULT_SCORES = "0 10 1000 10000";

    private ReplicationFinder() {}

    /// Leaves out a resource that runs nowhere, or whose scores show no current copy.
    public static List<Replication> find(Situation situation) {
        var instances = new LinkedHashMap<String, List<Primitive>>();
        for (Resource top : situation.inventory().topLevel())
            if (top.options().promotable())
                for (Primitive it : top.primitives())
                    if (it.agent().isDrbd() && situation.isServing(it))
                        instances.computeIfAbsent(it.baseId(), _ -> new ArrayList<>()).add(it);
        return instances.values().stream().flatMap(it -> of(it, situation).stream()).toList();
    }

    private static Optional<Replication> of(List<Primitive> instances, Situation situation) {
        String name = instances.getFirst().baseId();
        Map<String, String> parameters =
                situation.parameters(instances.getFirst(), Optional.empty());
        List<Integer> levels =
                levels(parameters.getOrDefault("adjust_master_score", DEFAULT_SCORES));
        var scores = new LinkedHashMap<NodeName, Integer>();
        for (Primitive instance : instances)
            for (Node node : situation.of(instance).active())
                scores.put(
                        node.name(),
                        LenientParser.atLeast(node.attribute("master-" + name).orElse("0"), 0));
        int best = levels.get(3);
        int disconnected = levels.get(2);
        int highest = scores.containsValue(best) ? best : disconnected;
        if (!scores.containsValue(highest) || highest == levels.get(1)) return Optional.empty();
        // With this parameter the agent deletes the score of a healthy secondary, too.
        boolean hidesSecondaries =
                !parameters
                        .getOrDefault("remove_master_score_if_peer_primary", "false")
                        .matches("(?i)false|no|off|0|");
        var current = new ArrayList<NodeName>();
        var behind = new ArrayList<NodeName>();
        var unknown = new ArrayList<NodeName>();
        scores.forEach((host, score) -> {
            if (score == highest) current.add(host);
            else if (score == 0 && hidesSecondaries) unknown.add(host);
            else if (levels.contains(score) || (score != best - 1 && score != disconnected - 1))
                behind.add(host);
        });
        return Optional.of(
                new Replication(
                        name,
                        List.copyOf(current),
                        List.copyOf(behind),
                        List.copyOf(unknown),
                        best));
    }

    /// Like the agent, this takes the default unless there are four ascending numbers.
    private static List<Integer> levels(String text) {
        if (!text.matches("\\s*\\d{1,9}(\\s+\\d{1,9}){3}\\s*")) return levels(DEFAULT_SCORES);
        var levels = Stream.of(text.strip().split("\\s+")).map(Integer::parseInt).toList();
        return levels.equals(levels.stream().sorted().toList()) ? levels : levels(DEFAULT_SCORES);
    }
}
