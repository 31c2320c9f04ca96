package io.systole.scheduler.facts.migrationhistory;

import static io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place.HERE;
import static io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place.LEFTOVER;
import static io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place.NOT_HERE;

import io.systole.cib.status.RecordedMigration;
import io.systole.model.ExitCode;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Gap;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place;
import io.systole.scheduler.facts.transfer.TransferMode;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Handles the cases in which the probe results of source and target mislead about where a VM runs after a migration.
/// [UncertainMigrations] applies these rules before [LocationDecision]. A *copy* is a domain of the VM on one host; during a
/// migration both hosts have one.
///
/// A conclusion gives the VM's [Place] on both hosts, and the [Gap]: the evidence that is still missing. A name in the
/// last column is the `MigrationState` that results.
///
/// | finding | why the answers mislead | conclusion |
/// |---|---|---|
/// | `migrate_from` could not even look for the guest | on such a target every probe says "not running", and every stop succeeds | `Unseen` |
/// | the failure of `migrate_from` is erased, the source is gone, and no host has seen the guest since | the target's agent may be unable to look for the guest | `Unseen` |
/// | no `migrate_from` was run, the target does not find the guest, and no other host has it | the target's agent may be unable to look for the guest | `AwaitingArrival` |
/// | `migrate_to` was killed, and neither host reports the guest absent | libvirt may still be copying | `StillCopying` |
/// | the migration has failed, and the source is gone without an answer | the copy on the target may be incomplete | that copy is stopped |
/// | a post-copy migration has failed after it may have begun, and the guest is on the source | the guest may be paused forever, without its memory | the VM is restarted |
final class EvidenceRules {
    /// Exit codes of an agent that has rejected its parameters or missed a file before it looked for the guest.
    private static final Set<Integer> REFUSALS =
            Set.of(
                    ExitCode.INVALID_PARAMETER,
                    ExitCode.INSUFFICIENT_PRIVILEGES,
                    ExitCode.NOT_INSTALLED,
                    ExitCode.NOT_CONFIGURED);

    /// How long a migration may continue after its agent has ended, unless the [TransferMode] lets it outlive the agent.
    private static final Duration MAX_SETTLING_TIME = Duration.ofSeconds(20);

    /// The bounds of the pause between two rounds of probes while libvirt may still be copying.
    private static final long SHORTEST_PAUSE_SECONDS = 5;

    private static final long LONGEST_PAUSE_SECONDS = 60;

    /// How long to wait for `systoled` to report the error of a failed migration, or the state of a domain.
    static final long REPORT_SECONDS = 15;

    /// One end of the migration, and what it has reported since. The answer `OPEN` means that it has not been probed yet,
    /// and `FAILED` that the VM has failed there or its state is unknown. The source *lacks its stop* if `migrate_to` has
    /// succeeded, but the stop that ends a migration has not run there.
    ///
    /// @param wasSeenRunning whether its hypervisor has reported a running guest, which is therefore complete
    record End(Node node, NodeReachability reach, NodeReport report, boolean wasSeenRunning) {
        boolean isReachable() {
            return reach == NodeReachability.REACHABLE;
        }

        boolean says(ProbeAnswer answer) {
            return isReachable() && report.answer() == answer;
        }

        boolean mayHaveGuest() {
            return says(ProbeAnswer.RUNS) || says(ProbeAnswer.FAILED);
        }
    }

    private final InventoryBuilder inventory;
    private final Primitive resource;

    /// The recorded half of the migration: a departure (`migrate_to`) or an arrival (`migrate_from`). It is *denied* if the
    /// source's agent has reported that the VM did not leave, and *answered* if the agent has exited by itself.
    private final RecordedMigration attempt;

    private final End source;
    private final End target;
    private final List<NodeReport> reports;
    private final TransferMode transfer;

    /// @param reports the reports of all nodes
    EvidenceRules(
            InventoryBuilder inventory,
            Primitive resource,
            RecordedMigration attempt,
            End source,
            End target,
            List<NodeReport> reports) {
        this.inventory = inventory;
        this.resource = resource;
        this.attempt = attempt;
        this.source = source;
        this.target = target;
        this.reports = reports;
        this.transfer = TransferMode.of(inventory.parameters(resource, Optional.of(source.node())));
    }

