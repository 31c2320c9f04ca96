package io.systole.scheduler.hold;

import io.systole.scheduler.outage.Interruption;
import java.util.ArrayList;
import java.util.List;

/// Prevents each interruption by the first [HoldRule] that applies to it.
final class InterruptionRules {
    private InterruptionRules() {}

    static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var rules = rules(review);
        var pins = new ArrayList<>(found.pins());
        var bans = new ArrayList<>(found.bans());
        for (Interruption interruption : review.analysis().interruptions())
            rules.stream()
                    .flatMap(rule -> rule.prevent(interruption).stream())
                    .findFirst()
                    .ifPresent(prevention -> {
                        pins.addAll(prevention.pins());
                        bans.addAll(prevention.bans());
                    });
        return new PlanRestrictions(pins, bans);
    }

    /// In the order in which they are asked.
    private static List<HoldRule> rules(PlanReview review) {
        var nodes = new AvailableNodes(review);
        return List.of(
                new StopDuringShutdown(review),
                new RoomByMigration(review, nodes),
                new StopForLackOfRoom(review, nodes),
                new StopWithoutConsent(review),
                new StopBeforeArrival(review));
    }
}
