package io.systole.http.feed;

import io.systole.control.past.history.ClusterEvent;
import io.systole.control.past.trace.Downtime;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Counts the migrations and outages of VMs that a [ClusterFeed] has seen since its start. Thread-safe.
public final class EventCounts {
    public enum MigrationResult {
        ARRIVED,
        FAILED
    }

    private final Map<MigrationResult, Long> migrations = new EnumMap<>(MigrationResult.class);
    private final Map<Downtime.Cause, Long> outages = new EnumMap<>(Downtime.Cause.class);
    private final Map<Downtime.Cause, Long> outageSeconds = new EnumMap<>(Downtime.Cause.class);

    /// @param ended the downtimes of VMs that have ended
    synchronized void add(List<ClusterEvent> events, List<Downtime> ended) {
        for (ClusterEvent event : events)
            switch (event) {
                case ClusterEvent.Arrived _, ClusterEvent.FoundRunning _ ->
                        migrations.merge(MigrationResult.ARRIVED, 1L, Long::sum);
                case ClusterEvent.MigrationFailed _, ClusterEvent.ArrivalFailed _ ->
                        migrations.merge(MigrationResult.FAILED, 1L, Long::sum);
                default -> {}
            }
        for (Downtime it : ended) {
            outages.merge(it.cause(), 1L, Long::sum);
            // The two times may come from the clocks of different hosts.
            long seconds = Duration.between(it.from(), it.until().orElseThrow()).toSeconds();
            outageSeconds.merge(it.cause(), Math.max(0, seconds), Long::sum);
        }
    }

    public synchronized long migrations(MigrationResult result) {
        return migrations.getOrDefault(result, 0L);
    }

    public synchronized long outages(Downtime.Cause cause) {
        return outages.getOrDefault(cause, 0L);
    }

    public synchronized long outageSeconds(Downtime.Cause cause) {
        return outageSeconds.getOrDefault(cause, 0L);
    }
}
