package io.systole.random.simulation;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.NodeState;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.simulated.SimulatedHost;
import io.systole.transition.Step;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.UUID;

/// Stands for the state of a cluster whose scheduler has just decided: the histories, what really runs, and the plan. Of times and
/// call numbers only the order counts.
record Fingerprint(UUID digest) {

    /// @param departure how the last `migrate_to` has ended: that decides what becomes of a paused copy
    static Fingerprint of(JudgedCluster judged, String departure) {
        var cluster = judged.cluster();
        var text = new StringBuilder();
        text.append(cluster.document().attribute("epoch", "")).append(cluster.coordinator());
        var entries = new ArrayList<HistoryEntry>();
        for (NodeState node : CibReader.fromTree(cluster.document()).status().nodes()) {
            text.append(node.attributes());
            node.transientAttributes()
                    .forEach(block -> block.pairs().forEach(it -> text.append(it.name())));
            node.resources().forEach(history -> entries.addAll(history.entries()));
        }
        entries.sort(
                Comparator.comparing((HistoryEntry it) -> it.id().split("_", 2)[0])
                        .thenComparingLong(HistoryEntry::lastChange)
                        .thenComparingLong(HistoryEntry::callId));
        for (HistoryEntry entry : entries)
            text.append(entry.id() + entry.node() + entry.task() + entry.status())
                    .append(
                            entry.exitCode()
                                    + ""
                                    + entry.note()
                                    + entry.route()
                                    + entry.wasAborted());
        for (SimulatedHost host : cluster.hosts()) {
            text.append(
                    PublishedFacts.of(cluster.document(), host.name()).replaceAll("[0-9]{9,}", ""));
            text.append(host.isUp())
                    .append(host.calls().stream().map(SimulatedHost.Call::call).toList());
            for (String vm : judged.layout().machines())
                text.append(cluster.running().runs(vm, host.name()))
                        .append(cluster.running().isThere(vm, host.name()))
                        .append(host.watches(vm));
        }
        if (judged.layout().machines().stream().anyMatch(judged.player()::hasPausedCopy))
            text.append(departure);
        text.append(new TreeSet<>(judged.health().faulty)).append(judged.health().hasStaleFacts);
        for (Step step : judged.plans().getLast().graph().steps())
            text.append(step.key()).append(step.target());
        return new Fingerprint(
                UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)));
    }
}
