package io.systole.cli.render;

import io.systole.control.text.format.ImpactText;
import io.systole.model.NodeName;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact;
import io.systole.simulator.remedy.AdvisedImpact;
import io.systole.simulator.remedy.Fix;
import java.util.LinkedHashMap;
import java.util.Map;

/// Converts the impact of a plan on running resources (live migrations, outages, holds) for the JSON output of
/// `systole simulate`.
///
/// The names of the members are fixed by `docs/reference/simulate.schema.json`. `stays` lists the held resources, and `doubts`
/// the VMs in doubt, in the same form.
final class ImpactJson {
    private ImpactJson() {}

    static Map<String, Object> write(AdvisedImpact advised) {
        ImpactReport impact = advised.report();
        var map = new LinkedHashMap<String, Object>();
        map.put("text", ImpactText.count(impact));
        map.put("live", impact.live());
        map.put("outages", impact.outages().stream().map(it -> outage(it, advised)).toList());
        map.put("leaving", impact.leaving());
        map.put("stays", impact.stays().stream().map(it -> stay(it, advised)).toList());
        if (!impact.doubts().isEmpty())
            map.put(
                    "doubts",
                    impact.doubts().stream()
                            .map(it ->
                                    new Stay(it.resource(), it.node(), it.because(), it.remedy()))
                            .toList());
        return map;
    }

    private static Map<String, Object> outage(ResourceImpact.Outage outage, AdvisedImpact advised) {
        var map = new LinkedHashMap<String, Object>();
        map.put("resource", outage.resource());
        map.put("from", outage.from());
        map.put("to", outage.to());
        map.put("ground", outage.kind());
        map.put("nature", outage.justification());
        map.put("because", outage.because());
        map.put("rules", outage.rules());
        outage.promotedOn().ifPresent(it -> map.put("promoted-on", it));
        map.put("avoidable-by", Fix.lines(advised.fix(outage.resource())));
        return map;
    }

    private record Stay(String resource, NodeName node, String because, String remedy) {}

    private static Stay stay(HeldResource it, AdvisedImpact advised) {
        return new Stay(
                it.resource(),
                it.node(),
                it.because(),
                advised.fix(it.resource()).map(Fix::line).orElse(""));
    }
}
