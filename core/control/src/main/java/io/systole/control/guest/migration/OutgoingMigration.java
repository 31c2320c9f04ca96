package io.systole.control.guest.migration;

import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.transfer.UrgentWork;
import io.systole.scheduler.placement.observe.RunningMigration;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Supervises one `migrate_to` that runs on this host, for [MigrationSupervisor]: raises its allowed pause, or aborts it.
///
/// [#changed] finds in each new CIB whether an abort is allowed. [#update] runs every second, queries the hypervisor, and
/// acts.
final class OutgoingMigration {
    /// How long a migration that is about to end may delay urgent work.
    private static final Duration GRACE = Duration.ofSeconds(2);

    /// How long before its timeout a migration is aborted. At the timeout the agent is killed, after which libvirt may keep
    /// copying and Xen may leave the guest suspended.
    private static final Duration BEFORE_TIMEOUT = Duration.ofSeconds(10);

    /// How long the hypervisor may fail to answer before that is a problem. libvirt doesn't answer during the guest's final
    /// pause, and doesn't know the guest once it has left.
    private static final Duration USUAL_SILENCE = Duration.ofSeconds(15);

    private final RecordedMigration operation;
    private final RunningMigration migration;

    /// The DC that has begun the migration. Another one does not wait for it, and may use another scheduler.
    private final Optional<NodeName> dc;

    /// Whether a cancellation dates from before the migration, and so does not count.
    private final boolean wasCancelled;

    /// The urgent work that has to wait; shared by the migrations of one transition.
    private final BlockedWork blocked;

    private final Hypervisor.Guest guest;
    private final ConvergenceController convergence;
    private final Hypervisor hypervisor;
    private final LocalMigrationReports reports;
    private final Consumer<String> log;
    private final Set<String> logged = new HashSet<>();

    /// Whether an abort would leave the VM running on this host, by the latest CIB.
    private boolean mayAbort;

    /// Whether the migration may be aborted just before its timeout. Unlike `mayAbort`, this is also true while the source is
    /// about to shut down or be fenced.
    private boolean mayEndAtTimeout;

    /// The timeout of the migration. A shutdown of the host may shorten it.
    private Duration timeout;

    /// Whether the CIB has the migration's pending entry, which a join or a clean-up may erase.
    private boolean isRecorded = true;

    /// Whether an operator has cancelled the migration since it began.
    private boolean isCancelled;

    private Optional<AbortReason> againstTarget = Optional.empty();

    /// The work for which earlier attempts have been aborted.
    private List<UrgentWork> earlierAborts = List.of();

    /// When urgent work first called for an abort. [#GRACE] counts from then.
    private Optional<Instant> graceBegan = Optional.empty();

    private Optional<AbortReason> aborted = Optional.empty();
    private Optional<String> problem = Optional.empty();

    /// When the hypervisor last answered; null before the first query.
    private @Nullable Instant answeredAt;

    /// @param before the cluster at the last update before the migration began
    /// @param estimatesEnd whether the hypervisor estimates the end of the whole migration, and not only of the first pass
    OutgoingMigration(
            RecordedMigration operation,
            RunningMigration migration,
            Optional<NodeName> dc,
            Snapshot before,
            BlockedWork blocked,
            Hypervisor.Guest guest,
            boolean estimatesEnd,
            Hypervisor hypervisor,
            LocalMigrationReports reports,
            Consumer<String> log) {
        this.operation = operation;
        this.migration = migration;
        this.dc = dc;
        this.wasCancelled = AbortPolicy.isCancelled(migration, before);
        this.blocked = blocked;
        this.timeout = migration.timeout();
        this.guest = guest;
        this.convergence = new ConvergenceController(migration.maxPause(), estimatesEnd);
        this.hypervisor = hypervisor;
        this.reports = reports;
        this.log = log;
    }

    String resource() {
        return migration.resource();
    }

    /// Returns the urgent work for which the migration has been aborted, if any.
    Optional<UrgentWork> yieldedTo() {
        return aborted.orElse(null) instanceof AbortReason.Delays(var work)
                ? Optional.of(work)
                : Optional.empty();
    }

    /// Returns the blocked work if the other migration belongs to the same transition.
    Optional<BlockedWork> blockedWorkOf(RecordedMigration other) {
        return Optional.of(blocked).filter(_ -> transition(other).equals(transition(operation)));
    }

