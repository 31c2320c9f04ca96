package io.systole.control.report;

import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// A kind of report that `systoled` publishes on each host, as the text of a private node attribute.
///
/// @param maxAge after this time a report is [HostReport.Outdated]
/// @param parser returns nothing for a text that is malformed or empty
/// @param time   returns when a report was made, by the clock of its host
public record ReportType<T>(
        String attribute,
        Duration maxAge,
        BiFunction<NodeName, String, Optional<T>> parser,
        Function<T, Instant> time) {

    /// Reads the report of a host.
    ///
    /// @param texts the values of the attribute, by the names of the hosts
    public HostReport<T> read(NodeName host, Map<String, String> texts, Instant now) {
        return parser.apply(host, texts.getOrDefault(host.value(), ""))
                .map(it -> withAge(host, it, now))
                .orElseGet(() -> new HostReport.Unknown<>(host, "systoled has not reported"));
    }

    /// Classifies a report by its age. The clocks of two hosts may differ in either direction.
    HostReport<T> withAge(NodeName host, T report, Instant now) {
        Duration age = Duration.between(time.apply(report), now).abs();
        return age.compareTo(maxAge) <= 0
                ? new HostReport.Current<>(host, report)
                : new HostReport.Outdated<>(host, report, age);
    }
}
