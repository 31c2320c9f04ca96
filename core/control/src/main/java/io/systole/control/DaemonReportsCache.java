package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.quorum.Votes;
import io.systole.control.report.DaemonReports;
import io.systole.control.report.Reported;
import io.systole.control.report.RunCommandState;
import io.systole.control.workflow.MaintenanceRun;
import io.systole.control.workflow.RunOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Keeps the reports of a cluster that is costly to ask, until a host comes or goes or they are old.
public final class DaemonReportsCache {
    private static final Duration AT_REST = Duration.ofSeconds(15);

    /// For the fence history, and for the votes without a quorum device. Each costs a program, and seldom changes unless a host comes or goes.
    private static final Duration STEADY = Duration.ofMinutes(2);

    /// A fencing may fail, or a host may report its new boot, at any moment. Neither changes the document.
    private static final Duration WHILE_WAITING = Duration.ofSeconds(2);

    /// What in a document makes the reports outdated, or soon so.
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
                            .anyMatch(host ->
                                    (!CibValues.isOnline(document, host)
                                                    && !CibValues.hasLeft(document, host))
                                            || MaintenanceRun.formerBoot(document, host)
                                                    .isPresent()),
                    RunOptions.of(document).hasCommand());
        }
    }

    private DaemonReports reports = DaemonReports.NONE;
    private Element seen = Element.of("cib");
    private Circumstances circumstances = new Circumstances(List.of(), false, false);
    private Instant asked = Instant.EPOCH;
    private Instant askedAll = Instant.EPOCH;

    /// Queries all reports, for a cluster that needs no cache.
    public static DaemonReports uncached(Cluster cluster) {
        return new DaemonReports(
                cluster.votes(),
                cluster.fencings(),
                cluster.prechecks(),
                cluster.reportAttributes(),
                cluster.failures(),
                cluster.runCommand());
    }

    public synchronized void clear() {
        asked = Instant.EPOCH;
        askedAll = Instant.EPOCH;
    }

    /// Returns the same instance for as long as nothing has changed, which makes comparisons cheap.
    public synchronized DaemonReports of(Cluster cluster, Instant now) {
        Element document = cluster.document();
        if (document != seen) {
            var present = Circumstances.of(document);
            if (!present.equals(circumstances)) clear();
            circumstances = present;
            seen = document;
        }
        if (!isOlder(asked, circumstances.isWaiting ? WHILE_WAITING : AT_REST, now)) return reports;
        boolean isNew = asked.equals(Instant.EPOCH);
        boolean asksAll = circumstances.isWaiting || isOlder(askedAll, STEADY, now);
        boolean areVotesSteady = reports.votes().filter(Votes::areAllFromMembers).isPresent();
        var latest =
                new DaemonReports(
                        asksAll || !areVotesSteady ? cluster.votes() : reports.votes(),
                        asksAll || reports.fenceHistory() instanceof Reported.Unknown
                                ? cluster.fencings()
                                : reports.fenceHistory(),
                        cluster.prechecks(),
                        cluster.reportAttributes(),
                        cluster.failures(),
                        circumstances.hasCommand ? cluster.runCommand() : RunCommandState.UNKNOWN);
        if (!latest.equals(reports)) reports = latest;
        asked = now;
        // The fencer may record a fencing only after the document has shown it.
        if (asksAll) askedAll = isNew ? Instant.EPOCH : now;
        return reports;
    }

    private static boolean isOlder(Instant since, Duration limit, Instant now) {
        return Duration.between(since, now).abs().compareTo(limit) > 0;
    }
}
