package io.systole.scheduler.facts.constraint;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import java.util.List;

/// A resolved location constraint: the scores of a resource for certain nodes, with rules already evaluated.
///
/// @param role UNKNOWN: any
public record Location(
        String id,
        Resource resource,
        Role role,
        ResourceDiscovery discovery,
        List<NodeScore> nodeScores,
        Origin origin) {
    public enum Origin {
        /// A plain, lasting preference. Under `continuity`, no service is stopped to satisfy it.
        STANDING,
        /// It depends on the clock, and on nothing else that changes.
        CLOCK,
        /// A command has created it, or it depends on health or on an attribute that may change.
        PASSING
    }

    public boolean isStanding() {
        return origin == Origin.STANDING;
    }

    /// The score for one node.
    public record NodeScore(Node node, Score score) {}

    public Location {
        nodeScores = List.copyOf(nodeScores);
    }

    /// Whether it applies to a resource that will have this role.
    public boolean appliesTo(Role nextRole) {
        return role == Role.UNKNOWN || role == nextRole;
    }
}
