package io.systole.control.migration;

import io.systole.cib.status.MigrationReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The reports of this host. Each change of their attribute ends the running transition, so it is written only with news.
final class Reports {
    private final Predicate<String> writer;
    private final Map<String, MigrationReport> published = new LinkedHashMap<>();
    private final List<MigrationReport> deferred = new ArrayList<>();

    /// @param writer sets the attribute, and returns whether that has worked
    Reports(Predicate<String> writer) {
        this.writer = writer;
    }

    /// Takes over what an earlier run of the daemon has written.
    void adopt(List<MigrationReport> earlier) {
        earlier.forEach(it -> published.put(it.key(), it));
    }

    /// Drops the reports about other operations with the next change.
    void retain(Set<String> keys) {
        published.keySet().retainAll(keys);
    }

    void publish(MigrationReport report) {
        if (!report.equals(published.get(report.key()))) write(List.of(report));
    }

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

    /// Only the history needs the pauses, and it has the earlier ones.
    private void write(List<MigrationReport> news) {
        var all = new LinkedHashMap<>(published);
        all.values().removeIf(MigrationReport.Paused.class::isInstance);
        news.forEach(it -> all.put(it.key(), it));
        if (!writer.test(MigrationReport.format(all.values()))) return;
        published.clear();
        published.putAll(all);
    }
}
