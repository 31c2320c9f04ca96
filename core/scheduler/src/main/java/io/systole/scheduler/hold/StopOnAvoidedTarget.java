package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.placement.ScoreContribution.Cause;
import java.util.Optional;

/// Prevents that a resource is moved by stop and start because a colocated VM avoids its node after a failed migration. The
/// backoff ends by itself.
record StopOnAvoidedTarget(PlanReview review) implements HoldRule {
    @Override
    public Optional<Prevention> prevent(Interruption interruption) {
        Primitive resource = interruption.resource();
        Node node = interruption.from();
        boolean applies =
                interruption.isRelocation()
                        && review.assignment().of(node).isUsable()
                        && review.running().canBeHeld(resource)
                        && !isBanned(resource, node);
        if (!applies) return Optional.empty();
        return review.running().colocations(resource).stream()
                .filter(it -> it.primary().includes(resource) && !it.score().isNegative())
                .flatMap(it -> it.dependent().primitives().stream())
                .filter(vm -> avoids(vm, node))
                .findFirst()
                .map(vm ->
                        Prevention.by(
                                review.running().hold(resource, new HoldReason.AwaitsRetry(vm))));
    }

    private boolean isBanned(Primitive resource, Node node) {
        return review.assignment().scores(resource).contributions(node).stream()
                .anyMatch(it -> it.cause() == Cause.LOCATION && it.amount().isNegative());
    }

    private boolean avoids(Primitive vm, Node node) {
        return review.situation().of(vm).migrations().avoided().stream()
                .anyMatch(it -> it.target() == node);
    }
}
