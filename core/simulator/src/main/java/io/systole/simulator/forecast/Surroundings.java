package io.systole.simulator.forecast;

import io.systole.cib.Cib;
import io.systole.model.NodeName;
import io.systole.simulator.Modification;
import java.util.List;

/// What a [Forecast] needs to know of a cluster beyond what the scheduler decides: its votes and its fence devices.
public interface Surroundings {
    /// Returns what follows from the members of this CIB: the loss of the quorum, and of the hosts that reset without it.
    List<Modification> reactionTo(Cib cib);

    boolean canFence(Cib cib, NodeName host);

    /// Whether the quorum is known to hold when one host is lost, which the CIB of two hosts does not show.
    boolean quorumOutlastsLoss();

    /// Called before each plan. Throws if the forecast has been cancelled.
    void beforePlan();
}
