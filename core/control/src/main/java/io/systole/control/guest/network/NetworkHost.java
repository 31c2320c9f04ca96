package io.systole.control.guest.network;

import io.systole.model.NodeName;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// What a [NetworkMonitor] asks of its host, real or simulated.
public interface NetworkHost {
    /// Tests the networks of all VMs, as far as this host has them. It takes a second if a peer does not answer.
    ///
    /// @param peers none if no frames are to be sent or answered
    /// @param isFresh whether the definitions and the bridges' settings must be read again
    List<NetworkProbe> probe(List<NodeName> peers, boolean isFresh) throws IOException;

    Map<NodeName, NetworkReport> reports() throws IOException;

    void publish(NetworkReport report) throws IOException;
}
