package io.systole.scheduler.result.hold;

import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import java.util.Optional;

/// A rule that prevents one kind of interruption in the next plan, usually by holding a resource on its node. [InterruptionRules]
/// tries the rules one after another, until one applies.
interface HoldRule {
    /// Returns the restrictions that prevent the interruption; empty if this rule does not apply.
    Optional<PlanRestrictions> prevent(Interruption interruption);
}
