package io.systole.scheduler.hold;

import io.systole.scheduler.outage.Interruption;
import java.util.Optional;

/// Prevents interruptions of one kind. [InterruptionRules] asks the rules one after another, until one applies.
interface HoldRule {
    /// Empty if the interruption is of another kind.
    Optional<PlanRestrictions> prevent(Interruption interruption);
}
