package io.systole.control.cluster.report;

import java.util.Optional;

/// The result of querying a daemon or a tool: a value, or the reason why it is unknown. So a failure can't pass for an empty
/// result.
public sealed interface Reported<T> {
    record Known<T>(T value) implements Reported<T> {}

    /// @param cause for the operator
    record Unknown<T>(String cause) implements Reported<T> {}

    /// Returns the value, or `other` if it is unknown. For callers that also show [#whyUnknown], or that only add details.
    default T orElse(T other) {
        return this instanceof Known<T>(var value) ? value : other;
    }

    default Optional<String> whyUnknown() {
        return this instanceof Unknown<T>(var cause) ? Optional.of(cause) : Optional.empty();
    }
}
