package io.systole.scheduler.hold;

import io.systole.model.Score;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.need.ServingInstances;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.outage.Justification;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.placement.Holds.Ban;
import io.systole.scheduler.situation.Situation;
import java.util.Optional;

/// Prevents that a VM which must leave a drained node arrives together with the clone instance that it needs. It goes to a
/// node on which another instance runs and stays.
///
/// Not for resources that must run on the first target, nor for members of groups, which have no target of their own.
final class ArrivalWithItsInstance implements HoldRule {
    private final PlanReview review;
    private final Situation situation;
    private final Assignment assignment;

    ArrivalWithItsInstance(PlanReview review) {
        this.review = review;
        this.situation = review.situation();
        this.assignment = review.assignment();
    }

    @Override
    public Optional<Prevention> prevent(Interruption interruption) {
        boolean isForShutdown =
                interruption.justification() != Justification.FORCED
                        && situation.of(interruption.from()).shuttingDown();
        boolean applies = isForShutdown || interruption.justification() == Justification.UNASKED;
        // A ban has no effect on a directed move.
        return applies && !review.holds().moves(interruption.resource())
                ? otherTarget(interruption).map(Prevention::by)
                : Optional.empty();
    }

    private Optional<Ban> otherTarget(Interruption interruption) {
        Primitive resource = interruption.resource();
        Primitive root = interruption.cause().root();
        var target = assignment.node(resource);
        boolean mayChoose =
                resource.isMigratable()
                        && resource.parent().isEmpty()
                        && situation.of(interruption.from()).isDrained()
                        && target.filter(node -> node != interruption.from()).isPresent();
        if (!mayChoose || !(root.top() instanceof Clone)) return Optional.empty();
        if (assignment.scores(resource).of(target.get()).isInfinity()) return Optional.empty();
        for (Node node : assignment.preferredNodes(resource)) {
            boolean isOther = node != target.get() && node != interruption.from();
            if (isOther && isOpen(resource, node) && keepsInstance(node, root))
                return Optional.of(
                        new Ban(resource, target.get(), new BanReason.InstanceNotReady(root)));
        }
        return Optional.empty();
    }

    private boolean isOpen(Primitive resource, Node node) {
        Score score = assignment.scores(resource).of(node);
        return assignment.isAllowed(resource, node)
                && !score.isNegative()
                && assignment.of(node).isUsable();
    }

    private boolean keepsInstance(Node node, Primitive like) {
        var serving = review.serving();
        return ServingInstances.interchangeableWith(like).stream()
                .anyMatch(it ->
                        serving.isReadyOn(it, node)
                                && assignment.node(it).equals(Optional.of(node)));
    }
}
