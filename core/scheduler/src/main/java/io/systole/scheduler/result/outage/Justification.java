package io.systole.scheduler.result.outage;

/// Classifies an outage as forced by a failure, planned with consent, or planned without it.
public enum Justification {
    /// Caused by a failure or loss.
    FORCED,
    /// Planned, with consent by a setting or a request.
    CONSENTED,
    /// Planned, without consent.
    UNASKED
}