    /// Returns the conclusion of the first rule that applies; empty if the probe results can be trusted. They can after a
    /// successful arrival, and for the connection to a remote node, which has no guest to copy.
    Optional<MigrationConclusion> conclusion() {
        if (resource.isConnection() || target.report().hasArrived()) return Optional.empty();
        return unseen().or(this::arrivalDue)
                .or(this::stillCopying)
                .or(this::withoutSource)
                .or(this::brokenPostCopy);
    }

    /// Returns the target if its copy must be stopped should the source never answer. After a failed migration that copy may
    /// be paused and incomplete, and a probe would still report it as running. There is no suspicion if
    ///
    /// - the hypervisor has seen the guest run, unless the source may still have had a part of its memory;
    /// - an earlier plan has taken that copy for the VM; or
    /// - the target has lost its history, and the source is down. Without fencing the source's record stays until it
    ///   returns, and the VM may have been started on the target long since.
    Optional<Node> suspectCopy() {
        boolean isSuspect =
                (mayHaveBrokenPostCopy() || (attempt.isDenied() && !target.wasSeenRunning()))
                        && !target.report().wasExpectedSince()
                        && !(source.reach() == NodeReachability.DOWN && target.report().isEmpty());
        return Optional.of(target.node())
                .filter(_ -> isSuspect && target.isReachable() && !target.says(ProbeAnswer.ABSENT));
    }

    /// Rows 1 and 2 of the table. The VM is assumed to run on the target, although that host can't confirm it.
    private Optional<MigrationConclusion> unseen() {
        boolean applies =
                (attempt.isDeparture()
                                ? hasErasedArrivalFailure()
                                : REFUSALS.contains(attempt.entry().exitCode()))
                        && target.isReachable()
                        && !target.says(ProbeAnswer.RUNS)
                        && !source.says(ProbeAnswer.RUNS);
        if (!applies) return Optional.empty();
        List<Node> toProbe = ends().filter(it -> it.says(ProbeAnswer.OPEN)).map(End::node).toList();
        return conclude(
                /* atSource= */ NOT_HERE, /* atTarget= */ HERE, Gap.SIGHT_OF_TARGET, toProbe);
    }

    /// Whether the guest has left the source, and the entry of the failed `migrate_from` is gone. Only the count of failed
    /// migrations, noted in the step number of the target's probe, still shows the failure. `migrate_from` can't be repeated
    /// without the source. A clean-up erases the note, too.
    private boolean hasErasedArrivalFailure() {
        return source.report().lacksStop()
                && !source.isReachable()
                && resource.agent().isLibvirtOrXen()
                && target.report().hasErasedFailure()
                && reports.stream().allMatch(NodeReport::hasNeverSeenIt);
    }

    /// Row 3 of the table. The VM counts as being on both hosts until `migrate_from` has run.
    ///
    /// A migration that ended long ago leaves the same entries, if the VM was later stopped and probed again. So the rule
    /// does not apply once the source has had a repeated probe. A repeated probe of the target proves nothing, because the
    /// target is also probed again when the source has lost its history.
    private Optional<MigrationConclusion> arrivalDue() {
        boolean applies =
                attempt.isDeparture()
                        && source.report().lacksStop()
                        && !source.report().hasRepeatedProbe()
                        && resource.agent().isLibvirtOrXen()
                        && !resource.options().unmanaged()
                        && source.says(ProbeAnswer.ABSENT)
                        && target.says(ProbeAnswer.ABSENT)
                        && !target.report().hasStopped()
                        && reports.stream().noneMatch(it -> it.answer() == ProbeAnswer.RUNS);
        if (!applies) return Optional.empty();
        return conclude(
                /* atSource= */ HERE, /* atTarget= */ HERE, Gap.ARRIVAL, /* toProbe= */ List.of());
    }

