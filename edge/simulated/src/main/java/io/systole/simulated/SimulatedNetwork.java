package io.systole.simulated;

import io.systole.control.guest.definition.GuestNetwork;
import io.systole.control.guest.network.NetworkProbe;
import io.systole.control.guest.network.Uplink;
import io.systole.model.NodeName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The guests' network, on which all VMs are, with a port for each host. It is tested only after its first change, so that other
/// idle clusters have no events.
public final class SimulatedNetwork {
    public enum Port {
        UP,
        NO_CARRIER,
        /// It has a carrier, and forwards nothing.
        SILENT,
        /// It forwards only the frames of the host itself.
        HOST_ONLY
    }

    private final SimulatedCluster cluster;
    private final Map<NodeName, Port> ports = new HashMap<>();

    SimulatedNetwork(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    public void set(NodeName host, Port port) {
        if (ports.isEmpty()) {
            ports.put(host, Port.UP);
            cluster.checks().testNetworks();
        }
        ports.put(host, port);
    }

    public Port port(NodeName host) {
        return ports.getOrDefault(host, Port.UP);
    }

    boolean isTested() {
        return !ports.isEmpty();
    }

    private boolean isConnected(NodeName host) {
        return port(host) == Port.UP || port(host) == Port.HOST_ONLY;
    }

    /// Whether a client outside the hosts reaches the guest.
    public boolean isReachable(String vm) {
        return cluster.running().host(vm).stream().allMatch(it -> port(it) == Port.UP);
    }

    boolean reaches(NodeName host, String vm) {
        return cluster.running().runs(vm, host) || (isConnected(host) && isReachable(vm));
    }

    /// @param peers those that answer test frames
    NetworkProbe probe(NodeName host, Stream<NodeName> peers) {
        var network = new GuestNetwork(GuestNetwork.Kind.BRIDGE, "br0", 0);
        return new NetworkProbe(
                network.key(),
                network.describe(),
                cluster.resources().vms(),
                port(host) == Port.NO_CARRIER ? Uplink.DOWN : Uplink.UP,
                peers.filter(it -> isConnected(host) && isConnected(it)).toList(),
                Optional.empty());
    }
}
