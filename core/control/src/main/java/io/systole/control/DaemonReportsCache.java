package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibDocument;
import io.systole.control.report.DaemonReports;
import io.systole.control.report.RunCommand;
import io.systole.control.workflow.MaintenanceRun;
import io.systole.control.workflow.RunTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Keeps the reports of a cluster that is costly to ask, until a host comes or goes or they are old.
public final class DaemonReportsCache {
    private static final Duration AT_REST = Duration.ofSeconds(15);

    /// A fencing may fail, or a host may report its new boot, at any moment. Neither changes the document.
    private static final Duration WHILE_WAITING = Duration.ofSeconds(2);

    private DaemonReports reports = DaemonReports.NONE;
    private List<List<Boolean>> membership = List.of();
    private boolean hadCommand;
    private Instant asked = Instant.EPOCH;

    public synchronized void clear() {
        asked = Instant.EPOCH;
    }

    public synchronized DaemonReports of(Cluster cluster, Instant now) {
        Element document = cluster.document();
        var hosts = CibDocument.clusterNodes(document).keySet();
        var present =
                hosts.stream()
                        .map(host ->
                                List.of(
                                        CibDocument.isMember(document, host),
                                        CibDocument.hasJoined(document, host),
                                        CibDocument.hasLeft(document, host)))
                        .toList();
        boolean isAnyLost =
                hosts.stream()
                        .anyMatch(host ->
                                !CibDocument.isOnline(document, host)
                                        && !CibDocument.hasLeft(document, host));
        boolean isAnyRebooting =
                hosts.stream()
                        .anyMatch(host -> MaintenanceRun.formerBoot(document, host).isPresent());
        Duration age = Duration.between(asked, now).abs();
        boolean hasCommand = RunTerms.of(document).hasCommand();
        if (!present.equals(membership)
                || hasCommand != hadCommand
                || age.compareTo(isAnyLost || isAnyRebooting ? WHILE_WAITING : AT_REST) > 0) {
            reports =
                    new DaemonReports(
                            cluster.votes(),
                            cluster.fencings(),
                            cluster.checks(),
                            cluster.failures(),
                            hasCommand ? cluster.runCommand() : RunCommand.UNKNOWN);
            hadCommand = hasCommand;
            membership = present;
            asked = now;
        }
        return reports;
    }
}
