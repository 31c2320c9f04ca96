package io.systole.scheduler.facts.status;

import io.systole.cib.status.NodeState;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.InstanceName;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationEndpointFinder;
import io.systole.scheduler.facts.situation.ResourceActivity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the resource or clone instance that a history belongs to. The instances of an anonymous clone are interchangeable,
/// and a history names them without a reliable number: both node1 and node2 may report `db`. This class assigns the first
/// history to `db:0` and the second to `db:1`, unless the two nodes are the ends of one migration.
final class HistoryResolver {
    private final SituationBuilder builder;
    private final MigrationEndpointFinder endpoints;

    /// The instances that a history calls by another name than their id, by that name.
    private final Map<String, List<Primitive>> byHistoryId = new HashMap<>();

    private final List<Migration> migrations = new ArrayList<>();

    /// An instance, or a member of it, is migrating between two nodes, and both report on it.
    private record Migration(Clone owner, Resource instance, Set<Node> ends) {}

    HistoryResolver(SituationBuilder builder) {
        this.builder = builder;
        this.endpoints =
                new MigrationEndpointFinder(builder.inventoryBuilder.policy(), builder.histories);
    }

    /// Returns the first resource in the tree that has this id in the configuration or in a history. Only instances of the same
    /// clone can share such a name, so any of them will do.
    Optional<Resource> find(String id) {
        var byId = builder.inventoryBuilder.resource(id);
        var known = byHistoryId.get(id);
        if (known == null || known.isEmpty()) return byId;
        Resource candidate = known.getFirst();
        return byId.isEmpty() || builder.inventoryBuilder.precedes(candidate, byId.get())
                ? Optional.of(candidate)
                : byId;
    }

    /// Returns every primitive that has this id in the configuration or in a history.
    List<Primitive> all(String id) {
        var found = new ArrayList<Primitive>(byHistoryId.getOrDefault(id, List.of()));
        for (Resource resource : builder.inventoryBuilder.resources(id)) {
            if (resource instanceof Primitive primitive && !found.contains(primitive))
                found.add(primitive);
        }
        return found;
    }

    /// Returns the resource of this history; empty if it no longer exists.
    Optional<Primitive> resourceOf(ResourceHistory history, NodeConditionBuilder node) {
        String id = history.id();
        // A history may name an anonymous instance without a number, or with one that no
        // configured instance has. Instance 0 then only leads to the clone; see `instanceFor`.
        var found =
                find(id).or(() ->
                        builder.inventoryBuilder
                                .resource(InstanceName.base(id) + ":0")
                                .filter(instance -> !instance.isUnique()));
        if (found.isEmpty() || !(found.get() instanceof Primitive primitive))
            return Optional.empty();

        Optional<Primitive> result = Optional.of(primitive);
        if (primitive.top() instanceof Clone clone && !clone.isUnique()) {
            result =
                    primitive.isBundled()
                            ? insideOf(clone, node.node)
                            : Optional.of(instanceFor(clone, id, node));
        }
        result.ifPresent(it -> remember(it, id));
        return result;
    }

    /// Records the name that a history uses for the instance, if it is not the instance's id.
    private void remember(Primitive resource, String id) {
        var activity = builder.of(resource);
        if (resource.id().equals(id) || activity.historyId.filter(id::equals).isPresent()) return;
        forget(resource);
        activity.historyId = Optional.of(id);
        byHistoryId.computeIfAbsent(id, _ -> new ArrayList<>(1)).add(resource);
    }

    /// Forgets the name that a history has used for this instance.
    void forget(Primitive resource) {
        var activity = builder.of(resource);
        activity.historyId.ifPresent(
                id -> byHistoryId.getOrDefault(id, new ArrayList<>()).remove(resource));
        activity.historyId = Optional.empty();
    }

    /// Returns the instance inside the bundle's replica that provides this node. Each replica has exactly one.
    private static Optional<Primitive> insideOf(Clone inner, Node node) {
        if (!(inner.parent().orElse(null) instanceof Bundle bundle)) return Optional.empty();
        return bundle.replicas().stream()
                .filter(replica -> replica.node().filter(node::equals).isPresent())
                .findFirst()
                .flatMap(Bundle.Replica::instance);
    }

    /// Assigns an instance of an anonymous clone to the history `id` on this node, and adds an instance if none is free. If
    /// the history shows a migration, the instance is reserved for the other end.
    private Primitive instanceFor(Clone clone, String id, NodeConditionBuilder node) {
        String base = InstanceName.base(id);
        var instance =
                migratingInstance(clone, base, node.node)
                        .or(() -> choose(clone, base, node))
                        .filter(chosen -> mayTakeHistory(chosen, clone, node))
                        .or(() -> member(builder.inventoryBuilder.addInstance(clone), base))
                        .orElseThrow(
                                () -> new IllegalStateException(clone + " has no member " + base));
        // Some histories contain a migration from a node to itself, which is ignored.
        endpoints
                .otherEnd(id, node.node.name().value())
                .flatMap(builder.inventoryBuilder::node)
                .filter(otherEnd -> otherEnd != node.node)
                .ifPresent(otherEnd -> noteMigration(clone, instance, node.node, otherEnd));
        return instance;
    }

