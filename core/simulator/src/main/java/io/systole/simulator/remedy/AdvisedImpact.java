package io.systole.simulator.remedy;

import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The impact of a plan, with the fixes that avoid its outages or let held resources move.
///
/// @param fixes the fixes by resource
public record AdvisedImpact(ImpactReport report, Map<String, Fix> fixes) {
    public static AdvisedImpact of(ImpactReport report, Advisor advisor) {
        var fixes = new LinkedHashMap<String, Fix>();
        for (HeldResource held : report.stays())
            advisor.fixToLeave(held, report.stays())
                    .ifPresent(it -> fixes.put(held.resource(), it));
        for (ResourceImpact.Outage outage : report.outages())
            advisor.fix(outage.resource()).ifPresent(it -> fixes.put(outage.resource(), it));
        return new AdvisedImpact(report, fixes);
    }

    public static AdvisedImpact withoutFixes(ImpactReport report) {
        return new AdvisedImpact(report, Map.of());
    }

    public Optional<Fix> fix(String resource) {
        return Optional.ofNullable(fixes.get(resource));
    }
}
