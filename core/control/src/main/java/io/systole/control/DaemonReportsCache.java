package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.RunOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/// Caches the [DaemonReports] of a cluster that is costly to query, until they expire or a host joins or leaves.
public final class DaemonReportsCache {
    /// The lifetime of the cached reports while no host is lost or reboots.
    private static final Duration IDLE_LIFETIME = Duration.ofSeconds(15);

    /// The lifetime of the cached fencing history. It also applies to Corosync's votes if none is missing and there is no quorum
    /// device. Each query runs a program, and the results seldom change unless a host joins or leaves.
    private static final Duration COSTLY_LIFETIME = Duration.ofMinutes(2);

    /// The lifetime while a host is lost or reboots. A fencing may fail, or a new boot be reported, without a change of the CIB.
    private static final Duration WAITING_LIFETIME = Duration.ofSeconds(2);

    /// The lifetime while a migration is watched, for whose end commands wait.
    private static final Duration WATCH_LIFETIME = Duration.ofMillis(500);

    /// The facts of a CIB that the cache depends on. When one changes, the cached reports are dropped.
    ///
    /// @param membership for each host, whether it is a member, has joined, and has left; only compared for equality
    /// @param isWaiting  a host is lost or reboots, which shortens the lifetime of the reports
    /// @param hasCommand a maintenance run has a command, whose lease must be queried
    private record Circumstances(
            List<List<Boolean>> membership, boolean isWaiting, boolean hasCommand) {
        static Circumstances of(Element document) {
            var hosts = CibValues.clusterNodes(document).keySet();
            return new Circumstances(
                    hosts.stream()
                            .map(host ->
                                    List.of(
                                            CibValues.isMember(document, host),
                                            CibValues.hasJoined(document, host),
                                            CibValues.hasLeft(document, host)))
                            .toList(),
                    hosts.stream()
                            .anyMatch(host -> {
                                boolean isLost =
                                        !CibValues.isOnline(document, host)
                                                && !CibValues.hasLeft(document, host);
                                // A run keeps the former boot id while it awaits the reboot.
                                return isLost
                                        || MaintenanceRun.formerBoot(document, host).isPresent();
                            }),
                    RunOptions.of(document).hasCommand());
        }
    }

    private DaemonReports reports = DaemonReports.NONE;

    /// The CIB from which `circumstances` was derived.
    private Element seen = Element.of("cib");

    private Circumstances circumstances = new Circumstances(List.of(), false, false);
    private Instant queriedAt = Instant.EPOCH;

    /// The keys of the finished arrivals in `seen`. Each new one may be watched.
    private List<String> arrivals = List.of();

    /// When the costly reports were last queried, too: the votes and the fencing history.
    private Instant allQueriedAt = Instant.EPOCH;

    /// Queries all reports, for a cluster that needs no cache.
    public static DaemonReports uncached(
            Cluster cluster, ReportAttributes attributes, List<TaskFailure> failures) {
        return new DaemonReports(
                cluster.votes(),
                cluster.fencings(),
                cluster.prechecks(),
                attributes,
                failures,
                cluster.runCommand());
    }

    public synchronized void clear() {
        queriedAt = Instant.EPOCH;
        allQueriedAt = Instant.EPOCH;
    }

    /// Returns the reports, and first queries those that have expired. The result is the same instance for as long as
    /// nothing has changed, which makes comparisons cheap.
    ///
    /// @param ofHosts queries what the hosts publish: prechecks, report attributes and failed tasks
    public synchronized DaemonReports of(
            Cluster cluster, Instant now, Supplier<DaemonReports> ofHosts) {
        Element document = cluster.document();
        boolean hasNewArrival = false;
        if (document != seen) {
            List<String> former = arrivals;
            arrivals =
                    document.children("status")
                            .flatMap(Element::selfAndDescendants)
                            .filter(it -> it.attribute("operation", "").equals("migrate_from"))
                            .map(it -> it.attribute("transition-magic", ""))
                            .filter(it -> it.startsWith("0:"))
                            .toList();
            hasNewArrival = !former.containsAll(arrivals);
            var present = Circumstances.of(document);
            if (!present.equals(circumstances)) clear();
            circumstances = present;
            seen = document;
        }
        if (!hasNewArrival
                && !isOlder(
                        queriedAt,
                        ServiceReport.isAnyWatching(reports.attributes())
                                ? WATCH_LIFETIME
                                : circumstances.isWaiting ? WAITING_LIFETIME : IDLE_LIFETIME,
                        now)) return reports;
        boolean wasCleared = queriedAt.equals(Instant.EPOCH);
        boolean queriesAll = circumstances.isWaiting || isOlder(allQueriedAt, COSTLY_LIFETIME, now);
        boolean areVotesSteady = reports.votes().filter(Votes::areAllFromMembers).isPresent();
        DaemonReports published = ofHosts.get();
        var latest =
                new DaemonReports(
                        queriesAll || !areVotesSteady ? cluster.votes() : reports.votes(),
                        queriesAll || reports.fenceHistory() instanceof Reported.Unknown
                                ? cluster.fencings()
                                : reports.fenceHistory(),
                        published.prechecks(),
                        published.attributes(),
                        published.failures(),
                        circumstances.hasCommand ? cluster.runCommand() : RunCommandState.UNKNOWN);
        if (!latest.equals(reports)) reports = latest;
        queriedAt = now;
        // The fencer may record a fencing only after the CIB has shown it. So after a change of the
        // circumstances, the next query reads everything once more.
        if (queriesAll) allQueriedAt = wasCleared ? Instant.EPOCH : now;
        return reports;
    }

    /// The distance counts in both directions, so that a clock that is set back does not freeze the cache.
    private static boolean isOlder(Instant since, Duration limit, Instant now) {
        return Duration.between(since, now).abs().compareTo(limit) > 0;
    }
}
