package io.systole.hosts.chaos;

import static io.systole.hosts.cluster.ConfigurationPart.group;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import java.util.List;
import java.util.Map;

/// The textbook cluster with six VMs: a chain of three, and one that depends on a group of two.
final class ChaosCluster {
    /// Resources that can be moved to another host.
    static final List<String> MOVABLE = List.of("vm1", "vm2", "vm3", "vm4", "pair");

    static final List<String> GUESTS = List.of("vm1", "vm2", "vm3", "vm4", "vm5", "vm6");

    /// The guests without which each guest has to stop.
    static final Map<String, List<String>> NEEDS =
            Map.of(
                    "vm2",
                    List.of("vm1"),
                    "vm3",
                    List.of("vm2"),
                    "vm4",
                    List.of("vm5", "vm6"),
                    "vm6",
                    List.of("vm5"));

    private static final ConfigurationPart[] PARTS = {
        guest("vm1"),
        guest("vm2"),
        guest("vm3"),
        guest("vm4"),
        group("pair", guest("vm5"), guest("vm6")),
        order("vm1", "vm2"),
        order("vm2", "vm3"),
        order("pair", "vm4")
    };

    private ChaosCluster() {}

    /// Two for an even seed, three for an odd one.
    static List<String> hosts(long seed) {
        return seed % 2 == 0 ? List.of("xen1", "xen2") : List.of("xen1", "xen2", "xen3");
    }

    static Cluster start(long seed) {
        var cluster =
                ClusterSetup.textbook(hosts(seed).toArray(String[]::new))
                        .withGroupThatCannotMigrate()
                        .start();
        cluster.coordinator()
                .run("crm_attribute --type rsc_defaults --name on-change --update keep");
        cluster.add(PARTS);
        return cluster;
    }
}
