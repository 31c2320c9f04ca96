package io.systole.scheduler.hostfact;

import io.systole.cib.status.HostFact;
import io.systole.cib.status.OutdatedDisk;
import io.systole.scheduler.inventory.Node;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The nodes on which a VM must not be started, because it would not come back with its data. A running guest is not affected.
///
/// @param disks its outdated disks; if there is one, the VM starts nowhere
/// @param hosts the hosts that lack the current version of its definition, or can't restore its TPM state or UEFI variables
public record StartBans(List<OutdatedDisk> disks, Map<Node, HostFact.Unfit> hosts) {
    public static final StartBans NONE = new StartBans(List.of(), Map.of());

    public StartBans {
        hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
    }

    public boolean isEmpty() {
        return disks.isEmpty() && hosts.isEmpty();
    }

    /// Whether the VM must not be started on the node.
    public boolean include(Node node) {
        return !disks.isEmpty() || hosts.containsKey(node);
    }
}
