package io.systole.hosts.database;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.domain.SystemdHosts;
import java.io.IOException;

/// A textbook cluster under a package, whose hosts have the bridge `lan` for guests.
public final class BridgedCluster implements AutoCloseable {
    /// The hosts would see the load of all clusters on this machine, and an overloaded host takes no silence for a failure.
    private static final String SETTINGS =
            """
            touch /etc/bridged; echo 10.78.0.11 db.example >>/etc/hosts
            echo 0.10 0.10 0.10 1/100 1 >/etc/own-load
            printf '%s\\n' [Service] BindReadOnlyPaths=/etc/own-load:/proc/loadavg | install -D -m 644 /dev/stdin /etc/systemd/system/systoled.service.d/load.conf
            """;

    private final SystemdHosts systemd = new SystemdHosts();
    private final Cluster cluster;

    public BridgedCluster(ClusterSetup setup) {
        DatabaseGuest.assumeMade();
        try {
            cluster = systemd.start(setup, SETTINGS);
        } catch (RuntimeException | AssertionError e) {
            systemd.close();
            throw e;
        }
        // `add` takes the way to migrate from this VM.
        cluster.add(ConfigurationPart.domain("model").withMeta("target-role", "Stopped"));
    }

    public Cluster cluster() {
        return cluster;
    }

    @Override
    public void close() throws IOException {
        try (systemd) {
            cluster.close();
        }
    }
}
