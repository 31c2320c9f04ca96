package io.systole.control.guest.network;

import io.systole.control.cluster.report.ReportType;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A host's report of the guests' networks. The entries are separated by `|`: `KEY UPLINK BEST CONDITION REACHED MISSED`.
public record NetworkReport(Map<String, Entry> networks) {
    public static final ReportType<NetworkReport> TYPE =
            new ReportType<>(
                    "systole-networks",
                    (_, text) -> Optional.of(parse(text)),
                    NetworkReport::format);

    public static final NetworkReport EMPTY = new NetworkReport(Map.of());

    /// The most that any host has ever seen of a network. Only less than that is a fault. The hosts pass it on, so that it
    /// outlasts their reboots.
    public enum Best {
        NOTHING,
        UPLINK,
        PEERS
    }

    /// Whether the fault is with this host.
    public enum Condition {
        FINE,
        FAILING,
        LOST
    }

    /// @param missed the hosts that have not answered test frames
    public record Entry(
            Uplink uplink,
            Best best,
            Condition condition,
            List<NodeName> reached,
            List<NodeName> missed) {}

    public String format() {
        var entries = new ArrayList<String>();
        networks.forEach((key, it) ->
                entries.add(
                        String.join(
                                " ",
                                key,
                                it.uplink.name(),
                                it.best.name(),
                                it.condition.name(),
                                format(it.reached),
                                format(it.missed))));
        return String.join("|", entries);
    }

    static String format(List<NodeName> hosts) {
        return hosts.stream().map(NodeName::value).collect(Collectors.joining(",", "", ","));
    }

    static List<NodeName> hosts(String word) {
        return Stream.of(word.split(",")).filter(it -> !it.isEmpty()).map(NodeName::new).toList();
    }

    private static NetworkReport parse(String text) {
        var networks = new LinkedHashMap<String, Entry>();
        for (String entry : text.split("\\|")) {
            String[] words = entry.split(" ");
            try {
                if (words.length >= 6)
                    networks.put(
                            words[0],
                            new Entry(
                                    Uplink.valueOf(words[1]),
                                    Best.valueOf(words[2]),
                                    Condition.valueOf(words[3]),
                                    hosts(words[4]),
                                    hosts(words[5])));
            } catch (IllegalArgumentException unknown) {
                // A later version has written it.
            }
        }
        return new NetworkReport(networks);
    }
}
