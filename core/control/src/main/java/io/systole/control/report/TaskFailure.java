package io.systole.control.report;

import io.systole.model.NodeName;
import java.util.Optional;

/// Something that Systole can't do at present, so that its answers may be incomplete.
///
/// @param host    whose `systoled` reports it; empty if a query for this answer has failed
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
