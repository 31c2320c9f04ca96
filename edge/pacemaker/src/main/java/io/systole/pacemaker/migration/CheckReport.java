package io.systole.pacemaker.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.migration.CheckResult;
import io.systole.control.report.MigrationProblem;
import io.systole.control.report.MissedCheck.Reason;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The results of one host's checks, as the value of a private attribute:
/// `TIME REQUEST BOOT|web defines 123 www|web file-missing /srv/web.img|db,web unreachable xen2 TEXT|db unchecked files - TEXT`.
///
/// @param request the highest value of [#REQUEST] that the host had seen when it began
record CheckReport(Instant at, long request, String boot, List<CheckResult> results) {
    static final String ATTRIBUTE = "systole-checks";

    /// A counter. Who raises it, on any host, has all hosts check again.
    static final String REQUEST = "systole-check-request";

    /// When a host's `systoled` has ended, in seconds since 1970. `systoled.service` sets it, and the next run removes it.
    static final String ENDED = "systole-ended";

    /// In bytes. Linux limits an argument to 128 KiB.
    private static final int MAX_LENGTH = 100_000;

    private static final String NO_TARGET = "-";

    static long highestRequest(PacemakerTools tools) throws ToolException {
        return tools.attribute(REQUEST).values().stream()
                .mapToLong(it -> LenientParser.integer(it).orElse(0))
                .max()
                .orElse(0);
    }

    /// Whether no further report will follow for the same request.
    boolean isFinal() {
        return results.stream()
                .noneMatch(it ->
                        it instanceof CheckResult.Unchecked(_, var reason, _, _)
                                && reason == Reason.CONNECTION_PENDING);
    }

    /// @param value of [#ENDED]
    /// @return empty unless the daemon has ended after this report
    Optional<Instant> ended(String value) {
        return Optional.of(value)
                .filter(it -> it.matches("\\d{1,12}"))
                .map(it -> Instant.ofEpochSecond(Long.parseLong(it)))
                .filter(it -> !it.isBefore(at));
    }

    /// If it is too long, it says so, and keeps what refuses a migration.
    String format() {
        var text = new StringBuilder("%d %d %s".formatted(at.getEpochSecond(), request, boot));
        int length = text.length();
        for (String entry : entries()) {
            length += 1 + entry.getBytes(UTF_8).length;
            if (length > MAX_LENGTH) {
                var rest =
                        CheckResult.Unchecked.of(CheckResult.Unchecked.ALL, Reason.TRUNCATED, "");
                return text + "|" + rest.resource() + " " + finding(rest);
            }
            text.append('|').append(entry.replaceAll("[|\"\\p{Cntrl}]", " "));
        }
        return text.toString();
    }

    /// Former versions read only one resource in an entry. So only warnings, which are many and alike, share entries.
    private List<String> entries() {
        var entries = new ArrayList<String>();
        var shared = new LinkedHashMap<String, List<String>>();
        for (CheckResult result :
                results.stream()
                        .sorted(Comparator.comparing(CheckResult.Defined.class::isInstance))
                        .toList())
            switch (result) {
                case CheckResult.Lacks _, CheckResult.Defined _, CheckResult.Autostarts _ ->
                        entries.add(result.resource() + " " + finding(result));
                case CheckResult.Unreachable _, CheckResult.Unchecked _ ->
                        shared.computeIfAbsent(finding(result), _ -> new ArrayList<>())
                                .add(result.resource());
            }
        shared.forEach((finding, vms) -> entries.add(String.join(",", vms) + " " + finding));
        return entries;
    }

    private static String finding(CheckResult result) {
        return switch (result) {
            case CheckResult.Defined(_, var checksum, var domain) ->
                    "defines " + checksum + " " + domain;
            case CheckResult.Lacks(_, var kind, var subject) -> word(kind) + " " + subject;
            case CheckResult.Autostarts(_, var file) -> "autostart " + file;
            case CheckResult.Unreachable(_, var target, var error) ->
                    "unreachable " + target + " " + error;
            case CheckResult.Unchecked(_, var reason, var target, var detail) ->
                    String.join(
                                    " ",
                                    "unchecked",
                                    word(reason),
                                    target.map(NodeName::value).orElse(NO_TARGET),
                                    detail)
                            .strip();
        };
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Skips what it doesn't understand: another version may have written it.
    static Optional<CheckReport> parse(String text) {
        List<String> parts = List.of(text.split("\\|", -1));
        if (!parts.getFirst().matches("\\d{1,12} \\d{1,18} \\S+")) return Optional.empty();
        String[] head = parts.getFirst().split(" ", 3);
        var results =
                parts.stream()
                        .skip(1)
                        .map(it -> it.split(" ", 2))
                        .filter(it -> it.length == 2)
                        .flatMap(it ->
                                Stream.of(it[0].split(","))
                                        .flatMap(vm -> result(vm, it[1]).stream()))
                        .toList();
        return Optional.of(
                new CheckReport(
                        Instant.ofEpochSecond(Long.parseLong(head[0])),
                        Long.parseLong(head[1]),
                        head[2],
                        results));
    }

    /// @param finding as the root helper prints it
    static Optional<CheckResult> result(String resource, String finding) {
        String[] words = (finding + "  ").split(" ", 3);
        return switch (words[0]) {
            case "defines" ->
                    Optional.of(new CheckResult.Defined(resource, words[1], words[2].strip()));
            case "autostart" ->
                    Optional.of(
                            new CheckResult.Autostarts(
                                    resource, (words[1] + " " + words[2]).strip()));
            case "unreachable" ->
                    Optional.of(
                            new CheckResult.Unreachable(
                                    resource, new NodeName(words[1]), words[2].strip()));
            case "unchecked" -> Optional.of(unchecked(resource, words[1], words[2].split(" ", 2)));
            default ->
                    Stream.of(MigrationProblem.Kind.values())
                            .filter(it -> word(it).equals(words[0]))
                            .findFirst()
                            .map(it ->
                                    new CheckResult.Lacks(
                                            resource, it, (words[1] + " " + words[2]).strip()));
        };
    }

    /// A reason of a later version is still a check that has not run.
    private static CheckResult unchecked(String resource, String reason, String[] targetAndDetail) {
        return new CheckResult.Unchecked(
                resource,
                Stream.of(Reason.values())
                        .filter(it -> word(it).equals(reason))
                        .findFirst()
                        .orElse(Reason.FILES),
                Optional.of(targetAndDetail[0])
                        .filter(it -> !it.isEmpty() && !it.equals(NO_TARGET))
                        .map(NodeName::new),
                targetAndDetail.length > 1 ? targetAndDetail[1].strip() : "");
    }
}
