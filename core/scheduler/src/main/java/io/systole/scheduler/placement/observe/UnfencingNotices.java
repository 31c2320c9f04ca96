package io.systole.scheduler.placement.observe;

import io.systole.scheduler.facts.drift.UnfencingDigests;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.Situation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/// Builds the status messages about fence devices whose definition has changed since they unfenced a node. The wording is
/// Pacemaker's. Only nodes whose fencing is requested are checked.
final class UnfencingNotices {
    private final Situation situation;

    UnfencingNotices(Situation situation) {
        this.situation = situation;
    }

    List<String> messages() {
        if (!situation.options().unfencing()) return List.of();
        var nodes = new LinkedHashSet<Node>();
        for (RecoveryNeed finding : situation.recoveryNeeds())
            if (finding instanceof RecoveryNeed.FencingWanted wanted) nodes.add(wanted.node());
        if (nodes.isEmpty()) return List.of();
        var digests = new UnfencingDigests(situation);
        return nodes.stream()
                .flatMap(node ->
                        digests.of(node).changes().stream()
                                .flatMap(change -> describe(change, node)))
                .toList();
    }

    private static Stream<String> describe(UnfencingDigests.Change change, Node node) {
        String device = change.device().id();
        if (change.onlySecrets())
            return Stream.of(
                    "Only 'private' parameters to %s for unfencing %s changed"
                            .formatted(device, node.name()));
        return Stream.of(
                "Parameters to %s for unfencing %s changed, try '%s'"
                        .formatted(device, node.name(), change.now()),
                "notice: Unfencing node %s because the definition of %s changed"
                        .formatted(node.name(), device));
    }
}
