package io.systole.scheduler.actions.probe;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;

/// Decides on which nodes a resource may be probed, according to `enable-startup-probes` and the `resource-discovery` of
/// location constraints.
public record ProbeScope(Situation situation, Assignment assignment) {

    /// Whether the resource is probed on the node if its history there is missing.
    public boolean isProbed(Primitive resource, Node node) {
        return allowsProbes(node) && !isExcluded(resource, node);
    }

    /// Whether anything may be probed on the node. A remote or guest node also needs a connection that allows probes.
    boolean allowsProbes(Node node) {
        return situation.options().startupProbes()
                && (!node.isPacemakerRemote() || assignment.of(node).contact().probesAllowed());
    }

    /// Whether the discovery of the resource, or of its top-level parent, is confined to other nodes. `isAllowed` means
    /// that the resource has a score for the node, even a negative one. As in Pacemaker, a node without a score is still
    /// probed, unless the discovery is exclusive or the node is inside a bundle.
    boolean isExcluded(Primitive resource, Node node) {
        if (isExclusive(resource))
            return !assignment.isAllowed(resource, node)
                    || assignment.discovery(resource, node) != ResourceDiscovery.EXCLUSIVE;
        if (!assignment.isAllowed(resource, node)) return node.isInsideBundle();
        return assignment.discovery(resource, node) == ResourceDiscovery.NEVER;
    }

    /// Whether probes are disabled on the node although the location constraints let the resource run there. The resource
    /// could then run there unnoticed.
    boolean isBlindSpot(Primitive resource, Node node) {
        if (isProbed(resource, node)) return false;
        // Either the node allows no probes at all, or it has resource-discovery=never although no
        // location bans the resource from it.
        return !isExcluded(resource, node)
                || (!isExclusive(resource)
                        && assignment.isAllowed(resource, node)
                        && assignment.scores(resource).contributions(node).stream()
                                .noneMatch(it ->
                                        it.cause() == Cause.LOCATION && it.amount().isNegative()));
    }

    private boolean isExclusive(Primitive resource) {
        return assignment.hasExclusiveDiscovery(resource)
                || assignment.hasExclusiveDiscovery(resource.top());
    }
}
