package io.systole.simulator.audit;

import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.Goal;
import java.util.ArrayList;
import java.util.List;

/// The simulated impact of the drain, loss or return of one host under one policy.
///
/// @param outages     all interruptions, except for those that happen without the event too
/// @param unexpectedOutages   the outages that an administrator would not expect, because they are on other hosts, are permanent, or
///                    hit a resource that can migrate live
/// @param stays       resources that would stay on a host that is drained
/// @param unpromoted  promotable resources that would be left without a promoted instance
/// @param overfills   the hosts that would get more VMs than their measured memory holds
public record EventImpact(
        NodeName host,
        HostScenario event,
        Policy policy,
        List<Outage> outages,
        List<Outage> unexpectedOutages,
        List<HeldResource> stays,
        List<Unpromoted> unpromoted,
        List<MemoryShortfall> overfills) {
    public record Unpromoted(String resource, String because) {
        /// Returns those of the resources that have no promoted instance at rest.
        public static List<Unpromoted> among(List<String> promoted, Forecast forecast) {
            if (promoted.isEmpty()) return List.of();
            Explanation plan = forecast.first().explanation();
            var lost = new ArrayList<>(promoted);
            lost.removeAll(forecast.last().explanation().promoted());
            return lost.stream()
                    .map(it ->
                            new Unpromoted(it, Cause.inBrief(new Goal.Promoted(it).causes(plan))))
                    .toList();
        }
    }

    public EventImpact {
        outages = List.copyOf(outages);
        unexpectedOutages = List.copyOf(unexpectedOutages);
        stays = List.copyOf(stays);
        unpromoted = List.copyOf(unpromoted);
    }

    EventImpact under(Policy other) {
        return new EventImpact(
                host, event, other, outages, unexpectedOutages, stays, unpromoted, overfills);
    }
}