    /// Returns whether another VM was migrating, too, at the last change of the CIB.
    boolean runsBesideAnother() {
        return blocked.migrating().stream().anyMatch(it -> !it.equals(resource()));
    }

    private static Optional<String> transition(RecordedMigration migration) {
        return migration.entry().transitionKey().map(it -> it.transition() + ":" + it.uuid());
    }

    /// Returns whether the migration is recorded as running, or may be running without a record.
    boolean mayBeRunning(Snapshot now, OperationHistories histories) {
        return isRecorded(histories) || isErased(now, histories);
    }

    private boolean isRecorded(OperationHistories histories) {
        return histories.migrations(resource()).stream()
                .anyMatch(it ->
                        it.isPending() && it.transitionKey().equals(operation.transitionKey()));
    }

    /// Returns whether the record is gone, and no operation of the VM has reported since. A clean-up deletes the VM's history,
    /// and whenever a host joins, the DC rewrites its own. The DC still waits for the result, and plans nothing meanwhile.
    private boolean isErased(Snapshot now, OperationHistories histories) {
        return CibValues.dc(now.document()).equals(dc)
                && (histories.entries(operation.host(), resource()).isEmpty()
                        || AbortPolicy.mayBeHiddenOn(
                                migration.source(), resource(), now.document()));
    }

    /// Returns whether the migration has no record and can't be running any more. Its result may have been erased, too.
    boolean hasEndedUnseen(Instant now) {
        return !isRecorded
                && now.isAfter(migration.since().plus(migration.timeout()).plus(USUAL_SILENCE));
    }

    /// Processes a changed CIB.
    ///
    /// @param earlier the work for which earlier attempts have been aborted
    void changed(Snapshot now, OperationHistories histories, List<UrgentWork> earlier) {
        blocked.changed(now);
        earlierAborts = earlier;
        isRecorded = isRecorded(histories);
        var running = now.observe().runningMigration(resource());
        var obstacle = now.observe().abortObstacle(resource(), migration.source());
        boolean hasObstacleBesidesLeaving =
                obstacle.filter(it -> it != RunningMigration.Obstacle.SOURCE_LEAVES).isPresent();
        // An abort makes `migrate_to` fail. That is harmless only if the same DC still waits for
        // the result, and then probes for the VM by the policy `continuity`.
        mayEndAtTimeout =
                CibValues.dc(now.document()).equals(dc)
                        && operation.isPlannedByContinuity()
                        && (running.isPresent() || (isErased(now, histories) && hasHistories(now)))
                        && !hasObstacleBesidesLeaving;
        mayAbort = mayEndAtTimeout && obstacle.isEmpty();
        timeout = now.observe().timeout(migration);
        isCancelled = !wasCancelled && AbortPolicy.isCancelled(migration, now);
        againstTarget = AbortPolicy.againstTarget(migration, now);
    }

    /// Returns whether the source has a section for histories. It has none in the middle of a rewrite, and after a restart of
    /// its controller.
    private boolean hasHistories(Snapshot now) {
        return CibValues.nodeState(now.document(), migration.source())
                .flatMap(it -> it.child("lrm"))
                .isPresent();
    }

    /// Queries the hypervisor, and raises the allowed pause or aborts the migration if that is due.
    ///
    /// @return the progress, if the hypervisor reports it
    Optional<MigrationProgress> update(Instant now) {
        Optional<Hypervisor.Copying> job = queryJob(now);
        if (aborted.isEmpty()) {
            job.flatMap(it -> convergence.update(it, now)).ifPresent(this::raiseAllowedPause);
            if (mayAbort) reasonToAbort(job, now).ifPresent(this::abort);
            else if (mayEndAtTimeout)
                againstTarget
                        .filter(AbortReason.StaleCopy.class::isInstance)
                        .or(() -> outOfTime(job, now))
                        .ifPresent(this::abort);
        }
        return job.map(Hypervisor.Copying::progress);
    }

