package io.systole.control.cluster.report;

import io.systole.model.NodeName;
import java.time.Duration;
import java.util.Optional;

/// The report of one [ReportType] from one host: current, too old to rely on, or unknown.
public sealed interface HostReport<T> {
    NodeName host();

    record Current<T>(NodeName host, T value) implements HostReport<T> {}

    /// The report is older than its type allows: `systoled` has ended or hangs, or the clock of the host is wrong.
    record Outdated<T>(NodeName host, T value, Duration age) implements HostReport<T> {}

    /// @param cause for the operator, to be used within a sentence
    record Unknown<T>(NodeName host, String cause) implements HostReport<T> {}

    /// Returns the value if it is current.
    default Optional<T> current() {
        return this instanceof Current<T>(_, var value) ? Optional.of(value) : Optional.empty();
    }

    /// Returns the value, however old it is.
    default Optional<T> latest() {
        return this instanceof Outdated<T>(_, var value, _) ? Optional.of(value) : current();
    }
}
