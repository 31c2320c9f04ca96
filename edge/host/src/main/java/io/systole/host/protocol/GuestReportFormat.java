package io.systole.host.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.facts.GuestReport;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Formats and parses the [GuestReport]s in a reply of the root helper: a line `VM guest DIGEST BY-HAND IMAGE..`, followed by a
/// line `VM change KIND KEY DEFINED USED` for each change.
public final class GuestReportFormat {
    private GuestReportFormat() {}

    public static List<String> format(GuestReport report) {
        var lines = new ArrayList<String>();
        lines.add(
                report.vm()
                        + " guest "
                        + report.digest()
                        + " "
                        + report.isByHand()
                        + report.images().stream()
                                .map(it -> " " + URLEncoder.encode(it, UTF_8))
                                .collect(joining()));
        for (DeviceChange it : report.changes())
            lines.add(
                    String.join(
                            " ",
                            report.vm(),
                            "change",
                            it.kind().name(),
                            it.key(),
                            URLEncoder.encode(it.defined(), UTF_8),
                            URLEncoder.encode(it.used(), UTF_8)));
        return lines;
    }

    /// Parses the reports, and skips all other lines. It reads backwards, so that a guest's changes are complete when its
    /// own line is reached.
    public static List<GuestReport> parse(List<String> lines) {
        var reports = new ArrayList<GuestReport>();
        var changes = new ArrayList<DeviceChange>();
        for (String line : lines.reversed()) {
            String[] words = line.split(" ", -1);
            if (words.length == 6 && words[1].equals("change"))
                changes.addFirst(
                        new DeviceChange(
                                DeviceChange.Kind.valueOf(words[2]),
                                words[3],
                                URLDecoder.decode(words[4], UTF_8),
                                URLDecoder.decode(words[5], UTF_8)));
            if (words.length >= 4 && words[1].equals("guest")) {
                reports.addFirst(
                        new GuestReport(
                                words[0],
                                words[2],
                                Boolean.parseBoolean(words[3]),
                                Stream.of(words)
                                        .skip(4)
                                        .map(it -> URLDecoder.decode(it, UTF_8))
                                        .toList(),
                                List.copyOf(changes)));
                changes.clear();
            }
        }
        return reports;
    }
}
