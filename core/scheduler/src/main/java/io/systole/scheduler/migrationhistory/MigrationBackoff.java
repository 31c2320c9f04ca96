package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.LenientParser;
import io.systole.model.StepNumber.Note;
import io.systole.scheduler.inventory.InventoryBuilder;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Decides how long a target is avoided after live migrations to it have failed, separately for each resource and
/// target.
///
/// The number of failures in a row is part of step numbers ([StepNumber]) and thereby of the history. It is in the
/// entries of the migration and of the probe of the target after it. The probe's entry remains when another target is
/// tried. A failed operation without this number counts as one failure.
public final class MigrationBackoff {
    private final StatusIndex status;
    private final InventoryBuilder inventoryBuilder;

    public MigrationBackoff(StatusIndex status, InventoryBuilder inventoryBuilder) {
        this.status = status;
        this.inventoryBuilder = inventoryBuilder;
    }

    /// Targets to which the last migration has failed, in natural name order. The end of each pause is recorded as an
    /// instant at which results may change.
    ///
    /// @param name the resource's name in the histories
    public List<AvoidedTarget> of(Primitive resource, String name) {
        if (status.isUneventful(name)) return List.of();
        var options = MigrationOptions.of(resource);
        var failed = new ArrayList<AvoidedTarget>();
        var all = attempts(name);
        for (Node target : inventoryBuilder.nodes()) {
            var attempts =
                    all.isEmpty()
                            ? all
                            : all.stream().filter(it -> it.goesTo(target.name().value())).toList();
            long last = lastFailure(name, target, attempts);
            if (last <= 0 || lastSuccess(attempts) > last) continue;
            int failures = failures(name, target, attempts);
            Instant until = Instant.ofEpochSecond(last).plus(backOff(options, failures));
            boolean isOver = !inventoryBuilder.now().isBefore(until);
            if (!isOver) inventoryBuilder.changes().at(until);
            failed.add(new AvoidedTarget(target, failures, until, isOver));
        }
        return List.copyOf(failed);
    }

    private static Duration backOff(MigrationOptions options, int failures) {
        Duration backOff = options.backOff();
        for (int i = 1; i < failures && backOff.compareTo(options.longestBackOff()) < 0; i++)
            backOff = backOff.multipliedBy(2);
        return backOff.compareTo(options.longestBackOff()) < 0 ? backOff : options.longestBackOff();
    }

    private int failures(String name, Node target, List<MigrationAttempt> attempts) {
        int failures = 1;
        for (MigrationAttempt attempt : attempts)
            if (MigrationAttempt.hasFailed(attempt.last()))
                failures = Math.max(failures, notedFailures(attempt.last()));
        for (HistoryEntry probe : failureProbes(target, name))
            failures = Math.max(failures, notedFailures(probe));
        return failures;
    }

    /// Probes of the target that were made because a migration to it had failed.
    private List<HistoryEntry> failureProbes(Node target, String name) {
        var probes = new ArrayList<HistoryEntry>();
        for (HistoryEntry entry : status.entries(target.name().value(), name))
            if (entry.isProbe() && notedFailures(entry) > 0) probes.add(entry);
        return probes;
    }

    private static int notedFailures(HistoryEntry entry) {
        return entry.note() instanceof Note.MigrationFailures(int inARow) ? inARow : 0;
    }

    private long lastFailure(String name, Node target, List<MigrationAttempt> attempts) {
        long last = 0;
        for (MigrationAttempt attempt : attempts) {
            if (MigrationAttempt.hasFailed(attempt.last()))
                last = Math.max(last, end(attempt.last()));
        }
        for (HistoryEntry probe : failureProbes(target, name))
            last = Math.max(last, probe.lastChange());
        return last;
    }

    /// The recorded time is that of the operation's beginning.
    private static long end(HistoryEntry entry) {
        long milliseconds = LenientParser.integer(entry.attribute("exec-time", "")).orElse(0);
        return entry.lastChange() + Math.max(0, milliseconds) / 1000;
    }

    private static long lastSuccess(List<MigrationAttempt> attempts) {
        long last = 0;
        for (MigrationAttempt attempt : attempts) {
            if (!attempt.isDeparture() && MigrationTraces.succeeded(attempt.last()))
                last = Math.max(last, attempt.last().lastChange());
        }
        return last;
    }

    /// Only attempts that name both nodes.
    private List<MigrationAttempt> attempts(String name) {
        if (!status.hasMigrated(name)) return List.of();
        var attempts = new ArrayList<MigrationAttempt>();
        for (String host : status.nodes())
            for (HistoryEntry entry : status.entries(host, name))
                MigrationAttempt.of(entry, host)
                        .filter(MigrationAttempt::namesBothNodes)
                        .ifPresent(attempts::add);
        return attempts;
    }
}
