package io.systole.pacemaker.handover;

/// The outcome of a command that changes the scheduler or the policy, with its message for the administrator.
public sealed interface HandoverResult {
    record Done(String text) implements HandoverResult {}

    /// The result of `--plan`: what would happen.
    record Planned(String text, boolean needsConsent) implements HandoverResult {}

    /// Nothing has been changed.
    ///
    /// @param remedy what to do instead, or first
    record Refused(String reason, String remedy) implements HandoverResult {}
}
