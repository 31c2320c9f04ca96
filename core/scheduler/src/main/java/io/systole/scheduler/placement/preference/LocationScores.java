package io.systole.scheduler.placement.preference;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;

/// Applies location constraints to the resources they name and to their parts, the newest constraint first.
record LocationScores(ScoreTableBuilder builder) {
    static void apply(ScoreTableBuilder builder) {
        var locations = new LocationScores(builder);
        for (Location location : builder.constraints().locations())
            locations.applyTo(location.resource(), location, Weight.FULL);
    }

    /// Later members of a group follow the first one. They get entries for the nodes, but no scores.
    private enum Weight {
        FULL,
        NONE
    }

    private void applyTo(Resource resource, Location location, Weight weight) {
        add(resource, location, weight);
        switch (resource) {
            case Primitive _ -> {}
            case Group group -> {
                for (Resource member : group.children()) {
                    boolean follows = group.isCollocated() && member != group.children().getFirst();
                    applyTo(member, location, follows ? Weight.NONE : weight);
                }
            }
            case Clone clone -> {
                for (Resource instance : clone.children()) applyTo(instance, location, weight);
            }
            case Bundle bundle -> {
                for (Bundle.Replica replica : bundle.replicas()) {
                    applyTo(replica.container(), location, weight);
                    replica.address().ifPresent(address -> applyTo(address, location, weight));
                }
                // A bundle's location places its containers. Only a location for the promoted role
                // also concerns the clone inside them.
                if (location.role() == Role.PROMOTED)
                    bundle.inner().ifPresent(inner -> applyTo(inner, location, weight));
            }
        }
    }

    private void add(Resource resource, Location location, Weight weight) {
        // A location for a role counts here only if the resource is limited to that role.
        if (!location.appliesTo(builder.situation().of(resource).requestedRole())) return;
        NodeScores table = builder.of(resource);
        for (Location.NodeScore nodeScore : location.nodeScores()) {
            var node = nodeScore.node();
            Score score = weight == Weight.FULL ? nodeScore.score() : Score.ZERO;
            table.add(node, /* ofNode= */ Score.ZERO, score, Cause.LOCATION, location.id());
            // If several locations set `resource-discovery` for the node, the strongest setting
            // wins.
            ResourceDiscovery before = table.discovery(node);
            ResourceDiscovery after = before.orStronger(location.discovery());
            if (after == before) continue;
            table.setDiscovery(node, after);
            if (after == ResourceDiscovery.EXCLUSIVE) builder.markExclusive(resource);
        }
    }
}
