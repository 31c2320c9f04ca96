package io.systole.simulator.audit;

import io.systole.model.NodeName;
import io.systole.simulator.Modification;

/// What may happen to a host.
public enum HostScenario {
    /// It is emptied for maintenance.
    DRAINED,
    /// It loses power.
    LOST,
    /// It is put back in service after it has been emptied.
    RETURNED;

    Modification to(NodeName host) {
        return switch (this) {
            case DRAINED -> new Modification.Standby(host.value(), Modification.Switch.ON);
            case LOST -> new Modification.NodeFail(host.value());
            case RETURNED -> new Modification.Standby(host.value(), Modification.Switch.OFF);
        };
    }
}
