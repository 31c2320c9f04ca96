package io.systole.simulator.audit;

import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.scheduler.result.explain.ConstraintEffects;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ResourceChange;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.Collection;
import java.util.List;

/// Selects the outages that an administrator would not expect from the drain, loss or return of a host.
/// An outage's `to` is the host on which the resource starts again, and is empty if it stays down.
record UnexpectedOutages(NodeName host, HostScenario event, Explanation plan) {
    List<Outage> among(Collection<Outage> outages) {
        var candidates = outages.stream().filter(this::isUnexpected).toList();
        if (candidates.isEmpty()) return candidates;
        // A resource that moves back to its colocation partner behaves as configured.
        var rejoining =
                plan.constraintEffects().colocations().stream()
                        .filter(it ->
                                it.before() == ConstraintEffects.State.BROKEN
                                        && it.after() == ConstraintEffects.State.MET)
                        .flatMap(it -> it.resources().stream())
                        .toList();
        return candidates.stream()
                .filter(it -> it.to().isEmpty() || !rejoining.contains(it.root().resource()))
                .toList();
    }

    /// Whether the outage is more than the event implies. On another host every outage is unexpected. On this host it is
    /// unexpected if the resource stays down, if a drain restarts a resource that could migrate live, or if the host's
    /// return causes it.
    private boolean isUnexpected(Outage outage) {
        if (host.isSame(outage.resource())) return false; // The connection to the remote node.
        if (!plan.host(outage.from()).equals(host)) return !isAbsentByDesign(outage);
        // A clone instance or a spare replica may stay down, because the others keep running.
        if (outage.to().isEmpty())
            return !outage.resource().contains(":") && !plan.isSpareReplica(outage.resource());
        return switch (event) {
            case DRAINED ->
                    outage.canMigrate() && outage.from().equals(host) && !isGuestConnection(outage);
            case LOST -> false;
            case RETURNED -> true;
        };
    }

    /// Whether the resource is the connection to a guest node, which is closed and reopened when the node's VM migrates.
    private boolean isGuestConnection(Outage outage) {
        var node = new NodeName(outage.resource());
        return !plan.host(node).equals(node);
    }

    /// Whether a clone instance gives way to a resource that it must avoid, and other instances keep running.
    private boolean isAbsentByDesign(Outage outage) {
        return isCoveredByOthers(outage)
                && plan.whyNot(InstanceName.base(outage.resource()), outage.from()).stream()
                        .flatMap(it -> it.obstacles().stream())
                        .anyMatch(it -> it.reason() instanceof Reason.PartnerThere);
    }

    /// Whether the outage is that of a clone instance whose service other instances go on providing.
    boolean isCoveredByOthers(Outage outage) {
        var instances = plan.outcomes(InstanceName.base(outage.resource()));
        return outage.to().isEmpty()
                && instances.stream()
                        .anyMatch(it ->
                                it.healthy()
                                        && it.change().isEmpty()
                                        && it.role() != Role.UNPROMOTED)
                && instances.stream().noneMatch(it -> it.is(ResourceChange.Verb.PROMOTE));
    }
}
