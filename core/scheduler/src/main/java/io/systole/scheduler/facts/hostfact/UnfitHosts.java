package io.systole.scheduler.facts.hostfact;

import io.systole.cib.status.HostFact;
import io.systole.scheduler.facts.inventory.Node;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The hosts that have reported that they can't run a VM. A start uses these hosts only as a last resort, and never a host that
/// the [StartBans] exclude.
///
/// @param areExcluded the VM must not migrate to these hosts. False if the VM would then be stopped, because its present host is
///                    about to shut down or be fenced
/// @param abandoned the host that the running VM leaves, or does not return to, because it was cut off there
public record UnfitHosts(
        Map<Node, List<HostFact.Unfit>> defects,
        boolean areExcluded,
        StartBans startBans,
        Optional<Abandoned> abandoned) {
    public record Abandoned(Node host, HostFact.Unfit cause) {}

    public static final UnfitHosts NONE =
            new UnfitHosts(Map.of(), false, StartBans.NONE, Optional.empty());

    /// The name of a permanent node attribute. It lists the VMs that may migrate from that node even to an unfit host, as
    /// `web,db`.
    public static final String FORCED = "systole-forced";

    /// Follows the name of a VM in [#FORCED] for which only the lack of memory is overridden.
    public static final String ONLY_MEMORY = ":memory";

    public UnfitHosts {
        defects = Collections.unmodifiableMap(new LinkedHashMap<>(defects));
    }

    /// Returns the hosts for a VM that may migrate anywhere.
    public static UnfitHosts onlyFor(StartBans bans) {
        return bans.isEmpty()
                ? NONE
                : new UnfitHosts(Map.of(), /* areExcluded= */ false, bans, Optional.empty());
    }

    public static List<String> forcedOn(Node home) {
        return List.of(home.attribute(FORCED).orElse("").split(",", -1));
    }

    /// Whether the node can't continue the running guest, although it might boot a new one.
    public boolean isIncompatible(Node node) {
        return defects.getOrDefault(node, List.of()).stream()
                .anyMatch(it -> it.defect().endsWithBoot());
    }

    /// Whether the node is suspected, and the VM can't wait for a better one.
    public boolean isLastChoice(Node node) {
        return !areExcluded && isOnlySuspected(node);
    }

    public boolean isOnlySuspected(Node node) {
        return include(node)
                && defects.getOrDefault(node, List.of()).stream()
                        .allMatch(it -> it.defect().isSuspicion());
    }

    /// Whether the node is one of the unfit hosts.
    public boolean include(Node node) {
        return defects.containsKey(node);
    }

    /// Whether the node is unfit, and the VM must not migrate there.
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
