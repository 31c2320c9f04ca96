package io.systole.pacemaker.handover;

/// How much the administrator allows a `systole scheduler` command to do.
public enum Approval {
    /// `--plan`: nothing is changed.
    PLAN_ONLY,
    /// Proceed only if nothing is stopped, demoted, moved or fenced as a result.
    IF_HARMLESS,
    /// `--yes`: the administrator accepts what the change leads to.
    GIVEN
}
