package io.systole.scheduler.placement.colocation;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Placements;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// Pairs the instances of two colocated clones or bundles: for an instance of the dependent, finds the primary's instance on the
/// same node.
record MatchingInstances(Placements placements, SamePlace places) {
    /// Returns the primary's instance on the dependent's node, in any role.
    Optional<Resource> of(Resource dependent, Clone primary) {
        return search(
                dependent, node -> first(primary, Role.UNKNOWN, (_, location) -> location == node));
    }

    /// Returns an instance that will have the role, on a node with the same value of the attribute as the dependent's.
    ///
    /// A guest node has either its own attributes or its host's, depending on the resource for which they are read. Here
    /// those of both nodes are read for the primary's instance.
    Optional<Resource> of(Resource dependent, Clone primary, Role role, String attribute) {
        return search(
                dependent,
                node ->
                        first(
                                primary,
                                role,
                                (instance, location) ->
                                        places.isSame(
                                                instance, location, instance, node, attribute)));
    }

    /// Returns the bundle's container on the dependent's host. For a dependent inside a bundle, that is the host of its
    /// container.
    Optional<Primitive> container(Resource dependent, Bundle primary) {
        for (Node candidate : candidates(dependent)) {
            Optional<Node> host =
                    candidate.kind() == Node.Kind.BUNDLE
                            ? places.hostOf(candidate)
                            : Optional.of(candidate);
            if (host.isEmpty()) continue;
            for (Bundle.Replica replica : primary.replicas()) {
                Primitive container = replica.container();
                if (placements.isBlockedWithin(container)) continue;
                if (placements.node(container).equals(host)) return Optional.of(container);
            }
        }
        return Optional.empty();
    }

    private Optional<Resource> search(
            Resource dependent, Function<Node, Optional<Resource>> onNode) {
        for (Node node : candidates(dependent)) {
            var found = onNode.apply(node);
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    /// Returns the nodes to search: the one to which the dependent is assigned, or else all for which it has a score, the
    /// best first. A collective counts as assigned if its assigned primitives share one node.
    private List<Node> candidates(Resource dependent) {
        var location = placements.location(dependent);
        if (location.isPresent()) return List.of(location.get());
        return placements
                .order()
                .sorted(placements.scores(dependent), /* preferred= */ Optional.empty());
    }

    /// Returns the first instance that is not blocked, and whose assigned node `fits`.
    ///
    /// @param role the instance's next role; `UNKNOWN` for any
    private Optional<Resource> first(Clone primary, Role role, BiPredicate<Resource, Node> fits) {
        for (Resource instance : placements.children(primary)) {
            if (role != Role.UNKNOWN && placements.nextRole(instance) != role) continue;
            if (placements.isBlockedWithin(instance)) continue;
            var location = placements.location(instance);
            if (location.isPresent() && fits.test(instance, location.get()))
                return Optional.of(instance);
        }
        return Optional.empty();
    }
}
