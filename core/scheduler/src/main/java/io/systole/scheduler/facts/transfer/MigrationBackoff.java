package io.systole.scheduler.facts.transfer;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.cib.status.RetainedMigrationError;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Decides how long a target is avoided after live migrations to it have failed, separately for each resource and
/// target.
///
/// The number of failures in a row is encoded in step numbers ([AnnotatedStepNumber]), and so is kept in the history. The entries
/// of the migration carry it, and so does the probe that follows on the target, because the probe's entry remains when
/// another target is tried. A failed operation without the number counts as one failure. An attempt does not count if `systoled`
/// has aborted it, for other work or on request.
///
/// @param status the histories of all nodes
public record MigrationBackoff(OperationHistories status, InventoryBuilder inventoryBuilder) {
    /// Returns the targets to which the last migration has failed, in natural name order. The end of each backoff is passed
    /// to the inventory, so that the scheduler is called again then. Times in a `long` are epoch seconds, and 0 means
    /// never.
    ///
    /// @param name the resource's name in the histories
    public List<AvoidedTarget> of(Primitive resource, String name) {
        // Most resources have neither a migration nor a failure in their histories.
        if (status.isUneventful(name)) return List.of();
        var failed = new ArrayList<AvoidedTarget>();
        var all =
                status.migrations(name).stream().filter(RecordedMigration::namesBothNodes).toList();
        for (Node target : inventoryBuilder.nodes())
            avoidance(resource, name, target, all).ifPresent(failed::add);
        return List.copyOf(failed);
    }

    /// Returns the backoff of one target; empty if no migration to it has failed since the last success or start.
    ///
    /// @param all the recorded migrations to any target
    private Optional<AvoidedTarget> avoidance(
            Primitive resource, String name, Node target, List<RecordedMigration> all) {
        var attempts =
                all.isEmpty()
                        ? all
                        : all.stream().filter(it -> it.goesTo(target.name().value())).toList();
        long failedAt = lastFailure(name, target, attempts);
        if (failedAt <= 0 || lastSuccess(attempts) > failedAt) return Optional.empty();
        Optional<HistoryEntry> start = lastStart(name);
        long started = start.map(HistoryEntry::lastChange).orElse(0L);
        boolean wasRestarted = started >= failedAt && isPostCopy(resource);
        // A start after the failure ends the backoff, except under post-copy. There the backoff
        // begins when that start has ended.
        if (started > failedAt && !wasRestarted) return Optional.empty();
        long backoffStart = wasRestarted ? start.orElseThrow().end() : failedAt;
        Optional<RecordedMigration> lastFailed =
                attempts.stream()
                        .filter(RecordedMigration::hasFailed)
                        .max(Comparator.comparingLong(it -> it.entry().end()));
        boolean wasAborted = lastFailed.filter(it -> it.entry().wasAborted()).isPresent();
        // The number in a step includes its own attempt, which does not count if it was
        // aborted.
        int failures =
                wasAborted
                        ? notedFailures(lastFailed.get().entry()) - 1
                        : failures(name, target, attempts);
        if (failures <= 0) return Optional.empty();
        // An aborted attempt starts no new backoff, and the earlier one had ended when that
        // attempt began.
        Instant until =
                wasAborted
                        ? lastFailed.get().entry().began()
                        : Instant.ofEpochSecond(backoffStart).plus(backOff(resource, failures));
        boolean isOver = wasAborted || !inventoryBuilder.now().isBefore(until);
        if (!isOver) inventoryBuilder.changes().at(until);
        return Optional.of(
                new AvoidedTarget(
                        target,
                        failures,
                        until,
                        isOver,
                        /* hasMigratedSince= */ lastSuccess(all) > failedAt,
                        wasRestarted,
                        /* lastFailure= */ lastFailed
                                .filter(_ -> !wasAborted)
                                .map(RecordedMigration::entry),
                        /* lastingError= */ RetainedMigrationError.of(
                                inventoryBuilder.cib().root(),
                                status,
                                name,
                                target.name().value())));
    }

    /// Whether the resource migrates with post-copy. A failure of such a migration causes a restart. If that restart ended
    /// the backoff, the next failure and restart would follow at once.
    private boolean isPostCopy(Primitive resource) {
        return TransferMode.of(inventoryBuilder.parameters(resource, Optional.empty()))
                == TransferMode.POST_COPY;
    }

    /// Returns `migration-backoff`, doubled for each failure after the first, up to `migration-backoff-max`.
    private static Duration backOff(Primitive resource, int failures) {
        var options = MigrationOptions.of(resource);
        Duration backOff = options.backOff();
        for (int i = 1; i < failures && backOff.compareTo(options.longestBackOff()) < 0; i++)
            backOff = backOff.multipliedBy(2);
        return backOff.compareTo(options.longestBackOff()) < 0 ? backOff : options.longestBackOff();
    }

    /// Returns how many migrations to the target have failed in a row: the highest number in any note, and at least 1.
    private int failures(String name, Node target, List<RecordedMigration> attempts) {
        int failures = 1;
        for (RecordedMigration attempt : attempts)
            if (attempt.hasFailed()) failures = Math.max(failures, notedFailures(attempt.entry()));
        for (HistoryEntry probe : failureProbes(target, name))
            failures = Math.max(failures, notedFailures(probe));
        return failures;
    }

    /// Returns probes of the target that were made because a migration to it had failed.
    private List<HistoryEntry> failureProbes(Node target, String name) {
        var probes = new ArrayList<HistoryEntry>();
        for (HistoryEntry entry : status.entries(target.name().value(), name))
            if (entry.isProbe() && notedFailures(entry) > 0) probes.add(entry);
        return probes;
    }

    private static int notedFailures(HistoryEntry entry) {
        return entry.note() instanceof Note.MigrationFailures(int inARow) ? inARow : 0;
    }

    private long lastFailure(String name, Node target, List<RecordedMigration> attempts) {
        long last = 0;
        for (RecordedMigration attempt : attempts) {
            if (attempt.hasFailed()) last = Math.max(last, attempt.entry().end());
        }
        for (HistoryEntry probe : failureProbes(target, name))
            last = Math.max(last, probe.lastChange());
        return last;
    }

    private static long lastSuccess(List<RecordedMigration> attempts) {
        long last = 0;
        for (RecordedMigration attempt : attempts) {
            if (!attempt.isDeparture() && attempt.entry().succeeded())
                last = Math.max(last, attempt.entry().lastChange());
        }
        return last;
    }

    /// Returns the latest successful start on any node. Migration failures before it normally no longer count.
    private Optional<HistoryEntry> lastStart(String name) {
        return status.nodes().stream()
                .flatMap(host -> status.entries(host, name).stream())
                .filter(it -> it.is(Task.START) && it.succeeded())
                .max(Comparator.comparingLong(HistoryEntry::lastChange));
    }
}
