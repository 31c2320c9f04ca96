package io.systole.control.request.service;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.control.cluster.workflow.ForcedMigrations;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// The source's part in the watch of a migrating service: it knows that the service was up, and is the first to look from outside.
/// Not thread-safe.
final class Departure {
    /// Leaves time to write a note while commands still wait for the watch.
    private static final Duration OVERDUE = ArrivalWatch.LIMIT.minusSeconds(5);

    private final NodeName self;
    private final String vm;
    private final boolean isForced;
    private boolean isReached;
    private Optional<Instant> leftAt = Optional.empty();
    private Optional<FailedCheck> missingVerdict = Optional.empty();

    /// @param wasWitnessed whether another host has reached the service here
    Departure(NodeName self, String vm, boolean wasWitnessed, Element document) {
        this.self = self;
        this.vm = vm;
        this.isReached = !wasWitnessed;
        this.isForced = ForcedMigrations.isForced(document, self, vm);
    }

    /// Returns the announcement; empty once the watch is over.
    ///
    /// @param passesOutside whether another host than the new one has reached the service there
    Optional<ArrivalWatch> advance(
            CheckedVms vms, PeerReports peers, boolean passesOutside, Instant now) {
        Optional<NodeName> target = vms.host(vm).filter(it -> !it.equals(self));
        if (leftAt.isEmpty() && (target.isPresent() || !vms.isMigrating(vm)))
            leftAt = Optional.of(now);
        // Without its own network this host can't tell.
        isReached |=
                (target.isPresent() && passesOutside) || vms.networkDefect(vm, self).isPresent();
        boolean isOver =
                vms.note(vm).isPresent()
                        || vms.hasEnded(vm)
                        || CibValues.isShuttingDown(vms.cluster.document(), self)
                        || (vms.host(vm).equals(Optional.of(self)) && !vms.isMigrating(vm))
                        || target.filter(it -> !peers.owesVerdict(it, vm)).isPresent()
                        || leftAt.filter(it ->
                                        Duration.between(it, now)
                                                        .abs()
                                                        .compareTo(ArrivalWatch.LIMIT)
                                                > 0)
                                .isPresent();
        if (isOver) return Optional.empty();
        boolean isOverdue =
                !passesOutside && leftAt.filter(it -> it.plus(OVERDUE).isBefore(now)).isPresent();
        missingVerdict =
                target.filter(_ -> isOverdue)
                        .map(it ->
                                new FailedCheck(
                                        vm,
                                        it,
                                        now.truncatedTo(ChronoUnit.SECONDS),
                                        FailedCheck.Occasion.MIGRATION,
                                        /* hasRun= */ false,
                                        "%s does not reach it, and systoled on %s has given no verdict"
                                                .formatted(self, it)));
        return Optional.of(
                ArrivalWatch.of(
                        now,
                        isReached
                                ? ArrivalWatch.Stage.REACHED
                                : isForced
                                                || vms.isRecovering()
                                                || vms.cluster.policy() != Policy.CONTINUITY
                                        ? ArrivalWatch.Stage.UNREACHED
                                        : ArrivalWatch.Stage.HELD,
                        isForced));
    }

    /// Returns the note for a watch that is about to end without a result.
    Optional<FailedCheck> missingVerdict() {
        return missingVerdict;
    }
}
