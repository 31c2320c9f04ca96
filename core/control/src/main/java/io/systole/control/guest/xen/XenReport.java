package io.systole.control.guest.xen;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.cluster.report.ReportType;
import io.systole.model.ForeignText;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All [XenDomainReport]s of a host, as it publishes them: `1798171200 vm1 vm1--incoming 7 PAUSED false 5f3a-in-7,…`. An entry has
/// the time, the resource, the domain's name, id and state, whether `xl` is sending the domain, and the report's marks.
/// The marks are tokens by which hosts prove that one report is newer than another, before a leftover domain is removed.
///
/// @param at is rounded down, so that equal reports give the same text within a minute
public record XenReport(Instant at, List<XenDomainReport> domains) {
    /// Reports expire, because the attribute outlives a `systoled` that has ended.
    public static final ReportType<XenReport> TYPE =
            new ReportType<>("systole-xen", XenReport::parse, XenReport::format)
                    .expiringAfter(Duration.ofMinutes(5), XenReport::at);

    private static final int FIXED_FIELDS = 6;

    // A domain's name is encoded as in the query of a URL.
    private static final HexFormat BYTES = HexFormat.of().withPrefix("%").withUpperCase();
    private static final Pattern SPECIAL = Pattern.compile("[^\\w.* -]+");
    private static final Pattern ESCAPED = Pattern.compile("(?:%\\p{XDigit}{2})++");

    public XenReport {
        at = at.truncatedTo(ChronoUnit.MINUTES);
    }

    /// Returns the domains in the reports that have not expired. A host whose clock is ahead is believed.
    public static List<XenDomainReport> current(Map<NodeName, XenReport> reports, Instant now) {
        return reports.values().stream()
                .filter(it -> !now.isAfter(it.at.plus(TYPE.maxAge())))
                .flatMap(it -> it.domains.stream())
                .toList();
    }

    private String format() {
        return domains.stream()
                .map(it -> at.getEpochSecond() + " " + write(it))
                .collect(Collectors.joining(","));
    }

    private static String write(XenDomainReport report) {
        XenDomain domain = report.domain();
        return "%s %s %s %s %s %s"
                .formatted(
                        report.resource(),
                        encoded(domain.name()),
                        domain.id(),
                        domain.state(),
                        domain.isSent(),
                        String.join(" ", report.marks()))
                .strip();
    }

    private static String encoded(String name) {
        return SPECIAL.matcher(name)
                .replaceAll(it -> BYTES.formatHex(it.group().getBytes(UTF_8)))
                .replace(' ', '+');
    }

    private static String decoded(String word) {
        return ESCAPED.matcher(word.replace('+', ' '))
                .replaceAll(it ->
                        Matcher.quoteReplacement(new String(BYTES.parseHex(it.group()), UTF_8)));
    }

    /// Skips entries in an unknown format, which another version may have written.
    private static Optional<XenReport> parse(NodeName host, String text) {
        var entries =
                Stream.of(text.split(","))
                        .map(it -> List.of(it.split(" ")))
                        .filter(it ->
                                it.size() >= FIXED_FIELDS && it.getFirst().matches("\\d{1,12}"))
                        .toList();
        return entries.stream()
                .findFirst()
                .map(first ->
                        new XenReport(
                                Instant.ofEpochSecond(Long.parseLong(first.getFirst())),
                                entries.stream().flatMap(it -> read(host, it).stream()).toList()));
    }

    private static Optional<XenDomainReport> read(NodeName host, List<String> words) {
        try {
            var domain =
                    new XenDomain(
                            decoded(words.get(2)),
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
