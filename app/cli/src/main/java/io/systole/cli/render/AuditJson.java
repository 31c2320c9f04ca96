package io.systole.cli.render;

import io.systole.control.assessment.risk.AuditReport;
import io.systole.control.assessment.risk.Finding;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.audit.Audit;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.EventImpact;
import java.util.LinkedHashMap;
import java.util.Map;

/// Converts the result of `systole audit` to maps for JSON and YAML output.
///
/// `dangers` are risks in the present state, such as a missing quorum. `trials` are the simulated events: the drain, loss
/// and return of each host. `findings` are the unexpected interruptions in these trials, grouped by root cause.
/// The trials leave out the `absent` hosts, which are not in service, and the resources that are already `down`.
public final class AuditJson {
    private AuditJson() {}

    public static Map<String, Object> data(AuditReport report) {
        Audit audit = report.audit();
        var map = new LinkedHashMap<String, Object>();
        map.put("protection", report.protection());
        map.put("dangers", report.dangers().stream().map(Finding::data).toList());
        map.put("warnings", report.warnings().stream().map(Finding::data).toList());
        map.put("findings", audit.findings().stream().map(AuditJson::finding).toList());
        map.put("absent", audit.absent());
        map.put("down", audit.down());
        map.put("trials", audit.trials().stream().map(it -> eventImpact(it, audit)).toList());
        return map;
    }

    private static Map<String, Object> finding(AuditFinding finding) {
        var map = new LinkedHashMap<String, Object>();
        map.put("event", finding.event());
        map.put("hosts", finding.hosts());
        map.put("resources", finding.resources());
        map.put("for-good", finding.effect() == AuditFinding.Effect.DOWN);
        map.put("effect", finding.effect());
        map.put("root", finding.root());
        map.put("because", finding.because());
        map.put("rules", finding.rules());
        map.put("remedies", finding.remedy().stream().map(AuditJson::tried).toList());
        return map;
    }

    /// Converts a simulated fix. It avoids all interruptions of its finding, so `avoided` and `of` are equal.
    private static Map<String, Object> tried(AuditFinding.Tried tried) {
        var map = new LinkedHashMap<String, Object>();
        map.put("command", tried.fix().command());
        map.put("commands", tried.fix().commands());
        map.put("text", tried.fix().summary());
        map.put("condition", tried.fix().condition());
        map.put("avoided", tried.avoided());
        map.put("of", tried.avoided());
        return map;
    }

    private static Map<String, Object> eventImpact(EventImpact impact, Audit audit) {
        var map = new LinkedHashMap<String, Object>();
        map.put("event", impact.event());
        map.put("host", impact.host());
        map.put("policy", impact.policy());
        map.put("interrupted", impact.outages().stream().map(Outage::resource).toList());
        map.put("needlessly", audit.avoidable(impact).stream().map(Outage::resource).toList());
        map.put(
                "unpromoted",
                impact.unpromoted().stream().map(EventImpact.Unpromoted::resource).toList());
        if (!impact.overfills().isEmpty())
            map.put(
                    "missingMemory",
                    impact.overfills().stream().mapToLong(MemoryShortfall::missing).sum());
        map.put("stays", impact.stays().stream().map(HeldResource::resource).toList());
        return map;
    }
}
