package io.systole.scheduler.result.hold;

import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Hold.Strength;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.outage.Justification;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.Optional;
import java.util.Set;

/// Prevents interruptions that no setting allows. If web would stop because db moves, holds db, the root of the cause. If the
/// root can't be held, or that would not help, holds web itself.
record StopWithoutConsent(PlanReview review) implements HoldRule {
    @Override
    public Optional<PlanRestrictions> prevent(Interruption interruption) {
        // `UNASKED` means that no setting or request allows the interruption.
        if (interruption.justification() != Justification.UNASKED) return Optional.empty();
        // Holding the root helps only if its move is the cause. That is not so if related resources
        // are rearranged, or if the root is in doubt.
        boolean rootMoves =
                switch (interruption.cause().kind()) {
                    case REARRANGED, IN_DOUBT -> false;
                    default -> true;
                };
        Primitive root = interruption.cause().root();
        boolean holdsRoot =
                rootMoves
                        && root != interruption.resource()
                        && review.running().canBeHeld(root)
                        && !isAnotherReplica(root, interruption.resource())
                        && review.holds().of(root).isEmpty();
        if (isRootHeldFirst(interruption)) return Optional.empty();
        if (!holdsRoot) return hold(interruption, rootMoves).map(PlanRestrictions::by);
        var reason = new HoldReason.Spares(interruption.resource());
        return Optional.of(PlanRestrictions.by(review.running().hold(root, reason)));
    }

    /// Whether this round makes the root keep running, or a dependency that would serve the target. That may spare the resource.
    private boolean isRootHeldFirst(Interruption interruption) {
        Primitive resource = interruption.resource();
        Set<Primitive> firsts =
                switch (interruption.cause().kind()) {
                    case REARRANGED -> Set.of(interruption.cause().root());
                    case TARGET_UNSERVED -> review.constraints().dependencies(resource);
                    default -> Set.of();
                };
        return !firsts.isEmpty()
                && review.analysis().interruptions().stream()
                        .anyMatch(it ->
                                it.resource() != resource
                                        && firsts.contains(it.resource())
                                        && it.cause().root() == it.resource()
                                        && it.justification() == Justification.UNASKED
                                        && hold(it, /* rootMoves= */ false).isPresent());
    }

    /// Holds the interrupted resource. Usually it is enough to keep its node (`KEEP_NODE`). If an earlier round's hold was
    /// not enough, or no move is the cause, the hold also exempts it from orderings (`KEEP_RUNNING`).
    private Optional<Hold> hold(Interruption interruption, boolean rootMoves) {
        Primitive resource = interruption.resource();
        var holds = review.holds();
        // A shutdown is consent to an outage, so it waits only for a cause that ends by itself.
        boolean mayStay =
                !review.situation().of(interruption.from()).shuttingDown()
                        || interruption.cause().kind().endsByItself()
                        || review.situation().of(resource).halfDone().isPresent();
        if (!mayStay || !review.running().canBeHeld(resource) || holds.keepsRunning(resource))
            return Optional.empty();
        boolean isHeld = holds.of(resource).isPresent();
        var strength = isHeld || !rootMoves ? Strength.KEEP_RUNNING : Strength.KEEP_NODE;
        return Optional.of(
                review.running().hold(resource, strength, new HoldReason.Spares(resource)));
    }

    /// Whether `root` belongs to a bundle's replica on another node, while the resource uses the replica on its own node.
    /// The resource does not depend on such a root, so holding the root would not help.
    private boolean isAnotherReplica(Primitive root, Primitive resource) {
        var running = review.running();
        if (!(root.topIncludingBundle() instanceof Bundle bundle) || !running.canBeHeld(resource))
            return false;
        Node home = running.node(resource);
        return running.node(root) != home
                && bundle.replicas().stream()
                        .anyMatch(it -> review.situation().isActiveOn(it.container(), home));
    }
}
