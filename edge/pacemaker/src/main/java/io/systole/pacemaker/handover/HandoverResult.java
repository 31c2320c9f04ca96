package io.systole.pacemaker.handover;

/// What came of a wish, in sentences for the administrator.
public sealed interface HandoverResult {
    record Done(String text) implements HandoverResult {}

    /// Only what would happen was asked for.
    record Planned(String text, boolean needsConsent) implements HandoverResult {}

    /// Nothing has been changed.
    ///
    /// @param remedy what to do instead, or first
    record Refused(String reason, String remedy) implements HandoverResult {}
}
