package io.systole.simulator.audit;

import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.outage.HeldResource;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import java.util.List;

/// What one event would interrupt under one policy.
///
/// @param outages     all interruptions, except for those that happen without the event too
/// @param surprises   those that an administrator would not expect: on other hosts, of resources that can migrate live, or permanent ones
/// @param stays       resources that would stay on a host that is drained
/// @param unpromoted  promotable resources that would be left without a promoted instance
public record Trial(
        NodeName host,
        HostEvent event,
        Policy policy,
        List<Outage> outages,
        List<Outage> surprises,
        List<HeldResource> stays,
        List<Unpromoted> unpromoted) {
    public record Unpromoted(String resource, String because) {}

    public Trial {
        outages = List.copyOf(outages);
        surprises = List.copyOf(surprises);
        stays = List.copyOf(stays);
        unpromoted = List.copyOf(unpromoted);
    }

    Trial under(Policy other) {
        return new Trial(host, event, other, outages, surprises, stays, unpromoted);
    }
}