    /// Row 4 of the table. Requests new probes of both hosts, at intervals that grow with the time since `migrate_to` ended.
    private Optional<MigrationConclusion> stillCopying() {
        boolean wasKilled = attempt.isDeparture() && attempt.hasFailed() && !attempt.isAnswered();
        if (!wasKilled || !source.mayHaveGuest() || !target.mayHaveGuest()) return Optional.empty();
        long answeredAt = Math.min(source.report().answeredAt(), target.report().answeredAt());
        long secondsAfterKill = answeredAt - attempt.entry().end();
        if (!transfer.outlivesAgent() && secondsAfterKill >= MAX_SETTLING_TIME.toSeconds())
            return Optional.empty();
        long pause =
                Math.clamp(secondsAfterKill / 10, SHORTEST_PAUSE_SECONDS, LONGEST_PAUSE_SECONDS);
        boolean isDue = inventory.now().getEpochSecond() - pause >= answeredAt;
        // Ask for a new plan when the pause ends, unless the answer is dated implausibly far ahead.
        if (!isDue && answeredAt <= inventory.now().plus(Duration.ofDays(1)).getEpochSecond())
            inventory.changes().at(Instant.ofEpochSecond(answeredAt + pause));
        return conclude(
                /* atSource= */ HERE,
                /* atTarget= */ NOT_HERE,
                Gap.END_OF_COPY,
                isDue ? ends().map(End::node).toList() : List.of());
    }

    /// Row 5 of the table. On a lost source the guest counts as running until that host is fenced.
    private Optional<MigrationConclusion> withoutSource() {
        if (source.isReachable()
                || source.report().answer() == ProbeAnswer.ABSENT
                || suspectCopy().isEmpty()) return Optional.empty();
        return conclude(
                /* atSource= */ source.reach() == NodeReachability.LOST ? HERE : NOT_HERE,
                /* atTarget= */ LEFTOVER,
                Gap.NONE,
                /* toProbe= */ List.of());
    }

    /// Row 6 of the table. There is no restart if libvirt's error shows that nothing was copied.
    private Optional<MigrationConclusion> brokenPostCopy() {
        boolean applies =
                isPostCopy()
                        && attempt.isDeparture()
                        && attempt.hasFailed()
                        && source.mayHaveGuest()
                        && !target.says(ProbeAnswer.OPEN);
        if (!applies) return Optional.empty();
        if (attempt.isDenied() && !target.mayHaveGuest()) {
            if (EarlyFailure.isReported(attempt.entry())) return Optional.empty();
            if (awaitsReport())
                return conclude(
                        /* atSource= */ HERE,
                        /* atTarget= */ NOT_HERE,
                        Gap.ANSWER,
                        /* toProbe= */ List.of());
        }
        return conclude(
                        /* atSource= */ HERE,
                        /* atTarget= */ target.mayHaveGuest() ? LEFTOVER : NOT_HERE,
                        Gap.NONE,
                        /* toProbe= */ List.of())
                .map(MigrationConclusion::damaged);
    }

    /// Whether to wait for `systoled` to report libvirt's error. The report comes only after the failure is recorded, so the
    /// probes may finish first. While it waits, this method asks for a new plan at the end of the wait. The age of the
    /// failure is negative if the source's clock is ahead.
    private boolean awaitsReport() {
        long age = inventory.now().getEpochSecond() - attempt.entry().end();
        boolean awaits =
                attempt.isPlannedByContinuity()
                        && attempt.entry().report().isEmpty()
                        && age > -REPORT_SECONDS
                        && age < REPORT_SECONDS;
        if (awaits) inventory.changes().at(inventory.now().plusSeconds(REPORT_SECONDS - age));
        return awaits;
    }

    /// Whether a post-copy migration may have stopped halfway. If `migrate_to` has returned "not running", the guest had
    /// left before this attempt, so nothing was half copied.
    private boolean mayHaveBrokenPostCopy() {
        return attempt.isDeparture()
                && isPostCopy()
                && !attempt.entry().succeeded()
                && !attempt.foundNothingToMigrate();
    }

    private boolean isPostCopy() {
        return transfer == TransferMode.POST_COPY;
    }

    private Stream<End> ends() {
        return Stream.of(source, target);
    }

    private Optional<MigrationConclusion> conclude(
            Place atSource, Place atTarget, Gap gap, List<Node> toProbe) {
        Map<Node, Place> places = new LinkedHashMap<>();
        places.put(source.node(), atSource);
        places.put(target.node(), atTarget);
        var ends = new MigrationAttempt(source.node(), target.node(), attempt.entry().began());
        return Optional.of(
                new MigrationConclusion(
                        places,
                        gap,
                        toProbe,
                        Optional.of(ends),
                        /* unconfirmed= */ Optional.empty(),
                        /* suspectCopy= */ Optional.empty(),
                        /* isDamaged= */ false));
    }
}
