package io.systole.control.cluster.report;

import io.systole.model.ForeignText;
import java.util.stream.Stream;

/// The result of one attempt of a service check.
///
/// @param output why it has not passed. A guest may have written it, so it is cut and made printable
public record CheckResult(Outcome outcome, String output) {
    public static final CheckResult PASSED = new CheckResult(Outcome.PASSED, "");
    private static final int LONGEST = 400;

    public enum Outcome {
        PASSED,
        /// The server is alive, but does not serve: it is starting, full, or has blocked this host. A restart would only do harm.
        DEGRADED,
        FAILED,
        /// The check could not run, which says nothing about the service.
        NOT_CHECKED
    }

    public CheckResult {
        output =
                ForeignText.plain(
                                output.substring(0, Math.min(output.length(), LONGEST))
                                        .replaceAll("\\s", " ")
                                        .replaceAll("[^ -~]", "?"))
                        .strip();
    }

    public static CheckResult failed(String output) {
        return new CheckResult(Outcome.FAILED, output);
    }

    public static CheckResult degraded(String output) {
        return new CheckResult(Outcome.DEGRADED, output);
    }

    public static CheckResult notChecked(String output) {
        return new CheckResult(Outcome.NOT_CHECKED, output);
    }

    public boolean hasPassed() {
        return outcome == Outcome.PASSED;
    }

    public boolean hasFailed() {
        return outcome == Outcome.FAILED;
    }

    public boolean hasRun() {
        return outcome != Outcome.NOT_CHECKED;
    }

    public String format() {
        return outcome + " " + output;
    }

    /// An outcome of a later version counts as not checked.
    public static CheckResult parse(String text) {
        String[] words = (text + " ").split(" ", 2);
        return new CheckResult(
                Stream.of(Outcome.values())
                        .filter(it -> it.name().equals(words[0]))
                        .findFirst()
                        .orElse(Outcome.NOT_CHECKED),
                words[1]);
    }
}
