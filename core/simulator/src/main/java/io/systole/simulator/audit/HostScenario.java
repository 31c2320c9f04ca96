package io.systole.simulator.audit;

import io.systole.model.NodeName;
import io.systole.simulator.Modification;
import io.systole.simulator.forecast.Forecast;
import java.util.List;

/// An event that an [Audit] simulates for each host.
public enum HostScenario {
    /// The host is drained for maintenance.
    DRAINED,
    /// The host loses power.
    LOST,
    /// The host is put back in service after a drain.
    RETURNED;

    /// Supposes the event. A return begins where the drain of the host ends.
    Forecast in(Forecast cluster, NodeName host) {
        return (this == RETURNED ? DRAINED.in(cluster, host).afterwards() : cluster)
                .supposing(List.of(to(host)));
    }

    Modification to(NodeName host) {
        return switch (this) {
            case DRAINED -> new Modification.Standby(host.value(), Modification.Switch.ON);
            case LOST -> new Modification.NodeFail(host.value());
            case RETURNED -> new Modification.Standby(host.value(), Modification.Switch.OFF);
        };
    }
}
