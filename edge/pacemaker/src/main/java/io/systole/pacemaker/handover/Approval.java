package io.systole.pacemaker.handover;

/// How far the administrator lets a command go.
public enum Approval {
    /// `--plan`: nothing is changed.
    PLAN_ONLY,
    /// Only if nothing is stopped, demoted, moved or fenced because of it.
    IF_HARMLESS,
    /// `--yes`
    GIVEN
}
