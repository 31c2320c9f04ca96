package io.systole.scheduler.ban;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.replanning.PlanReview;
import java.util.Optional;

/// Rejects a target whose room may be taken by a VM that is being looked for there.
record ClaimedTarget(PlanReview review) implements TargetRule {
    @Override
    public Optional<BanReason> rejectionOf(Primitive resource, Node target) {
        var situation = review.situation();
        if (!situation.countsCapacity()
                || situation.isActiveOn(resource, target)
                || situation.of(resource).migrations().decidesNode()) return Optional.empty();
        return review.analysis().ledger().isExceededWhileProbing(target, resource)
                ? Optional.of(new BanReason.NoRoom())
                : Optional.empty();
    }
}
