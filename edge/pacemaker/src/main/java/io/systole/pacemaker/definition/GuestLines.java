package io.systole.pacemaker.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.definition.DeviceChange;
import io.systole.control.facts.GuestReport;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;

/// [GuestReport]s in an answer of the root helper: a line `VM guest DIGEST`, followed by a line `VM change KIND KEY DEFINED USED` for each
/// change.
public final class GuestLines {
    private GuestLines() {}

    public static List<String> format(GuestReport report) {
        var lines = new ArrayList<>(List.of(report.vm() + " guest " + report.digest()));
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

    /// Skips other lines.
    static List<GuestReport> parse(List<String> lines) {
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
            if (words.length == 3 && words[1].equals("guest")) {
                reports.addFirst(new GuestReport(words[0], words[2], List.copyOf(changes)));
                changes.clear();
            }
        }
        return reports;
    }
}
