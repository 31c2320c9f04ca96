package io.systole.simulator.remedy;

import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.TransitionKey;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Applies the [Change] of a remedy to a copy of the CIB, as the remedy's commands would.
final class ChangeApplier {
    private ChangeApplier() {}

    static Element apply(Element root, Change change) {
        return switch (change) {
            case Change.Meta(var resource, var name, var value) ->
                    resource(root, resource, it -> withPair(it, "meta_attributes", name, value));
            case Change.Parameter(var resource, var name, var value) ->
                    resource(
                            root, resource, it -> withPair(it, "instance_attributes", name, value));
            case Change.OperationEdit(var resource, var task, var id, var name, var value) -> {
                var newOp = Element.of("op", "id", id, "name", task.toString(), "interval", "0");
                UnaryOperator<Element> set =
                        all -> TreeEdit.childWithId(all, newOp, op -> op.with(name, value));
                yield resource(root, resource, it -> it.changingChild("operations", set));
            }
            case Change.LastInGroup(var group, var member) ->
                    resource(
                            root,
                            group,
                            it ->
                                    it.withChildren(
                                            it.children().stream()
                                                    .sorted(
                                                            Comparator.comparing(child ->
                                                                    child.id().equals(member)))
                                                    .toList()));
            case Change.WithoutOption(var name) ->
                    within(
                            root,
                            "crm_config",
                            it -> it.is("cluster_property_set"),
                            it -> TreeEdit.withoutPair(it, name));
            case Change.ResourceDefault(var name, var value) ->
                    section(
                            root,
                            "rsc_defaults",
                            it -> withPair(it, "meta_attributes", name, value));
            case Change.Option(var name, var value) ->
                    section(
                            root,
                            "crm_config",
                            it -> withPair(it, "cluster_property_set", name, value));
            case Change.WithoutConstraint(var id) ->
                    section(
                            root,
                            "constraints",
                            all -> TreeEdit.without(all, it -> it.id().equals(id)));
            case Change.FiniteScore(var id, var score) ->
                    constraint(root, id, it -> it.with("score", score.toString()));
            case Change.OptionalOrder(var id) ->
                    constraint(root, id, it -> it.with("kind", "Optional"));
            case Change.ConstraintEdit(var id, var attributes) ->
                    constraint(root, id, it -> with(it, attributes));
            case Change.NewConstraint(var element) ->
                    section(
                            root,
                            "constraints",
                            all ->
                                    TreeEdit.without(all, it -> it.id().equals(element.id()))
                                            .adding(element));
            // The real capacities are unknown, so the simulation assumes that they are enough.
            case Change.AmpleCapacity(var nodes, var names) -> {
                Element changed = root;
                for (NodeName node : nodes)
                    for (String name : names)
                        changed =
                                apply(changed, new Change.Capacity(node, name, Integer.MAX_VALUE));
                yield changed;
            }
            case Change.Location it ->
                    section(
                            root,
                            "constraints",
                            all -> TreeEdit.childWithId(all, location(it), _ -> location(it)));
            case Change.Move move -> moved(root, move);
            case Change.CleanUp(var resource, var nodes) -> {
                Element changed = root;
                for (NodeName node : nodes) changed = cleanedOnNode(changed, node, resource);
                yield changed;
            }
            case Change.Attribute(var node, var name, var value) ->
                    withNodeAttribute(root, node, name, value);
            case Change.Capacity(var node, var name, var amount) ->
                    within(
                            root,
                            "nodes",
                            isNode(node),
                            it -> withPair(it, "utilization", name, Long.toString(amount)));
            case Change.FenceDevice() -> {
                Element device =
                        Element.of("primitive", "id", Change.FenceDevice.ID)
                                .with("class", "stonith")
                                .with("type", "fence_ipmilan");
                yield section(root, "resources", it -> it.adding(device));
            }
            // These are no edits of the tree. `RemedySimulator` applies them.
            case Change.Events _, Change.Later _, Change.Continuity _ -> root;
        };
    }

    private static Element with(Element element, Map<String, String> attributes) {
        Element changed = element;
        for (var it : attributes.entrySet()) changed = changed.with(it.getKey(), it.getValue());
        return changed;
    }

    /// Adds the constraint of a move. An existing pin has the same id, and is kept. A move that is not live also disables
    /// live migration, and gives consent to the restart.
    private static Element moved(Element root, Change.Move move) {
        String id = RequestedLocation.PREFER + move.resource();
        Element host =
                Element.of(
                        "expression",
                        "id",
                        id + "-host",
                        "attribute",
                        "#uname",
                        "operation",
                        "eq",
                        "value",
                        move.node().value());
        Element rule =
                Element.of("rsc_location", "id", id, "rsc", move.resource())
                        .adding(
                                Element.of(
                                                "rule",
                                                "id",
                                                id + "-rule",
                                                "score",
                                                RequestedLocation.MOVE_SCORE)
                                        .adding(host));
        Element moved =
                section(root, "constraints", all -> TreeEdit.childWithId(all, rule, it -> it));
        return move.isLive()
                ? moved
                : apply(
                        apply(moved, new Change.Meta(move.resource(), "allow-migrate", "false")),
                        new Change.Meta(move.resource(), "on-drain", "relocate"));
    }

    private static Element location(Change.Location it) {
        return Element.of("rsc_location", "id", it.id(), "rsc", it.resource())
                .with("node", it.node().value())
                .with("score", it.score().toString())
                .with("role", it.role().toString());
    }

