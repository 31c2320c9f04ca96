package io.systole.cli.render;

import io.systole.control.assessment.status.HostFencing;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.text.output.Columns;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// Formats the table of `systole fence status`: each host with its fence devices and its last fencing.
public final class FencingTable {
    private FencingTable() {}

    /// @param zone the time zone for display
    public static String of(List<HostFencing> hosts, ZoneId zone) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("HOST", "DEVICES", "LAST FENCED"));
        var time = new HistoryText(zone);
        for (HostFencing host : hosts)
            rows.add(
                    List.of(
                            host.host().value(),
                            host.devices().isEmpty()
                                    ? "none can reach it"
                                    : String.join(", ", host.devices()),
                            host.last()
                                    .map(last -> time.time(last.at()) + result(last))
                                    .orElse(
                                            host.unknown().isPresent()
                                                    ? "unknown"
                                                    : "not since the cluster started")));
        var text = new StringBuilder(Columns.of(rows));
        for (HostFencing host : hosts)
            host.trouble()
                    .ifPresent(it ->
                            text.append(
                                    "%s can't be fenced: %s. %s\n"
                                            .formatted(host.host(), it.reason(), it.advice())));
        hosts.stream()
                .flatMap(host -> host.unknown().stream())
                .distinct()
                .forEach(it -> text.append(it).append("\n"));
        return text.toString();
    }

    private static String result(PastFencing fencing) {
        if (!fencing.worked()) return ": failed";
        return fencing.by()
                .map(host -> " by " + host)
                .orElse(": an operator has confirmed that it is off");
    }
}
