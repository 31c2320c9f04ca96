package io.systole.scheduler.placement.assignment;

import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.ScoreLine;
import java.util.Optional;

/// Places a group's members one after the other.
///
/// Their implied colocations bring them together: the first member takes the preferences of all others into account,
/// and the others follow it.
final class GroupAssigner {
    private final AssignmentContext context;
    private final AssignmentBuilder builder;

    GroupAssigner(AssignmentContext context) {
        this.context = context;
        this.builder = context.builder;
    }

    /// Returns the node of the first member that gets one. Empty if the members need not share a node, or if the group is
    /// already placed or being placed.
    Optional<Node> assign(Group group, Optional<Node> wanted, AssignmentMode mode) {
        if (!builder.isUnassigned(group) || builder.isInAssignment(group)) return Optional.empty();
        if (group.children().isEmpty()) {
            builder.markAssigned(group);
            return Optional.empty();
        }
        builder.begin(group);
        builder.noteScores(ScoreLine.Stage.GROUP, group);
        Optional<Node> first = Optional.empty();
        for (Primitive member : group.members()) {
            var node = context.assign(member, wanted, mode);
            if (first.isEmpty()) first = node;
        }
        builder.markAssigned(group);
        builder.end(group);
        return group.isCollocated() ? first : Optional.empty();
    }
}