    private void noteMigration(Clone clone, Primitive instance, Node here, Node otherEnd) {
        Resource migrating =
                instance.parent().orElse(null) instanceof Group group ? group : instance;
        var migration = new Migration(clone, migrating, Set.of(here, otherEnd));
        if (!migrations.contains(migration)) migrations.add(migration);
    }

    /// Returns the instance that the other end of a migration has already reported, unless the instance is active on a third
    /// node.
    private Optional<Primitive> migratingInstance(Clone clone, String base, Node here) {
        if (migrations.isEmpty()) return Optional.empty();
        return migrations.stream()
                .filter(migration -> migration.owner() == clone && migration.ends().contains(here))
                .flatMap(migration ->
                        member(migration.instance(), base)
                                .filter(it -> migration.ends().containsAll(builder.of(it).active))
                                .stream())
                .findFirst();
    }

    private boolean isReservedForMigration(Resource instance) {
        for (Migration migration : migrations) if (migration.instance() == instance) return true;
        return false;
    }

    /// Chooses the clone instance for a history on this node. An instance that is already on the node comes first, then the first
    /// instance that is on no node. A migrating instance is reserved for the other end of its migration, and so comes last.
    /// Returns empty if the node already runs the resource in another instance; the caller then adds a new instance.
    private Optional<Primitive> choose(Clone clone, String base, NodeConditionBuilder node) {
        Optional<Primitive> free = Optional.empty();
        Optional<Primitive> reserved = Optional.empty();
        boolean isAlreadyActiveHere = false;
        for (Resource instance : clone.children()) {
            var where = whereIs(instance);
            if (where.isEmpty()) {
                if (free.isPresent() || isAlreadyActiveHere || builder.of(instance).blocked)
                    continue;
                var member = member(instance, base);
                if (isReservedForMigration(instance)) {
                    if (reserved.isEmpty()) reserved = member;
                    continue;
                }
                free = member.filter(it -> !isPendingElsewhere(it, node.node));
            } else if (where.get() == node.node) {
                var member = member(instance, base);
                if (member.isEmpty()) continue;
                if (builder.of(member.get()).active.isEmpty()) return member;
                isAlreadyActiveHere = true;
            }
        }
        if (isAlreadyActiveHere) return Optional.empty();
        return free.isPresent() ? free : reserved;
    }

    private boolean isPendingElsewhere(Primitive member, Node node) {
        return builder.of(member).pending.filter(it -> it.node() != node).isPresent();
    }

    /// Returns the first node where the instance, or a member of it, is active or has a pending operation.
    private Optional<Node> whereIs(Resource instance) {
        if (instance instanceof Primitive primitive) {
            var activity = builder.of(primitive);
            if (!activity.active.isEmpty()) return Optional.of(activity.active.getFirst());
            return activity.pending.map(ResourceActivity.Pending::node);
        }
        for (Resource member : instance.children()) {
            var where = whereIs(member);
            if (where.isPresent()) return where;
        }
        return Optional.empty();
    }

    private static Optional<Primitive> member(Resource instance, String base) {
        if (instance instanceof Primitive primitive)
            return Optional.of(primitive).filter(it -> it.baseId().equals(base));
        for (Resource member : instance.children()) {
            if (member instanceof Primitive primitive && primitive.baseId().equals(base))
                return Optional.of(primitive);
        }
        return Optional.empty();
    }

    /// Whether the chosen instance may take this node's history. An instance that needn't wait for fencing may be started
    /// elsewhere at once. So, as in Pacemaker, the history of a lost node must not use up such an instance, unless
    /// `clone-max` equals the number of nodes: then each other node has an instance of its own anyway.
    private boolean mayTakeHistory(Primitive chosen, Clone clone, NodeConditionBuilder node) {
        if (chosen.options().requires().needsFencing()) return true;
        if (node.isClean() || node.node.isGuest()) return true;
        return clone.copies().max() == builder.inventoryBuilder.nodes().size();
    }

    /// Links each removed resource to the VM or container that its history names, if both resources are known.
    void findLaunchers(NodeState state) {
        for (ResourceHistory history : state.resources()) {
            var container = history.attribute("container");
            if (container.isEmpty() || history.id().isEmpty()) continue;
            var resource = find(history.id());
            var launcher = find(container.get());
            if (resource.orElse(null) instanceof Primitive inside
                    && launcher.orElse(null) instanceof Primitive outside
                    && inside.launcher().isEmpty()
                    && builder.of(inside).removedWithLauncher) {
                builder.inventoryBuilder.setLauncher(inside, outside);
            }
        }
    }
}
