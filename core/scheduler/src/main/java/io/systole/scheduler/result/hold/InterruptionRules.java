package io.systole.scheduler.result.hold;

import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.replanning.AvailableNodes;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayList;
import java.util.List;

/// Prevents each interruption in a plan by the first [HoldRule] that applies to it.
final class InterruptionRules {
    private InterruptionRules() {}

    /// Returns the restrictions that were `found` so far for the next round, together with those that prevent the
    /// interruptions of the reviewed plan.
    static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var rules = rules(review);
        var placements = new ArrayList<>(found.fixedPlacements());
        var bans = new ArrayList<>(found.bans());
        for (Interruption interruption : review.analysis().interruptions())
            rules.stream()
                    .flatMap(rule -> rule.prevent(interruption).stream())
                    .findFirst()
                    .ifPresent(restrictions -> {
                        placements.addAll(restrictions.fixedPlacements());
                        bans.addAll(restrictions.bans());
                    });
        return new PlanRestrictions(placements, bans);
    }

    /// Returns the rules in the order in which they are tried.
    private static List<HoldRule> rules(PlanReview review) {
        var nodes = new AvailableNodes(review);
        return List.of(
                new StopDuringShutdown(review),
                new StopForLackOfRoom(review, nodes),
                new StopWithoutConsent(review),
                new StopBeforeArrival(review));
    }
}
