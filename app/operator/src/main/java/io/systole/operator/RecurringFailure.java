package io.systole.operator;

import java.util.Optional;
import java.util.function.Consumer;

/// Logs a recurring failure without repeating it: only when it begins, changes or ends.
final class RecurringFailure {
    private final Consumer<String> log;
    private Optional<String> reported = Optional.empty();

    RecurringFailure(Consumer<String> log) {
        this.log = log;
    }

    void report(String sentence) {
        if (reported.equals(Optional.of(sentence))) return;
        reported = Optional.of(sentence);
        log.accept(sentence);
    }

    void reportRecovery(String sentence) {
        if (reported.isPresent()) log.accept(sentence);
        reported = Optional.empty();
    }
}
