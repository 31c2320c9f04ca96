package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.Sbd;
import io.systole.cib.status.ClusterShutdown;
import io.systole.model.Interval;
import io.systole.model.Score;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Cluster-wide options: `crm_config` with defaults applied and dependent settings resolved. A component that is not
/// described here holds Pacemaker's option of the same name.
///
/// @param raw              all properties as written (the graph's header quotes some)
/// @param noQuorum         `fence` is already replaced by STOP if fencing is disabled or the partition never had quorum
/// @param symmetric        `symmetric-cluster`: whether resources may run on nodes that no location names
/// @param startupProbes    whether resources are probed where their state is unknown
/// @param fencingAction    `reboot` or `off`
/// @param sbd              how the hosts use SBD, the watchdog daemon
/// @param stopAll          `stop-all-resources`
/// @param stopRemoved      whether resources that are no longer configured are stopped
/// @param cancelRemoved    whether recurring operations that are no longer configured are cancelled
/// @param unfencing        whether any resource requires or provides unfencing
/// @param health           how node health is converted to scores
/// @param shutdown         while it is in force, all resources stop, whatever the quorum, and fencing is disabled
public record ClusterOptions(
        Map<String, String> raw,
        NoQuorum noQuorum,
        boolean symmetric,
        boolean maintenanceMode,
        boolean startFailureIsFatal,
        boolean startupProbes,
        boolean fencingEnabled,
        String fencingAction,
        boolean haveWatchdog,
        Sbd sbd,
        boolean concurrentFencing,
        boolean startupFencing,
        boolean fenceRemoteWithoutQuorum,
        Interval priorityFencingDelay,
        Interval nodePendingTimeout,
        boolean stopAll,
        boolean stopRemoved,
        boolean cancelRemoved,
        boolean shutdownLock,
        Interval shutdownLockLimit,
        boolean unfencing,
        Health health,
        PlacementStrategy placement,
        Optional<ClusterShutdown> shutdown) {

    public enum NoQuorum {
        STOP,
        FREEZE,
        IGNORE,
        DEMOTE,
        FENCE
    }

    public enum PlacementStrategy {
        DEFAULT,
        UTILIZATION,
        MINIMAL,
        BALANCED
    }

    public enum HealthStrategy {
        NONE,
        MIGRATE_ON_RED,
        ONLY_GREEN,
        PROGRESSIVE,
        CUSTOM
    }

    public record Health(
            HealthStrategy strategy, Score red, Score yellow, Score green, Score base) {
        /// Reads a score, or one of the words `red`, `yellow`, `green` in any case.
        public Optional<Score> parse(String text) {
            return switch (text.toLowerCase(java.util.Locale.ROOT)) {
                case "red" -> Optional.of(red);
                case "yellow" -> Optional.of(yellow);
                case "green" -> Optional.of(green);
                default -> Score.parse(text);
            };
        }
    }

    /// Returns `evacuate-before-fencing`: how long resources may migrate away from a host before the host is fenced. It applies
    /// to a host that is alive, and is fenced only because an operation failed there. The default is 60 s; 0 means no evacuation.
    /// Only the policy `continuity` uses this option.
    public Duration evacuateBeforeFencing() {
        return raw("evacuate-before-fencing")
                .flatMap(Interval::parse)
                .map(Interval::toDuration)
                .orElse(Duration.ofSeconds(60));
    }

    /// Returns `storage-wait`: how long storage that answers on no host is waited for; 0: not at all.
    public Duration storageWait() {
        return raw("storage-wait")
                .flatMap(Interval::parse)
                .map(Interval::toDuration)
                .orElse(Duration.ofMinutes(30));
    }

    /// Whether `systole shutdown` is in force.
    public boolean isShutDown() {
        return shutdown.filter(ClusterShutdown::isInForce).isPresent();
    }

    /// A property as written, if set.
    public Optional<String> raw(String name) {
        return Optional.ofNullable(raw.get(name));
    }

    /// Whether running resources must stop when the quorum is lost.
    public boolean stopsWithoutQuorum() {
        return switch (noQuorum()) {
            case STOP, DEMOTE, FENCE -> true;
            case IGNORE, FREEZE -> false;
        };
    }

    /// Whether `placement-strategy` makes utilization limit what a node can run.
    public boolean countsCapacity() {
        return placement != PlacementStrategy.DEFAULT;
    }
}
