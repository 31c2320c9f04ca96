package io.systole.scheduler.result.ban;

import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.need.Need;
import io.systole.scheduler.placement.need.Needs;
import java.util.Optional;

/// Rejects a target node if the resource must run with a cloned group, and a member of that group does not run on the node.
/// Placement misses this case, because it lets the first member stand for the whole group.
record IncompleteInstance(Assignment assignment, Needs needs) implements TargetRule {
    @Override
    public Optional<BanReason> rejectionOf(Primitive resource, Node target) {
        return needs.of(resource).stream()
                .filter(need ->
                        !need.whenPromoted()
                                && need.kind() == Need.Kind.COLOCATION
                                && need.resource() instanceof Clone)
                .flatMap(need -> need.resource().children().stream())
                .filter(instance -> assignment.location(instance).equals(Optional.of(target)))
                .flatMap(instance -> instance.children().stream())
                .map(Primitive.class::cast)
                .filter(member -> !assignment.isOn(member, target))
                .findFirst()
                .map(BanReason.MemberMissing::new);
    }
}
