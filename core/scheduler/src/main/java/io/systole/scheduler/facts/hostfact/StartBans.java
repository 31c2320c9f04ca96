package io.systole.scheduler.facts.hostfact;

import io.systole.cib.status.HostFact;
import io.systole.cib.status.OutdatedDisk;
import io.systole.scheduler.facts.inventory.Node;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The nodes on which a VM must not be started, because it would not come back with its data. A running guest is not affected.
///
/// @param disks its outdated disks; if there is one, the VM starts nowhere
/// @param hosts the hosts that lack the current version of its definition, or can't restore its TPM state or UEFI variables
/// @param others the hosts that would be fit but for a clause, such as that only another has its disks. It may migrate to these
public record StartBans(
        List<OutdatedDisk> disks, Map<Node, HostFact.Unfit> hosts, Map<Node, String> others) {
    public static final StartBans NONE = new StartBans(List.of(), Map.of(), Map.of());

    /// The meta-attribute in which `systoled` names the last host of a VM whose migrations copy its disks.
    public static final String DISK_HOST = "systole-disk-host";

    public StartBans {
        hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
        others = Collections.unmodifiableMap(new LinkedHashMap<>(others));
    }

    /// Whether a VM with these parameters has its disks on its host, so that only a migration takes them along.
    public static boolean copiesDisks(Map<String, String> parameters) {
        return parameters.getOrDefault("migrate_options", "").contains("--copy-storage");
    }

    /// Returns why the VM must not be started on this node in particular, as a clause.
    public Optional<String> cause(Node node) {
        return Optional.ofNullable(hosts.get(node))
                .map(it -> it.describe("there"))
                .or(() -> Optional.ofNullable(others.get(node)));
    }

    public boolean isEmpty() {
        return disks.isEmpty() && hosts.isEmpty() && others.isEmpty();
    }

    /// Whether the VM must not be started on the node.
    public boolean include(Node node) {
        return !disks.isEmpty() || hosts.containsKey(node) || others.containsKey(node);
    }
}
