package io.systole.control.guest.migration;

import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// The durations of the cluster's latest migrations, at most one for each VM. The CIB forgets them soon. Thread-safe.
public final class PastMigrations {
    private static final int MAX_COUNT = 40;

    private final Map<String, PrecheckResult.Migrated> byVm = new TreeMap<>();

    /// Adds the successful migrations in the histories.
    void addFrom(OperationHistories histories) {
        for (RecordedMigration it : histories.migrations())
            if (it.isDeparture() && it.entry().succeeded() && it.entry().duration().isPositive())
                add(
                        new PrecheckResult.Migrated(
                                it.resource(),
                                Instant.ofEpochSecond(it.entry().end()),
                                it.entry().duration()));
    }

    /// Adds the migrations among a host's results.
    public void addFrom(List<PrecheckResult> results) {
        for (PrecheckResult result : results)
            if (result instanceof PrecheckResult.Migrated it) add(it);
    }

    private synchronized void add(PrecheckResult.Migrated migration) {
        var byTime = Comparator.comparing(PrecheckResult.Migrated::at);
        byVm.merge(migration.resource(), migration, BinaryOperator.maxBy(byTime));
        if (byVm.size() > MAX_COUNT) byVm.remove(Collections.min(byVm.values(), byTime).resource());
    }

    synchronized Map<String, Long> millisByVm() {
        var millis = new TreeMap<String, Long>();
        byVm.forEach((vm, it) -> millis.put(vm, it.took().toMillis()));
        return millis;
    }

    public synchronized List<PrecheckResult.Migrated> all() {
        return List.copyOf(byVm.values());
    }
}