    /// Sets both the permanent and the transient attribute. A transient value would hide the permanent one, and only configured
    /// nodes have permanent ones.
    private static Element withNodeAttribute(
            Element root, NodeName node, String name, String value) {
        UnaryOperator<Element> set = it -> withPair(it, "instance_attributes", name, value);
        return changeNodeState(
                within(root, "nodes", isNode(node), set),
                node,
                it -> it.changingChild("transient_attributes", set));
    }

    /// Simulates a clean-up on one node, in both the node's configuration and its status.
    private static Element cleanedOnNode(Element root, NodeName node, String resource) {
        UnaryOperator<Element> clean = it -> cleaned(it, resource);
        return changeNodeState(within(root, "nodes", isNode(node), clean), node, clean);
    }

    /// Simulates a clean-up of the resource below this element: removes its failures. A history that ends in a failed
    /// migration is replaced by a probe that has found the resource running.
    private static Element cleaned(Element element, String resource) {
        if (element.is("lrm_resource")) {
            if (!isOf(element.id(), resource)) return element;
            if (hasFailedMigration(element)) return element.withChildren(List.of(probe(element)));
            return TreeEdit.without(
                    element, it -> new HistoryEntry(it.attributes()).isLastFailure());
        }
        return element.withChildren(
                element.children().stream()
                        .filter(it -> !isDeletedByCleanUp(it, resource))
                        .map(it -> cleaned(it, resource))
                        .toList());
    }

    private static Element probe(Element history) {
        return Element.of("lrm_rsc_op", "id", history.id() + "_last_0")
                .with("operation", "monitor")
                .with("interval", "0")
                .with("call-id", "1")
                .with("rc-code", "0")
                .with("op-status", "0")
                .with("transition-key", new TransitionKey(1, 1, ExitCode.OK, "trial").toString());
    }

    /// Whether a clean-up of the resource deletes this history or failure attribute.
    /// A history stays if its last result shows the resource running, because the probe after the clean-up would find it
    /// again.
    private static boolean isDeletedByCleanUp(Element element, String resource) {
        if (element.is("lrm_resource"))
            return isOf(element.id(), resource)
                    && !hasFailedMigration(element)
                    && latest(element)
                            .filter(it ->
                                    it.exitCode() == ExitCode.OK
                                            || it.exitCode() == ExitCode.PROMOTED)
                            .isEmpty();
        String name = element.attribute("name", "");
        return isOf(name, "fail-count-" + resource) || isOf(name, "last-failure-" + resource);
    }

    /// Whether the last operation is a failed migration. The guest is then assumed to be on this node, where the probe after
    /// the clean-up finds it.
    private static boolean hasFailedMigration(Element history) {
        return latest(history)
                .filter(it -> it.task().isMigration() && !it.isPending() && !it.succeeded())
                .isPresent();
    }

    private static Optional<HistoryEntry> latest(Element history) {
        return history.children().stream()
                .map(it -> new HistoryEntry(it.attributes()))
                .max(Comparator.comparingLong(HistoryEntry::callId));
    }

    /// Whether the name is that of the resource, of an instance (`db:0`), or of an attribute for one operation
    /// (`db#start_0`).
    private static boolean isOf(String name, String resource) {
        return name.equals(resource)
                || name.startsWith(resource + ":")
                || name.startsWith(resource + "#");
    }

    /// Sets the pair in a block without a rule: in the first such block that has the name, or else in the first such block.
    private static Element withPair(Element owner, String kind, String name, String value) {
        Predicate<Element> isPlain =
                block ->
                        block.is(kind)
                                && block.child("rule").isEmpty()
                                && block.attribute("id-ref").isEmpty();
        Predicate<Element> hasName =
                isPlain.and(block ->
                        block.children("nvpair")
                                .anyMatch(it -> it.attribute("name", "").equals(name)));
        return TreeEdit.child(
                owner,
                owner.children().stream().anyMatch(hasName) ? hasName : isPlain,
                Element.of(kind, "id", owner.name() + "-" + owner.id() + "-" + kind),
                block -> TreeEdit.pair(block, name, value));
    }

    static Predicate<Element> isNode(NodeName node) {
        return it ->
                (it.is("node") || it.is("node_state"))
                        && node.isSame(it.attribute("uname", it.id()));
    }

    /// Changes the node's `node_state`, if there is one.
    private static Element changeNodeState(
            Element root, NodeName node, UnaryOperator<Element> change) {
        return root.changingChild("status", it -> TreeEdit.existingChild(it, isNode(node), change));
    }

    /// Changes a section of the configuration, such as `constraints`.
    private static Element section(Element root, String name, UnaryOperator<Element> change) {
        return root.changingChild("configuration", it -> it.changingChild(name, change));
    }

    /// Changes each matching element in a section of the configuration.
    private static Element within(
            Element root, String section, Predicate<Element> which, UnaryOperator<Element> change) {
        return section(root, section, it -> TreeEdit.each(it, which, change));
    }

    private static Element resource(Element root, String id, UnaryOperator<Element> change) {
        return within(root, "resources", it -> it.id().equals(id), change);
    }

    private static Element constraint(Element root, String id, UnaryOperator<Element> change) {
        return within(root, "constraints", it -> it.id().equals(id), change);
    }
}
