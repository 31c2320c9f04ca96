package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HostFact;
import io.systole.scheduler.inventory.Node;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The hosts that have reported that they can't run a VM. They come last for a start, unless the [StartBans] exclude them.
///
/// @param areExcluded the VM must not migrate there either. False if it would be stopped instead, because its host can't wait
public record UnfitHosts(
        Map<Node, List<HostFact.Unfit>> defects, boolean areExcluded, StartBans startBans) {
    public static final UnfitHosts NONE = new UnfitHosts(Map.of(), false, StartBans.NONE);

    /// The permanent node attribute that lists the VMs that may leave the node for an unfit host, as `web,db`.
    public static final String FORCED = "systole-forced";

    public UnfitHosts {
        defects = Collections.unmodifiableMap(new LinkedHashMap<>(defects));
    }

    public boolean include(Node node) {
        return defects.containsKey(node);
    }

    public boolean exclude(Node node) {
        return areExcluded && include(node);
    }

    /// Returns the first defect of an unfit host, as a clause.
    ///
    /// @param where such as "there" or "on kvm4"
    public String describe(Node node, String where) {
        return defects.getOrDefault(node, List.of()).getFirst().describe(where);
    }
}
