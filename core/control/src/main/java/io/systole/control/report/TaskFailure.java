package io.systole.control.report;

import io.systole.model.NodeName;
import java.util.Optional;

/// A task of `systoled`, or a query, that currently fails, so that Systole's output may be incomplete.
///
/// @param host    the host whose `systoled` reports it; empty if a query for this output has failed
/// @param task    one word, such as `history` or `load`
/// @param problem what does not work, and the cause, as a sentence
/// @param advice  the next step, as a sentence
public record TaskFailure(Optional<NodeName> host, String task, String problem, String advice) {
    /// The task that compares guests with their definitions.
    public static final String GUESTS = "guests";

    public static TaskFailure ofReports(String cause, String advice) {
        return new TaskFailure(
                Optional.empty(),
                "reports",
                "The hosts' reports can't be read (%s), so their checks, loads, Xen domains and failures are unknown."
                        .formatted(cause),
                advice);
    }

    public String summary() {
        return host.map(it -> "systoled on " + it + ": ").orElse("") + problem;
    }

    public String sentence() {
        return summary() + " " + advice;
    }
}
