package io.systole.pacemaker.migration;

import io.systole.control.MigrationProblem;
import io.systole.control.migration.CheckResult;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The results of one host's checks, as the value of a private attribute:
/// `TIME REQUEST BOOT|web defines 123 www|web file-missing /srv/web.img|db unreachable xen2 TEXT`.
///
/// @param request the highest value of [#REQUEST] that the host had seen when it began
record CheckReport(Instant at, long request, String boot, List<CheckResult> results) {
    static final String ATTRIBUTE = "systole-checks";

    /// A counter. Who raises it, on any host, has all hosts check again.
    static final String REQUEST = "systole-check-request";

    /// Linux limits an argument to 128 KiB. What is left out is unknown.
    private static final int MAX_LENGTH = 100_000;

    static long highestRequest(PacemakerTools tools) throws ToolException {
        return tools.attribute(REQUEST).values().stream()
                .mapToLong(it -> LenientParser.integer(it).orElse(0))
                .max()
                .orElse(0);
    }

    String format() {
        var text = new StringBuilder("%d %d %s".formatted(at.getEpochSecond(), request, boot));
        results.stream()
                .sorted(Comparator.comparing(CheckResult.Defined.class::isInstance))
                .map(it -> "|" + format(it).replaceAll("[|\"\\p{Cntrl}]", " "))
                .takeWhile(it -> text.length() + it.length() < MAX_LENGTH)
                .forEachOrdered(text::append);
        return text.toString();
    }

    private static String format(CheckResult result) {
        return result.resource()
                + " "
                + switch (result) {
                    case CheckResult.Defined(_, var checksum, var domain) ->
                            "defines " + checksum + " " + domain;
                    case CheckResult.Lacks(_, var kind, var subject) -> word(kind) + " " + subject;
                    case CheckResult.Unreachable(_, var target, var error) ->
                            "unreachable " + target + " " + error;
                };
    }

    private static String word(MigrationProblem.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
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
                        .flatMap(it -> result(it[0], it[1]).stream())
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
            case "unreachable" ->
                    Optional.of(
                            new CheckResult.Unreachable(
                                    resource, new NodeName(words[1]), words[2].strip()));
            default ->
                    Stream.of(MigrationProblem.Kind.values())
                            .filter(it -> word(it).equals(words[0]))
                            .findFirst()
                            .map(it ->
                                    new CheckResult.Lacks(
                                            resource, it, (words[1] + " " + words[2]).strip()));
        };
    }
}
