package io.systole.scheduler.result.ban;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.BanReason;
import java.util.Optional;

/// A rule that rejects the target node of a planned start or migration, if that node is not ready for the resource.
/// [UnreadyTargets] turns rejections into bans for the next plan.
interface TargetRule {
    /// Returns why the resource must not go to the target; empty if this rule does not object.
    Optional<BanReason> rejectionOf(Primitive resource, Node target);
}
