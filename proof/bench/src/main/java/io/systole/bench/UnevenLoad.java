package io.systole.bench;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.time.Instant;
import java.util.ArrayList;

/// Adds uneven load reports to a generated cluster, for benchmarks: every fourth host is full, because of a few busy VMs.
final class UnevenLoad {
    private static final Instant NOW = Instant.parse("2026-01-05T08:00:00Z");

    private UnevenLoad() {}

    static Snapshot on(Element document) {
        var cluster = new Snapshot(online(document), NOW, _ -> Policy.CONTINUITY).atRest();
        var reports = new ArrayList<LoadReport>();
        for (NodeName host : cluster.clusterNodes()) {
            var vms = new ArrayList<LoadReport.Vm>();
            var here =
                    cluster.observe().primitives().stream()
                            .filter(it -> it.migratable() && it.nodes().contains(host))
                            .toList();
            for (PrimitiveState vm : here) {
                double cores =
                        24.0 / here.size() + (reports.size() % 4 == 0 && vms.size() < 8 ? 5 : 0);
                vms.add(
                        new LoadReport.Vm(
                                vm.id(),
                                new LoadReport.Amount(cores, 2048),
                                LoadReport.Vm.NEVER_MOVED));
            }
            reports.add(
                    new LoadReport(
                            host,
                            NOW,
                            30,
                            new LoadReport.Amount(64, 512 * 1024),
                            LoadReport.Amount.NONE,
                            vms));
        }
        return cluster.with(DaemonReports.NONE.with(ReportAttributes.ofLoads(reports)));
    }

    /// Removes the standby attribute that one host of a generated cluster has.
    private static Element online(Element element) {
        return element.withChildren(
                element.children().stream()
                        .filter(it -> !it.attribute("name", "").equals("standby"))
                        .map(UnevenLoad::online)
                        .toList());
    }
}
