package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.ExitCode;
import io.systole.model.Task;
import java.util.List;
import java.util.Optional;

/// Interprets the history entries that one node has recorded for a resource since a migration attempt. Below, "since" and "later"
/// always refer to that attempt. An *answer* is a result that shows whether the resource runs on the node, such as that of a
/// probe or a stop.
///
/// The queries are the evidence from which [UncertainMigrations] concludes where the resource runs. Two special monitors
/// count as probes here: an [ArrivalMonitor] checks a VM after its migration, and a [ChangeMonitor] after a change of its
/// parameters. A history has one entry for the latest probe or stop, so each of these replaces the one before.
final class NodeReport {
    private final RecordedMigration attempt;
    private final String host;
    private final List<HistoryEntry> entries;

    /// This node's own record of the attempt: the attempt's entry or, on the source, the matching `migrate_to`. A later
    /// migration on the same route may have replaced that.
    private final Optional<HistoryEntry> ownEntry;

    NodeReport(RecordedMigration attempt, String host, OperationHistories status) {
        this.attempt = attempt;
        this.host = host;
        this.entries = status.entries(host, attempt.resource());
        this.ownEntry =
                host.equalsIgnoreCase(attempt.host())
                        ? Optional.of(attempt.entry())
                        : attempt.route()
                                .filter(_ -> attempt.leaves(host))
                                .flatMap(route -> status.departure(attempt.resource(), route))
                                .filter(it ->
                                        HistoryOrder.compareAcrossNodes(it, attempt.entry()) <= 0);
    }

    /// Whether another start or migration has begun on the node since, so that the attempt no longer matters.
    boolean isSettled() {
        return entries.stream()
                .anyMatch(it -> isStartOrMigration(it) && isLater(it) && !isArrival(it));
    }

    private static boolean isStartOrMigration(HistoryEntry entry) {
        return entry.is(Task.START) || entry.task().isMigration();
    }

    /// Whether the entry is this attempt's `migrate_from`.
    private boolean isArrival(HistoryEntry entry) {
        return attempt.goesTo(host) && attempt.hasArrival(entry);
    }

    /// Whether the resource has certainly arrived on the node, even if `migrate_to` failed.
    boolean hasArrived() {
        return entries.stream().anyMatch(this::provesArrival);
    }

    private boolean provesArrival(HistoryEntry entry) {
        return isArrival(entry) && entry.succeeded() && isLater(entry);
    }

    /// Whether the resource seems to run on the node, although no arrival was recorded and no [ArrivalMonitor] has completed
    /// since. A [ChangeMonitor] counts as one, because it replaces that entry.
    boolean isUnconfirmedArrival() {
        return answer() == ProbeAnswer.RUNS
                && !hasArrived()
                && entries.stream()
                        .noneMatch(entry ->
                                (ArrivalMonitor.isResult(entry) || ChangeMonitor.isResult(entry))
                                        && entry.isCompleted()
                                        && isLater(entry));
    }

    boolean hasStopped() {
        for (HistoryEntry entry : entries)
            if (entry.is(Task.STOP) && entry.succeeded() && isLater(entry)) return true;
        return false;
    }

    /// Whether any operation has completed on the node since, so that the state needn't be concluded from the migration.
    boolean hasNewerResult() {
        return entries.stream()
                .anyMatch(it ->
                        isAnswer(it)
                                || (isStartOrMigration(it) && it.isCompleted() && isLater(it)));
    }

    /// Whether a monitor or a probe that expected the resource has answered on the node since. No such operation runs for a
    /// leftover domain. After a kept change, the probes that follow a failed migration expect it everywhere.
    boolean wasExpectedSince() {
        return entries.stream()
                .filter(it ->
                        it.isRecurring()
                                || ChangeMonitor.isResult(it)
                                || ArrivalMonitor.isResult(it)
                                || (it.isProbe()
                                        && it.expectedExitCode() == ExitCode.OK
                                        && !(it.isAfterKeptChange()
                                                && it.note() instanceof Note.MigrationFailures)))
                .anyMatch(this::isAnswer);
    }

    /// Whether the node has no result at all, not even from before the attempt.
    boolean isEmpty() {
        return entries.stream().allMatch(it -> it.isPending() && it.isProbe());
    }

    /// Returns the node's newest answer, or `OPEN` if it has yet to be probed. A successful arrival counts as `RUNS`. It may be that of a
    /// later attempt, because a join restores the record of a failed `migrate_to` in place of the successful one.
    ProbeAnswer answer() {
        return HistoryOrder.newest(entries, it -> isAnswer(it) || provesArrival(it))
                .map(NodeReport::meaning)
                .orElse(ProbeAnswer.OPEN);
    }

