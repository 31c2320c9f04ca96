package io.systole.control.cluster.report;

import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// A kind of report that a host publishes as the text of a private node attribute: its name, its format, and when it expires.
///
/// A cluster is upgraded host by host, so a release and its predecessor must understand each other's reports.
///
/// @param parser returns nothing for a text that is malformed or empty
/// @param maxAge after this time a report is [HostReport.Outdated]
/// @param time   returns when a report was made, by the clock of its host, if its text says so
public record ReportType<T>(
        String attribute,
        BiFunction<NodeName, String, Optional<T>> parser,
        Function<T, String> formatter,
        Duration maxAge,
        Function<T, Optional<Instant>> time) {

    /// Creates a type whose reports stay current until they are replaced, or their host leaves the cluster.
    public ReportType(
            String attribute,
            BiFunction<NodeName, String, Optional<T>> parser,
            Function<T, String> formatter) {
        this(attribute, parser, formatter, Duration.ZERO, _ -> Optional.empty());
    }

    public ReportType<T> expiringAfter(Duration age, Function<T, Instant> madeAt) {
        return new ReportType<>(attribute, parser, formatter, age, madeAt.andThen(Optional::of));
    }

    /// Returns the well-formed reports, however old they are.
    ///
    /// @param texts the values of the attribute, by the names of the hosts
    public Map<NodeName, T> parse(Map<String, String> texts) {
        var reports = new LinkedHashMap<NodeName, T>();
        texts.forEach((name, text) -> {
            var host = new NodeName(name);
            parser.apply(host, text).ifPresent(it -> reports.put(host, it));
        });
        return reports;
    }

    /// Returns whether publishing this report would change what the hosts read.
    public boolean isNew(NodeName host, T report, Map<NodeName, T> published) {
        return !parser.apply(host, formatter.apply(report))
                .equals(Optional.ofNullable(published.get(host)));
    }

    /// Classifies a report by its age. The clocks of two hosts may differ in either direction.
    public HostReport<T> withAge(NodeName host, T report, Instant now) {
        Duration age = Duration.between(time.apply(report).orElse(now), now).abs();
        return age.compareTo(maxAge) <= 0
                ? new HostReport.Current<>(host, report)
                : new HostReport.Outdated<>(host, report, age);
    }
}
