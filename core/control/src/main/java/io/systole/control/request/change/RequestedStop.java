package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.model.InstanceName;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.List;
import java.util.function.Predicate;

/// Words the outages of a stop that an operator has requested. The scheduler sees the stop only as a setting in the configuration.
final class RequestedStop {
    private RequestedStop() {}

    /// Returns the impact, with the outages that begin at the stopped resource described as results of the request.
    static ImpactReport of(Element document, String resource, ImpactReport impact) {
        List<String> parts = NameLookup.parts(document, resource);
        Predicate<String> isPart = it -> parts.contains(InstanceName.base(it));
        List<ResourceImpact> worded =
                impact.impacts().stream()
                        .map(it ->
                                it instanceof Outage outage && isPart.test(outage.root().resource())
                                        ? outage.causedBy(
                                                isPart.test(it.resource())
                                                        ? "this is requested"
                                                        : "it is tied to " + resource)
                                        : it)
                        .toList();
        return new ImpactReport(worded, impact.stays(), impact.doubts());
    }
}
