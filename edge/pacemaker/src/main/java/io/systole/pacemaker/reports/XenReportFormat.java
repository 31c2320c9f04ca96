package io.systole.pacemaker.reports;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.xen.XenDomain;
import io.systole.control.xen.XenDomainReport;
import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Formats and parses a host's [XenDomainReport]s as a private node attribute:
/// `1798171200 vm1 vm1--incoming 7 PAUSED false 5f3a-in-7,…`. An entry has the time, the resource, the domain's name, id and
/// state, whether `xl` is sending the domain, and the report's marks.
public final class XenReportFormat {
    public static final String ATTRIBUTE = "systole-xen";

    /// Reports expire, because the attribute outlives a `systoled` that has ended.
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    private static final int FIXED_FIELDS = 6;

    private XenReportFormat() {}

    /// The time is rounded down, so that equal reports give the same text within a minute.
    public static String write(List<XenDomainReport> reports, Instant now) {
        long time = now.truncatedTo(ChronoUnit.MINUTES).getEpochSecond();
        return reports.stream().map(it -> time + " " + write(it)).collect(Collectors.joining(","));
    }

    private static String write(XenDomainReport report) {
        XenDomain domain = report.domain();
        return "%s %s %s %s %s %s"
                .formatted(
                        report.resource(),
                        URLEncoder.encode(domain.name(), UTF_8),
                        domain.id(),
                        domain.state(),
                        domain.isSent(),
                        String.join(" ", report.marks()))
                .strip();
    }

    /// Skips entries in an unknown format, which another version may have written.
    public static List<XenDomainReport> read(Map<String, String> byHost, Instant now) {
        var reports = new ArrayList<XenDomainReport>();
        byHost.forEach((host, text) -> {
            for (String each : text.split(",", -1))
                read(new NodeName(host), List.of(each.split(" ")), now).ifPresent(reports::add);
        });
        return reports;
    }

    private static Optional<XenDomainReport> read(NodeName host, List<String> words, Instant now) {
        if (words.size() < FIXED_FIELDS) return Optional.empty();
        try {
            if (Long.parseLong(words.get(0)) < now.minus(MAX_AGE).getEpochSecond())
                return Optional.empty();
            var domain =
                    new XenDomain(
                            URLDecoder.decode(words.get(2), UTF_8),
                            Integer.parseInt(words.get(3)),
                            XenDomain.State.valueOf(words.get(4)),
                            !words.get(5).equals("false"));
            return Optional.of(
                    new XenDomainReport(
                            host,
                            ForeignText.name(words.get(1)),
                            domain,
                            words.subList(FIXED_FIELDS, words.size())));
        } catch (IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }
}
