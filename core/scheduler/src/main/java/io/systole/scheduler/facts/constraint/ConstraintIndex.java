package io.systole.scheduler.facts.constraint;

import io.systole.cib.config.ConstraintDefinition;
import io.systole.model.NodeName;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Looks up the constraints that apply to a resource or link two resources, including those of their ancestors. `HoldPlanner` and
/// `ImpactAnalysis` use it.
public final class ConstraintIndex {
    /// An ordering of two resources.
    record Link(String id, Resource first, Resource then) {}

    private final Constraints constraints;

    /// The mandatory, symmetric orderings, by their `then` resource. Only these make one resource need another.
    private final Map<Resource, List<Link>> mandatoryByThen = new HashMap<>();

    /// The other orderings, by their `then` resource. The inverses of mandatory orderings are in neither map.
    private final Map<Resource, List<Link>> othersByThen = new HashMap<>();

    private final Map<String, ConstraintDefinition> definitions = new HashMap<>();

    public ConstraintIndex(Inventory inventory, Constraints constraints) {
        for (var definition : inventory.cib().configuration().constraints())
            definitions.putIfAbsent(definition.id(), definition);
        this.constraints = constraints;
        for (Ordering ordering : constraints.orderings()) addOrdering(ordering);
    }

    private void addOrdering(Ordering ordering) {
        switch (ordering) {
            case Ordering.Pair(var id, var first, var then, var force) -> {
                if (force == Ordering.Force.MANDATORY)
                    addMandatory(id, first.resource(), then.resource());
                else if (force != Ordering.Force.MANDATORY_INVERSE)
                    othersByThen
                            .computeIfAbsent(then.resource(), _ -> new ArrayList<>())
                            .add(new Link(id, first.resource(), then.resource()));
            }
            case Ordering.AtLeast atLeast -> {
                for (var first : atLeast.firsts())
                    for (var then : atLeast.thens())
                        addMandatory(atLeast.constraintId(), first.resource(), then.resource());
            }
        }
    }

    private void addMandatory(String id, Resource first, Resource then) {
        mandatoryByThen
                .computeIfAbsent(then, _ -> new ArrayList<>())
                .add(new Link(id, first, then));
    }

    /// Returns the mandatory orderings that require `first` to run while `then` runs.
    private List<Link> links(Primitive first, Primitive then) {
        var links = new ArrayList<Link>();
        var firsts = first.lineage();
        for (Resource end : then.lineage())
            for (Link link : mandatoryByThen.getOrDefault(end, List.of()))
                if (firsts.contains(link.first)) links.add(link);
        return links;
    }

    /// Returns the ids of the mandatory orderings that require `first` to run while `then` runs.
    public List<String> between(Primitive first, Primitive then) {
        return links(first, then).stream().map(Link::id).distinct().toList();
    }

    /// Returns the `on-move` setting of the orderings [#between] the two. `restart` takes precedence.
    public OnMove onMove(Primitive first, Primitive then) {
        OnMove found = OnMove.UNSPECIFIED;
        for (Link link : links(first, then)) {
            OnMove setting = constraints.onMove(link.id, link.then);
            if (setting == OnMove.RESTART) return setting;
            if (setting != OnMove.UNSPECIFIED) found = setting;
        }
        return found;
    }

    /// Returns all primitives that `then` is directly ordered after.
    public Set<Primitive> dependencies(Primitive then) {
        var firsts = new LinkedHashSet<Primitive>();
        for (Resource end : then.lineage())
            for (Link link : mandatoryByThen.getOrDefault(end, List.of()))
                link.first.forEachPrimitive(firsts::add);
        return firsts;
    }

    /// Returns the ids of the location constraints that ban the resource from the node.
    public List<String> bans(Primitive resource, Node from) {
        var ids = new LinkedHashSet<String>();
        for (Location location : locations(resource))
            if (location.nodeScores().contains(new Location.NodeScore(from, Score.MINUS_INFINITY)))
                ids.add(location.id());
        return List.copyOf(ids);
    }

    /// Returns the ids of the mandatory colocations of a dependent with a primary.
    public List<String> colocations(Primitive dependent, Primitive primary) {
        var ids = new LinkedHashSet<String>();
        var dependents = dependent.lineage();
        for (Resource owner : primary.lineage())
            for (Colocation colocation : constraints.withThis(owner))
                if (colocation.score().isMandatory() && dependents.contains(colocation.dependent()))
                    ids.add(colocation.id());
        return List.copyOf(ids);
    }

    public Constraints all() {
        return constraints;
    }

    public Optional<ConstraintDefinition> definition(String id) {
        return Optional.ofNullable(definitions.get(id));
    }

    /// Returns the id of an ordering of any kind between the two, preferring a mandatory one.
    public Optional<String> anyOrdering(Resource first, Resource then) {
        return Stream.of(mandatoryByThen, othersByThen)
                .flatMap(links ->
                        then.lineage().stream()
                                .flatMap(end -> links.getOrDefault(end, List.of()).stream()))
                .filter(link -> first.lineage().contains(link.first))
                .map(Link::id)
                .findFirst();
    }

    /// Returns the location constraints of the resource and of its ancestors.
    public List<Location> locations(Resource resource) {
        return inherited(resource, constraints::locations);
    }

    /// Returns the sum of the scores that [#locations] gives a node; empty if none names it.
    public Optional<Score> score(Resource resource, Node node) {
        return locations(resource).stream()
                .flatMap(it -> it.nodeScores().stream())
                .filter(it -> it.node() == node)
                .map(Location.NodeScore::score)
                .reduce(Score::plus);
    }

    /// Returns the colocations in which the resource, or an ancestor, is the dependent.
    public List<Colocation> primaries(Resource resource) {
        return inherited(resource, constraints::thisWith);
    }

    /// Returns the colocations in which the resource, or an ancestor, is the primary.
    public List<Colocation> dependents(Resource resource) {
        return inherited(resource, constraints::withThis);
    }

    private static <T> List<T> inherited(Resource resource, Function<Resource, List<T>> own) {
        return resource.lineage().stream()
                .flatMap(it -> own.apply(it).stream())
                .distinct()
                .toList();
    }

    /// Returns for each fence device the nodes from which location constraints ban it, by any negative score. In an
    /// asymmetric cluster these include the nodes that no constraint names.
    public Map<String, List<NodeName>> fenceDeviceBans(Inventory inventory) {
        var bans = new LinkedHashMap<String, List<NodeName>>();
        for (Primitive it : inventory.primitives())
            if (it.isFenceDevice()) {
                Predicate<Node> isBanned =
                        node ->
                                score(it, node)
                                        .map(Score::isNegative)
                                        .orElse(!inventory.options().symmetric());
                bans.put(
                        it.baseId(),
                        inventory.nodes().stream().filter(isBanned).map(Node::name).toList());
            }
        return bans;
    }
}