    /// Returns the first reason that applies: a cancellation or blocked work, a guest that is too busy to ever finish, or
    /// the approaching timeout. Blocked work may have to wait for the [#GRACE]; a cancellation does not.
    private Optional<AbortReason> reasonToAbort(Optional<Hypervisor.Copying> job, Instant now) {
        if (isCancelled) return Optional.of(new AbortReason.Cancelled());
        if (againstTarget.isPresent()) return againstTarget;
        return AbortPolicy.reason(blocked, earlierAborts, now)
                .filter(_ -> !beginOrContinueGrace(job, now))
                .or(() -> job.filter(it -> convergence.isHopeless(it, now)).map(this::tooBusy))
                .or(() -> outOfTime(job, now));
    }

    /// Returns the progress if memory is being copied. Sets `problem` if the hypervisor has not answered for too long.
    private Optional<Hypervisor.Copying> queryJob(Instant now) {
        if (answeredAt == null) answeredAt = now;
        problem = Optional.empty();
        return switch (hypervisor.job(guest)) {
            case Hypervisor.Copying copying -> {
                answeredAt = now;
                yield Optional.of(copying);
            }
            case Hypervisor.Idle _ -> {
                answeredAt = now;
                yield Optional.empty();
            }
            case Hypervisor.Unknown(var cause, _) -> {
                if (now.isAfter(answeredAt.plus(USUAL_SILENCE))) problem = Optional.of(cause);
                yield Optional.empty();
            }
        };
    }

    /// Returns why the hypervisor has not answered, if that has lasted longer than usual.
    Optional<String> problem() {
        return problem;
    }

    private void raiseAllowedPause(Duration pause) {
        switch (hypervisor.allowPause(guest, pause)) {
            case Hypervisor.Accepted _ -> convergence.allowed(pause);
            case Hypervisor.Refused(var cause) ->
                    logOnce(
                            "pause",
                            "Can't raise the allowed pause of %s: %s. If it does not end, run `virsh migrate-setmaxdowntime DOMAIN %d`."
                                    .formatted(name(), cause, migration.maxPause().toMillis()));
        }
    }

    /// Returns whether urgent work should wait, because the migration is about to end. The first call begins the [#GRACE].
    private boolean beginOrContinueGrace(Optional<Hypervisor.Copying> job, Instant now) {
        if (graceBegan.isEmpty()) graceBegan = Optional.of(now);
        return now.isBefore(graceBegan.get().plus(GRACE))
                && job.filter(it -> convergence.endsWithin(it, GRACE)).isPresent();
    }

    private AbortReason tooBusy(Hypervisor.Copying job) {
        String speed = guest.parameters().getOrDefault("migration_speed", "0");
        boolean isSpeedLimited = LenientParser.atLeast(speed, 0) > 0;
        return new AbortReason.NeedsPause(job.pause(), migration.maxPause(), isSpeedLimited);
    }

    /// Returns a reason to abort if the timeout is near, unless the migration should end with [#GRACE] to spare.
    private Optional<AbortReason> outOfTime(Optional<Hypervisor.Copying> job, Instant now) {
        Duration left = Duration.between(now, migration.since().plus(timeout));
        boolean isLate =
                left.compareTo(BEFORE_TIMEOUT) <= 0
                        && job.filter(it -> convergence.endsWithin(it, left.minus(GRACE)))
                                .isEmpty();
        return isLate ? Optional.of(new AbortReason.OutOfTime(timeout)) : Optional.empty();
    }

    /// Aborts the migration. The report is published first, so that the scheduler has it when the operation's result arrives. A
    /// refused abort is retried, because the agent may not have begun to copy yet.
    private void abort(AbortReason reason) {
        reports.publish(reason.report(operation.transitionKey()));
        switch (hypervisor.abort(guest)) {
            case Hypervisor.Accepted _ -> {
                aborted = Optional.of(reason);
                log.accept("Aborted %s, because %s.".formatted(name(), reason.describe()));
            }
            case Hypervisor.Refused(var cause) ->
                    logOnce(
                            "abort",
                            "Can't abort %s yet, although %s: %s. Retrying every second."
                                    .formatted(name(), reason.describe(), cause));
        }
    }

    /// Returns whether the result of the operation is due to an abort.
    boolean wasAborted() {
        return aborted.isPresent();
    }

    private String name() {
        return "the migration of %s to %s".formatted(resource(), migration.target());
    }

    private void logOnce(String topic, String line) {
        if (logged.add(topic)) log.accept(line);
    }
}
