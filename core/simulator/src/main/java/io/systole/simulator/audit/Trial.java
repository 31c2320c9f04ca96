package io.systole.simulator.audit;

import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.outage.HeldResource;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import java.util.List;

/// What one event would interrupt under one policy.
///
/// @param outages all interruptions, except for those that happen without the event too
/// @param stays   resources that would stay on a host that is drained
public record Trial(
        NodeName host,
        HostEvent event,
        Policy policy,
        List<Outage> outages,
        List<HeldResource> stays) {
    public Trial {
        outages = List.copyOf(outages);
        stays = List.copyOf(stays);
    }

    /// Interruptions that an administrator would not expect: on other hosts, of resources that can migrate
    /// live, or permanent ones.
    public List<Outage> surprises() {
        return outages.stream().filter(this::isSurprise).toList();
    }

    private boolean isSurprise(Outage outage) {
        if (!outage.from().equals(host)) return true;
        // Losing one instance of a clone is expected: the others keep running.
        if (outage.to().isEmpty()) return !outage.resource().contains(":");
        return switch (event) {
            case DRAINED -> outage.canMigrate();
            case LOST -> false;
            case RETURNED -> true;
        };
    }
}
