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
/// @param isStanding the constraint is a plain, lasting preference: no command has created it, and it depends on no time,
///     health or changing attribute. Under `continuity`, no service is stopped to satisfy such a preference
public record Location(
        String id,
        Resource resource,
        Role role,
        ResourceDiscovery discovery,
        List<NodeScore> nodeScores,
        boolean isStanding) {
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
