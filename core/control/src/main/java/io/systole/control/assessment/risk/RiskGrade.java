package io.systole.control.assessment.risk;

import io.systole.control.assessment.risk.Finding.Severity;
import io.systole.control.assessment.risk.Protection.Level;
import io.systole.control.assessment.risk.Protection.Urgency;

/// How serious a kind of risk is. It fixes both the verdict of `status` and the severity in `doctor`, so that they agree.
enum RiskGrade {
    STANDSTILL(Level.UNPROTECTED, Urgency.EMERGENCY, Severity.DANGER),
    NO_RECOVERY(Level.UNPROTECTED, Urgency.USUAL, Severity.DANGER),
    EMERGENCY(Level.AT_RISK, Urgency.EMERGENCY, Severity.DANGER),
    DANGER(Level.AT_RISK, Urgency.USUAL, Severity.DANGER),
    REQUESTED_STOP(Level.AT_RISK, Urgency.REQUESTED, Severity.DANGER),
    /// A danger that is expected of a maintenance, and ends with it.
    TEMPORARY_DANGER(Level.IN_MAINTENANCE, Urgency.USUAL, Severity.DANGER),
    REQUESTED_SHUTDOWN(Level.IN_MAINTENANCE, Urgency.REQUESTED, Severity.WARNING),
    MAINTENANCE(Level.IN_MAINTENANCE, Urgency.USUAL, Severity.ADVICE),
    WARNING(Level.PROTECTED, Urgency.USUAL, Severity.WARNING),
    ADVICE(Level.PROTECTED, Urgency.USUAL, Severity.ADVICE);

    final Level level;
    final Urgency urgency;
    final Severity severity;

    RiskGrade(Level level, Urgency urgency, Severity severity) {
        this.level = level;
        this.urgency = urgency;
        this.severity = severity;
    }
}
