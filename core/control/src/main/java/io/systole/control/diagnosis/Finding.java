package io.systole.control.diagnosis;

import io.systole.control.status.NextStep;
import io.systole.model.Commands;
import java.util.List;
import java.util.Optional;

/// A risk that `systole doctor` or `systole audit` reports, with its severity and the next step.
///
/// @param what   what is found, as a sentence
/// @param reason why it matters, as a sentence
/// @param next   what fixes it, or reports more
public record Finding(Severity severity, String what, String reason, NextStep next) {
    /// The severities, the worst first.
    public enum Severity {
        /// VMs stay down, or are damaged, if a host fails now.
        DANGER,
        /// VMs may be interrupted needlessly.
        WARNING,
        ADVICE
    }

    /// The JSON form.
    public record Data(
            Severity severity,
            String what,
            String why,
            Optional<String> command,
            List<Commands> steps) {}

    Finding(Severity severity, String what, String reason) {
        this(severity, what, reason, NextStep.NONE);
    }

    static Finding danger(String what, String reason, NextStep next) {
        return new Finding(Severity.DANGER, what, reason, next);
    }

    static Finding warning(String what, String reason, NextStep next) {
        return new Finding(Severity.WARNING, what, reason, next);
    }

    static Finding advice(String what, String reason, NextStep next) {
        return new Finding(Severity.ADVICE, what, reason, next);
    }

    /// Returns the reason, what the suggested command interrupts, and what was not simulated.
    public String why() {
        return reason
                + next.caution().map(" As the cluster is now, %s."::formatted).orElse("")
                + next.untried().map(" Because the cluster is large, %s."::formatted).orElse("");
    }

    public Data data() {
        return new Data(severity, what, why(), next.command(), next.steps());
    }
}
