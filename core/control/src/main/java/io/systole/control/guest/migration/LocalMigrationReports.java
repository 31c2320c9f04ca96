package io.systole.control.guest.migration;

import io.systole.cib.status.MigrationReport;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.cib.status.RetainedMigrationError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Publishes this host's [MigrationReport]s in a node attribute. Each write aborts the running transition, so the attribute
/// is written only when a report is new.
///
/// A report is stored under the transition key of its migration, and is dropped with that migration's history entry. The
/// error of a failed migration is needed for longer, so it is stored again under an *error key*; see
/// [RetainedMigrationError].
final class LocalMigrationReports {
    private final Predicate<String> writer;
    private final Map<String, MigrationReport> published = new LinkedHashMap<>();
    private final List<MigrationReport> deferred = new ArrayList<>();

    /// The error key of each `migrate_to` that this host has recorded.
    private final Map<String, String> errorKeysByTransitionKey = new HashMap<>();

    /// The keys of the errors that must stay published after their history entries are gone.
    private final Set<String> validErrorKeys = new HashSet<>();

    /// @param writer sets the attribute, and returns whether that has worked
    LocalMigrationReports(Predicate<String> writer) {
        this.writer = writer;
    }

    /// Takes over what an earlier run of the daemon has written.
    void adopt(List<MigrationReport> earlier) {
        earlier.forEach(it -> published.put(it.key(), it));
    }

    /// Records which errors must outlast their history entries. Call this before [#retain].
    ///
    /// @param own the migrations that this host has recorded
    void follow(OperationHistories histories, List<RecordedMigration> own) {
        for (RecordedMigration it : own)
            if (it.isDeparture())
                errorKeysByTransitionKey.put(it.transitionKey(), RetainedMigrationError.key(it));
        validErrorKeys.clear();
        validErrorKeys.addAll(errorKeysByTransitionKey.values());
        for (String key : published.keySet())
            if (RetainedMigrationError.isValid(key, histories)) validErrorKeys.add(key);
    }

    /// Keeps only the reports with these transition keys, and the retained errors. The attribute itself changes only with
    /// the next write.
    void retain(Set<String> keys) {
        errorKeysByTransitionKey.keySet().retainAll(keys);
        published.keySet().removeIf(it -> !keys.contains(it) && !validErrorKeys.contains(it));
    }

    void publish(MigrationReport report) {
        if (!report.equals(published.get(report.key()))) write(List.of(report));
    }

    /// Keeps a report that is not urgent for [#publishDeferred].
    void defer(MigrationReport report) {
        deferred.add(report);
    }

    boolean hasDeferred() {
        return !deferred.isEmpty();
    }

    void publishDeferred() {
        if (!deferred.isEmpty()) write(deferred);
        deferred.clear();
    }

    /// Writes the attribute. Earlier reports of a guest's pause are dropped: only `systole history` needs them, and the journal
    /// has them already.
    private void write(List<MigrationReport> news) {
        var all = new LinkedHashMap<>(published);
        all.values().removeIf(MigrationReport.Paused.class::isInstance);
        for (MigrationReport it : news) {
            all.put(it.key(), it);
            String errorKey = errorKeysByTransitionKey.get(it.key());
            if (errorKey != null && it instanceof MigrationReport.Failed(_, var error))
                all.put(errorKey, new MigrationReport.Failed(errorKey, error));
        }
        if (!writer.test(MigrationReport.format(all.values()))) return;
        published.clear();
        published.putAll(all);
    }
}
