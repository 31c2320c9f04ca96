package io.systole.hosts.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.machine.Host;
import java.io.IOException;

/// The state of a host's port on the switch of the guests' network.
public enum SwitchPort {
    UP("true"),
    NO_CARRIER("ip link set $0 down"),
    /// It keeps its carrier, as with a missing VLAN.
    SILENT("ip link set $0 nomaster"),
    /// It drops the frames of guests, as port security does.
    HOST_ONLY(
            "bridge link set dev $0 learning off locked on && ip link set $0 type bridge_slave fdb_flush && bridge fdb replace $1 dev $0 master static");

    private final String command;

    SwitchPort(String command) {
        this.command = command;
    }

    public void applyTo(Cluster cluster, Host host) throws IOException, InterruptedException {
        assertEquals(
                0,
                cluster.startOutside(
                                "sh",
                                "-c",
                                "ip link set $0 master lan up && bridge link set dev $0 learning on locked off && "
                                        + command,
                                "lan-" + host,
                                host.run("cat /sys/class/net/lan/address"))
                        .waitFor());
    }
}