    /// Returns when the node last answered, in epoch seconds; 0 if it has not.
    long answeredAt() {
        return HistoryOrder.newest(entries, this::isAnswer)
                .map(HistoryEntry::lastChange)
                .orElse(0L);
    }

    /// Whether the node has sent the resource away, and has not run the stop that ends a migration.
    boolean lacksStop() {
        return hasSentAway() && !hasStopped();
    }

    private boolean hasSentAway() {
        return ownEntry.filter(it -> it.is(Task.MIGRATE_TO) && it.succeeded()).isPresent();
    }

    /// Whether the node was probed again because another host had lost its history. That probe may have replaced the record
    /// of a stop: it runs only on a node where the histories already showed the resource as inactive.
    boolean hasRepeatedProbe() {
        return entries.stream()
                .anyMatch(it -> it.note() instanceof Note.RepeatedProbe && isLater(it));
    }

    /// Whether the node has since recorded only probes that did not find the resource.
    boolean hasNeverSeenIt() {
        return entries.stream()
                .filter(it -> it.isCompleted() && isLater(it))
                .allMatch(it -> it.isProbe() && meaning(it) == ProbeAnswer.ABSENT);
    }

    /// Whether the node was probed because a migration to it had failed, but has no record of that failure. Such a probe
    /// carries the note `MigrationFailures`.
    boolean hasErasedFailure() {
        return entries.stream().noneMatch(it -> isArrival(it) && isLater(it))
                && entries.stream()
                        .anyMatch(
                                it -> isAnswer(it) && it.note() instanceof Note.MigrationFailures);
    }

    /// Whether the entry is a completed stop or monitor from after the attempt. A recurring monitor that reports a failure
    /// is no answer, because the failure may have happened later, unless the resource has left the node.
    private boolean isAnswer(HistoryEntry entry) {
        boolean answers =
                switch (entry.task()) {
                    case Task.STOP -> true;
                    case Task.MONITOR ->
                            !entry.isRecurring()
                                    || meaning(entry) == ProbeAnswer.RUNS
                                    || hasSentAway();
                    default -> false;
                };
        return answers && entry.isCompleted() && isLater(entry) && !isPremature(entry);
    }

    /// Whether the entry is a probe of the target from before the migration has failed. One that was planned for a failure
    /// is not, whatever the hosts' clocks say.
    private boolean isPremature(HistoryEntry entry) {
        return entry.isProbe()
                && !(entry.note() instanceof Note.MigrationFailures)
                && ownEntry.isEmpty()
                && attempt.isDeparture()
                && attempt.hasFailed()
                && HistoryOrder.beginsBeforeEnd(entry, attempt.entry());
    }

    /// Returns what the result of a probe, monitor or stop says about whether the resource runs on its node.
    static ProbeAnswer meaning(HistoryEntry entry) {
        if (entry.is(Task.STOP)) return entry.succeeded() ? ProbeAnswer.ABSENT : ProbeAnswer.FAILED;
        // Whatever a change monitor returns, the guest with the former parameters still runs.
        if (ChangeMonitor.isResult(entry)) return ProbeAnswer.RUNS;
        // An arrival monitor runs where the VM has arrived or was found. Any failure other than
        // "not running" describes only the service in the VM.
        return ArrivalMonitor.isResult(entry) && entry.exitCode() != ExitCode.NOT_RUNNING
                ? ProbeAnswer.RUNS
                : ofExitCode(entry);
    }

    static ProbeAnswer ofExitCode(HistoryEntry entry) {
        return switch (entry.exitCode()) {
            case ExitCode.OK, ExitCode.PROMOTED, ExitCode.DEGRADED, ExitCode.DEGRADED_PROMOTED ->
                    ProbeAnswer.RUNS;
            case ExitCode.NOT_RUNNING -> ProbeAnswer.ABSENT;
            default -> ProbeAnswer.FAILED;
        };
    }

    /// Whether the entry is newer than the attempt. Operations on one node are numbered, so the node's own record of the
    /// attempt is compared first. Entries of different nodes are compared by transition or by time. A tie counts as later
    /// only if the entry also follows the node's own record.
    private boolean isLater(HistoryEntry entry) {
        if (ownEntry.filter(it -> it == entry || it.id().equals(entry.id())).isPresent())
            return false;
        if (ownEntry.isPresent() && !HistoryOrder.isNewer(entry, ownEntry.get())) return false;
        if (host.equalsIgnoreCase(attempt.host())) return true;
        int order = HistoryOrder.compareAcrossNodes(entry, attempt.entry());
        return ownEntry.isPresent() ? order >= 0 : order > 0;
    }
}
