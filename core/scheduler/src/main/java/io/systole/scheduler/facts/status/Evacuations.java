package io.systole.scheduler.facts.status;

import io.systole.cib.config.Sbd;
import io.systole.model.Behavior;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.NodeCondition.FencingDemand;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Decides whether resources may migrate away from a node before it is fenced. This concerns nodes that are alive and
/// are fenced only because something failed on them. Under `pacemaker` all other resources go down with the node.
///
/// Under `continuity` healthy resources may migrate away live for a limited time. The time starts with the first migration away
/// from the node after the failure. Before that migration the time does not run, because a failure that was left alone for long
/// requires no haste. When the time is over, the node is fenced even if migrations are still in progress.
///
/// Each migration attempt overwrites the record of the previous attempt, so the time of the first one may be lost. Once a
/// migration has failed, the time therefore counts from the failure on the node.
record Evacuations(SituationBuilder builder) {
    /// Returns the fencing demand for the node, with a deadline for the evacuation if one is allowed.
    ///
    /// @param failedAt when the failure happened, in epoch seconds, or −1
    FencingDemand demand(NodeConditionBuilder node, FencingReason.Failed reason, long failedAt) {
        var fencedAtOnce = new FencingDemand(reason, /* considerPriorityDelay= */ false);
        if (!builder.follows(Behavior.EVACUATE_BEFORE_FENCING)) return fencedAtOnce;
        Duration limit = builder.inventoryBuilder.options().evacuateBeforeFencing();
        boolean alive = node.node.isClusterNode() && node.online && !node.pending && !node.isLost();
        if (!alive || limit.isZero()) return fencedAtOnce;
        // Under SBD without a disk, the watchdog resets the node within seconds.
        if (builder.inventoryBuilder.options().sbd() == Sbd.WATCHDOG_ONLY)
            return new FencingDemand(
                    new FencingReason.FailedUnderWatchdog(reason.resource()),
                    /* considerPriorityDelay= */ false);
        Instant now = builder.inventoryBuilder.now();
        Instant until = evacuationStart(node.node, failedAt).orElse(now).plus(limit);
        if (!now.isBefore(until)) return fencedAtOnce;
        // Ask for a new plan at the deadline.
        builder.inventoryBuilder.changes().at(until);
        return new FencingDemand(reason, /* considerPriorityDelay= */ false, Optional.of(until));
    }

    /// Returns when the time for the evacuation began; empty if no migration has left the node since the failure.
    private Optional<Instant> evacuationStart(Node node, long failedAt) {
        if (failedAt < 0) return Optional.empty();
        return builder.inventoryBuilder.cib().status().nodes().stream()
                .flatMap(state -> state.resources().stream())
                .flatMap(history -> history.entries().stream())
                .filter(entry -> entry.task().isMigration() && entry.lastChange() >= failedAt)
                .filter(entry -> node.name().isSame(entry.attribute("migrate_source", "")))
                .map(entry -> entry.hasFailed() ? Instant.ofEpochSecond(failedAt) : entry.began())
                .min(Instant::compareTo);
    }
}
