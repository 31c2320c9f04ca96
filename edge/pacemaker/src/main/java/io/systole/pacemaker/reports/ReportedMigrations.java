package io.systole.pacemaker.reports;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.report.MigrationProgress;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Reads the progress of running live migrations, which each host publishes. Thread-safe.
public final class ReportedMigrations {
    /// How long the values are cached. The hosts don't report more often.
    private static final long PAUSE = Duration.ofSeconds(1).toNanos();

    private final PacemakerTools tools;
    private Map<String, String> reported = Map.of();
    private long askedAt = System.nanoTime() - PAUSE;

    public ReportedMigrations(PacemakerTools tools) {
        this.tools = tools;
    }

    /// Returns the progress by resource. Queries the cluster only while something migrates.
    public Map<String, MigrationProgress> of(Element document) {
        List<RecordedMigration> running =
                OperationHistories.of(document).migrations().stream()
                        .filter(it -> it.isDeparture() && it.isPending())
                        .toList();
        if (running.isEmpty()) return Map.of();
        Map<String, String> byHost = ask();
        var progress = new TreeMap<String, MigrationProgress>();
        for (RecordedMigration migration : running) {
            String ofItsHost = byHost.getOrDefault(migration.host(), "");
            Optional.ofNullable(MigrationProgressFormat.read(ofItsHost).get(migration.resource()))
                    .ifPresent(it -> progress.put(migration.resource(), it));
        }
        return progress;
    }

    private synchronized Map<String, String> ask() {
        if (System.nanoTime() - askedAt < PAUSE) return reported;
        try {
            reported = tools.attribute(MigrationProgressFormat.ATTRIBUTE);
        } catch (ToolException unknown) {
            reported = Map.of();
        }
        askedAt = System.nanoTime();
        return reported;
    }
}
