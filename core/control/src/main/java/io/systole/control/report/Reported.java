package io.systole.control.report;

import java.util.Optional;

/// The answer of a daemon or a tool that may fail to give one. An empty answer is not the same as none.
public sealed interface Reported<T> {
    record Known<T>(T value) implements Reported<T> {}

    /// @param cause for the operator
    record Unknown<T>(String cause) implements Reported<T> {}

    /// For a caller that also shows [#whyUnknown], or that only adds details.
    default T orElse(T other) {
        return this instanceof Known<T>(var value) ? value : other;
    }

    default Optional<String> whyUnknown() {
        return this instanceof Unknown<T>(var cause) ? Optional.of(cause) : Optional.empty();
    }
}
