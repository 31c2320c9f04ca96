package io.systole.scheduler.result.explain;

import io.systole.cib.config.ConstraintDefinition.LocationDefinition;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Explains why a resource gets a node although its configuration or failures seem to rule that out: a location names an unknown
/// node, a colocation lacks its role, an ordering lacks a colocation, or the failures are below `migration-threshold`.
record ApparentObstacles(DecidedPlan decided) {
    /// The agents of storage that is usable only on the node where it is active, so that an ordering alone is not enough.
    private static final List<String> LOCAL_STORAGE = List.of("Filesystem", "LVM", "LVM-activate");

    /// From so many failures on they are named even for a VM that runs again.
    private static final int REPEATED = 3;

    /// Returns a cause for each apparent obstacle. The four kinds are tested in the order given above.
    List<Cause> of(Primitive primitive) {
        var found = new ArrayList<Cause>();
        var ids = primitive.lineage().stream().map(Resource::baseId).toList();
        for (var constraint : decided.inventory.cib().configuration().constraints())
            if (constraint instanceof LocationDefinition it
                    && ids.contains(it.attribute("rsc", "")))
                it.attribute("node")
                        .filter(name -> !name.isBlank() && decided.inventory.node(name).isEmpty())
                        .map(name -> new Reason.UnknownNode(it.id(), new NodeName(name)).asLeaf())
                        .ifPresent(found::add);
        Node node = decided.place(primitive).orElse(null);
        if (node == null || !primitive.isUnique() || decided.isLeftAlone(primitive)) return found;
        String name = primitive.plainName();
        // A colocation that names no role is satisfied by an unpromoted instance, too.
        for (Colocation it : decided.index.primaries(primitive))
            if (it.score().points() > 0
                    && !it.primaryRole().above(Role.STARTED)
                    && isUnpromotedOn(it.primary(), node))
                found.add(
                        new Reason.AnyRole(name, it.primary().plainName(), ResourceLink.of(it))
                                .asLeaf());
        // An ordering without a colocation lets the resource run on another node than its storage.
        for (Primitive first : decided.index.dependencies(primitive)) {
            Node other = decided.place(first).orElse(node);
            if (other != node && first.isUnique() && LOCAL_STORAGE.contains(first.agent().type()))
                found.add(new Reason.OnlyOrdered(name, first.id(), other.name()).asLeaf());
        }
        var failures = new OwnCauses(decided).failures(primitive, node);
        Outcome outcome = decided.outcome(primitive);
        int threshold = primitive.options().migrationThreshold();
        if (!failures.isEmpty()
                && (outcome.is(ResourceChange.Verb.START)
                        || outcome.is(ResourceChange.Verb.RECOVER)))
            found.add(new Reason.FewFailures(name, node.name(), threshold).causedBy(failures));
        int times = decided.situation.ownFailCount(primitive, node);
        if (primitive.isVm()
                && outcome.change().isEmpty()
                && times >= REPEATED
                && times < threshold)
            found.add(
                    new Reason.EarlierFailures(
                                    name,
                                    node.name(),
                                    times,
                                    node.lastFailure(primitive.baseId()).map(Instant::toString))
                            .asLeaf());
        return found;
    }

    private boolean isUnpromotedOn(Resource clone, Node node) {
        return clone.primitives().stream()
                .filter(it -> decided.isPlaced(it, node))
                .anyMatch(it -> decided.assignment.nextRole(it) == Role.UNPROMOTED);
    }
}
