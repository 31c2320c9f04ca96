package io.systole.scheduler.placement.capacity;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The claims on each node's declared capacity: of the resources that run there, and of those that a plan places there.
public final class CapacityLedger {
    private final Situation situation;
    private final Map<Node, List<Primitive>> placed = new HashMap<>();

    /// The VMs that are being looked for, on each node that may have them.
    private final Map<Node, List<Primitive>> probed = new HashMap<>();

    public CapacityLedger(Situation situation, Assignment assignment) {
        this.situation = situation;
        for (Primitive it : situation.primitives()) {
            for (Node node : searchedNodes(it))
                probed.computeIfAbsent(node, _ -> new ArrayList<>()).add(it);
            // What the cluster may not stop stays wherever it is active.
            for (Node node :
                    situation.of(it).managed()
                            ? assignment.node(it).stream().toList()
                            : situation.of(it).active())
                placed.computeIfAbsent(node, _ -> new ArrayList<>()).add(it);
        }
    }

    /// The search for a VM may also pause, or wait for the hosts' reports. After a clean-up it waits for storage that is away.
    private List<Node> searchedNodes(Primitive vm) {
        var activity = situation.of(vm);
        if (vm.isUnique() && !activity.isActive() && situation.storageOutage(vm).isPresent())
            return situation.nodes().stream()
                    .filter(it -> !activity.knownOn().contains(it))
                    .toList();
        MigrationState state = activity.migration();
        return state instanceof MigrationState.AwaitingReports
                        || state instanceof MigrationState.StillCopying
                ? Stream.concat(state.possibleNodes().stream(), state.toProbe().stream())
                        .distinct()
                        .toList()
                : state.toProbe();
    }

    /// Returns what these claims leave of the node's capacity.
    public static Utilization free(Node node, Collection<Primitive> claims) {
        Utilization free = Utilization.read(node.utilization());
        for (Primitive it : claims) free = free.minus(it.need());
        return free;
    }

    /// Returns the claims when the plan is done.
    public List<Primitive> afterPlan(Node node) {
        return placed.getOrDefault(node, List.of());
    }

    /// Returns the claims while the plan is carried out, in a new set: what leaves and what arrives may both be there.
    public Set<Primitive> duringPlan(Node node) {
        var claims = new LinkedHashSet<>(situation.runningOn(node));
        claims.addAll(afterPlan(node));
        return claims;
    }

    /// Whether the node has room for all claims at once, with those of copies that may be there.
    public boolean sufficesThroughout(Node node) {
        Set<Primitive> claims = duringPlan(node);
        claims.addAll(probed.getOrDefault(node, List.of()));
        for (Primitive it : situation.primitives())
            if (situation.of(it).migrations().leftovers().contains(node)) claims.add(it);
        return !free(node, claims).isExceeded();
    }

    /// Whether the node would lack room for an arrival if the probes found there what they look for.
    public boolean isExceededWhileProbing(Node node, Primitive arriving) {
        if (!probed.containsKey(node)) return false;
        var claims = new LinkedHashSet<>(afterPlan(node));
        if (!claims.addAll(probed.get(node))) return false;
        claims.remove(arriving);
        return !free(node, claims).suffices(arriving.need());
    }
}
