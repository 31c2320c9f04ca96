package io.systole.control.guest.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.cluster.report.MissedPrecheck.Reason;
import io.systole.control.cluster.report.ReportType;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The results of one host's migration prechecks, as it publishes them in a private node attribute:
/// `TIME REQUEST BOOT|web defines CHECKSUM DOMAIN|web file-missing /srv/web.img|db,web unreachable xen2 TEXT|db unchecked files - TEXT`.
///
/// @param request the newest request that this report answers. Prechecks are requested by raising the counter
///     `HostSignals.CHECK_REQUEST`, and this is its highest value that the host had seen when it began them
/// @param boot    an id that changes when the host reboots
public record PrecheckReport(Instant at, long request, String boot, List<PrecheckResult> results) {
    /// The longest time between two reports of a host.
    public static final Duration INTERVAL = Duration.ofMinutes(10);

    public static final ReportType<PrecheckReport> TYPE =
            new ReportType<>("systole-checks", (_, text) -> parse(text), PrecheckReport::format)
                    .expiringAfter(INTERVAL.plusMinutes(5), PrecheckReport::at);

    /// The longest value, in bytes. It is passed to a tool as one argument, which Linux limits to 128 KiB.
    private static final int MAX_LENGTH = 100_000;

    public static long highestRequest(Map<NodeName, Long> requests) {
        return requests.values().stream().max(Long::compare).orElse(0L);
    }

    /// Returns whether no connection test is pending, so that no further report follows for the same request.
    public boolean isFinal() {
        return results.stream()
                .noneMatch(it ->
                        it instanceof PrecheckResult.Unchecked(_, var reason, _, _)
                                && reason == Reason.CONNECTION_PENDING);
    }

    /// Returns the attribute's value. A value that is too long is truncated and marked as such. The results that prevent a
    /// migration come first.
    public String format() {
        var text = new StringBuilder("%d %d %s".formatted(at.getEpochSecond(), request, boot));
        int length = text.length();
        for (String entry : entries()) {
            length += 1 + entry.getBytes(UTF_8).length;
            if (length > MAX_LENGTH) {
                var rest =
                        PrecheckResult.Unchecked.of(
                                PrecheckResult.Unchecked.ALL, Reason.TRUNCATED, "");
                return text + "|" + rest.resource() + " " + PrecheckFormat.finding(rest);
            }
            text.append('|').append(entry.replaceAll("[|\"\\p{Cntrl}]", " "));
        }
        return text.toString();
    }

    /// Returns the entries of the value. Results are many and alike, so an entry lists all VMs with the same one.
    private List<String> entries() {
        var vms = new LinkedHashMap<String, List<String>>();
        for (PrecheckResult result :
                results.stream().sorted(Comparator.comparingInt(PrecheckReport::rank)).toList())
            vms.computeIfAbsent(PrecheckFormat.finding(result), _ -> new ArrayList<>())
                    .add(result.resource());
        return vms.entrySet().stream()
                .map(it -> String.join(",", it.getValue()) + " " + it.getKey())
                .toList();
    }

    /// A truncation drops warnings first, then checksums, and defects last.
    private static int rank(PrecheckResult result) {
        return switch (result) {
            case PrecheckResult.Lacks _, PrecheckResult.Autostarts _ -> 0;
            case PrecheckResult.Defined _ -> 1;
            case PrecheckResult.Unreachable _,
                    PrecheckResult.Migrated _,
                    PrecheckResult.Unchecked _,
                    PrecheckResult.Found _ ->
                    2;
        };
    }

    /// Skips entries in an unknown format, which another version may have written.
    public static Optional<PrecheckReport> parse(String text) {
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
                                        .flatMap(vm -> PrecheckFormat.result(vm, it[1]).stream()))
                        .toList();
        return Optional.of(
                new PrecheckReport(
                        Instant.ofEpochSecond(Long.parseLong(head[0])),
                        Long.parseLong(head[1]),
                        head[2],
                        results));
    }
}
