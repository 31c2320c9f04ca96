package io.systole.control.diagnosis;

import io.systole.control.edit.Drain;
import io.systole.control.load.ClusterLoad;
import io.systole.control.load.LoadLimits;
import io.systole.control.report.HostReport;
import io.systole.control.report.LoadReport;
import io.systole.control.report.TaskFailure;
import io.systole.control.status.NextStep;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Finds hosts that are full by their measured load, or that report no load, for `systole doctor`.
final class LoadDiagnostic {
    private LoadDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        missingReports(cluster, found);
        ClusterLoad loads =
                ClusterLoad.of(cluster.snapshot()).only(it -> !Drain.isOn(cluster.document(), it));
        LoadLimits limits = LoadLimits.of(cluster.snapshot());
        var full = loads.hosts().keySet().stream().filter(it -> loads.isFull(it, limits)).toList();
        if (full.isEmpty()) return;
        found.accept(
                full.size() == loads.hosts().size()
                        ? new Finding(
                                Finding.Severity.WARNING,
                                "All hosts are full, by their measured load.",
                                "No migration can relieve one. Add a host, or stop VMs.")
                        : Finding.advice(
                                "Full by measured load: %s.".formatted(NameList.and(full)),
                                "The VMs there may lack CPU time or memory.",
                                NextStep.Known.BALANCE_PLAN.with()));
    }

    /// Returns the hosts whose load report is missing or outdated. That is reported already, so the caller can leave out
    /// what follows from it, such as missed prechecks.
    static List<NodeName> silentHosts(DiagnosisContext cluster) {
        var hosts = new ArrayList<>(withoutReport(cluster));
        // The status has the failures from the hosts' reports, and adds one for each host whose
        // load
        // report is outdated for no known cause. Only the added ones count here.
        for (TaskFailure failure : cluster.status().failures())
            if (!cluster.snapshot().reports().failures().contains(failure))
                failure.host().ifPresent(hosts::add);
        return hosts;
    }

    /// Returns the hosts without a load report. Hosts with a failure are left out, because the status shows them already.
    /// If no host has a report, the cluster is saved or simulated, and the list is empty.
    private static List<NodeName> withoutReport(DiagnosisContext cluster) {
        var reports = cluster.snapshot().hostReports(LoadReport.TYPE);
        if (reports.stream().allMatch(it -> it.latest().isEmpty())) return List.of();
        var failing =
                cluster.status().failures().stream().flatMap(it -> it.host().stream()).toList();
        return reports.stream()
                .filter(it -> it.latest().isEmpty())
                .map(HostReport::host)
                .filter(it -> !failing.contains(it))
                .toList();
    }

    private static void missingReports(DiagnosisContext cluster, Consumer<Finding> found) {
        List<NodeName> missing = withoutReport(cluster);
        if (!missing.isEmpty())
            found.accept(
                    Finding.advice(
                            "There is no report from systoled on %s."
                                    .formatted(NameList.and(missing)),
                            "Without it, migrations are not checked or supervised there, and the load is unknown.",
                            NextStep.Known.DAEMON_STATUS.with(missing.getFirst())));
    }
}
