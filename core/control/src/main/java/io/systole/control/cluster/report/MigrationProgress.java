package io.systole.control.cluster.report;

import io.systole.model.LenientParser;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The progress of a running live migration, as its hypervisor reports it.
///
/// @param share    how much of the memory is copied, from 0 to 1
/// @param rate     in bytes per second
/// @param left     the estimated seconds to its end
/// @param round    QEMU's iteration, once the first pass over the memory is over
/// @param throttle by how many percent the guest's CPUs are slowed down, if they are
public record MigrationProgress(
        double share,
        OptionalLong rate,
        OptionalLong left,
        OptionalLong round,
        OptionalLong throttle) {
    /// The progress of the migrations that leave a host, by resource: `vm1 0.34 125000000 12 3 20,vm2 0.50 - - - -`.
    public static final ReportType<Map<String, MigrationProgress>> TYPE =
            new ReportType<>(
                    "systole-migrations",
                    (_, text) -> Optional.of(parse(text)),
                    all ->
                            all.entrySet().stream()
                                    .map(it -> it.getValue().format(it.getKey()))
                                    .collect(Collectors.joining(",")));

    /// Creates the progress of a migration in its first pass.
    public MigrationProgress(double share, OptionalLong rate, OptionalLong left) {
        this(share, rate, left, OptionalLong.empty(), OptionalLong.empty());
    }

    private String format(String resource) {
        return Stream.of(rate, left, round, throttle)
                .map(it -> it.isPresent() ? " " + it.getAsLong() : " -")
                .reduce(String.format(Locale.ROOT, "%s %.2f", resource, share), String::concat);
    }

    /// Skips entries in an unknown format, which another version may have written.
    private static Map<String, MigrationProgress> parse(String text) {
        var migrations = new TreeMap<String, MigrationProgress>();
        for (String each : text.split(",")) {
            // The last two values are optional, so placeholders are appended for them.
            String[] words = (each + " - -").split(" ");
            if (words.length < 6 || !words[1].matches("[01]\\.\\d+")) continue;
            migrations.put(
                    words[0],
                    new MigrationProgress(
                            Double.parseDouble(words[1]),
                            LenientParser.integer(words[2]),
                            LenientParser.integer(words[3]),
                            LenientParser.integer(words[4]),
                            LenientParser.integer(words[5])));
        }
        return migrations;
    }
}
