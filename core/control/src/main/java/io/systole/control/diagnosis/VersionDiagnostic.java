package io.systole.control.diagnosis;

import static java.util.stream.Collectors.joining;

import io.systole.control.report.HostReport;
import io.systole.control.report.HostSignals;
import io.systole.control.report.ReportType;
import io.systole.control.status.NextStep;
import io.systole.model.ForeignText;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Finds hosts that run different builds of Systole, and schedulers that an upgrade has left running.
final class VersionDiagnostic {
    private VersionDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        Map<NodeName, String> schedulers = versions(cluster, HostSignals.SCHEDULER);
        Map<NodeName, String> daemons = versions(cluster, HostSignals.DAEMON);

        // An upgrade always restarts `systoled`, so that has the version of the package.
        var installed = new LinkedHashMap<>(schedulers);
        installed.putAll(daemons);
        var hostsByVersion = new TreeMap<String, List<NodeName>>();
        installed.forEach((host, version) ->
                hostsByVersion.computeIfAbsent(version, _ -> new ArrayList<>()).add(host));
        if (hostsByVersion.size() > 1)
            found.accept(
                    Finding.advice(
                            "The hosts have different versions of Systole: %s."
                                    .formatted(
                                            hostsByVersion.entrySet().stream()
                                                    .map(it ->
                                                            it.getKey()
                                                                    + " on "
                                                                    + NameList.and(it.getValue()))
                                                    .collect(joining("; "))),
                            "Only the DC's scheduler is used, and the DC can change. Install the same package on all hosts.",
                            NextStep.Known.SCHEDULER_STATUS.with()));

        schedulers.forEach((host, version) -> {
            if (!version.equals(installed.get(host)))
                found.accept(
                        Finding.advice(
                                "The scheduler on %s is Systole %s, but its systoled is %s."
                                        .formatted(host, version, installed.get(host)),
                                "An upgrade leaves the old scheduler running if it can't be replaced safely, for example in a busy cluster. Restart it when the cluster is at rest.",
                                NextStep.Known.RESTART_SCHEDULER.with(host)));
        });
    }

    private static Map<NodeName, String> versions(
            DiagnosisContext cluster, ReportType<String> type) {
        var versions = new LinkedHashMap<NodeName, String>();
        for (HostReport<String> report : cluster.snapshot().hostReports(type))
            report.current().ifPresent(it -> versions.put(report.host(), ForeignText.name(it)));
        return versions;
    }
}
