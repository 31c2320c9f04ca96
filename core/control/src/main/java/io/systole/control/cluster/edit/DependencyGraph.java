package io.systole.control.cluster.edit;

import io.systole.cib.Cib;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.config.ResourceTree;
import io.systole.control.cluster.edit.Dependencies.Colocation;
import io.systole.control.cluster.edit.Dependencies.Kind;
import io.systole.control.cluster.edit.Dependencies.Ordering;
import io.systole.model.LenientParser;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A graph of how primitives depend on each other, through constraints and their order in groups. A bundle counts as one cloned
/// primitive.
public final class DependencyGraph {
    /// What a link from web to db, where web depends on db, means for web.
    public enum Effect {
        STARTS_AFTER,
        STOPS_BEFORE,
        /// web can't start while db is down.
        WAITS,
        /// web is restarted whenever db is recovered.
        RESTARTS,
        /// A failure of db can interrupt web.
        MAY_STOP,
        SHARES_HOST,
        /// web runs only where db does, which may be a clone.
        RUNS_WITH,
        /// The cluster starts db on a host before it starts web on that host.
        NEEDS_LOCALLY
    }

    /// An edge of the graph: `resource` depends on `on`.
    ///
    /// @param cause the id of the constraint, or `group ID`
    public record Link(String resource, String on, String cause, Set<Effect> effects) {}

    private final Dependencies dependencies;
    private final ResourceTree resources;
    private final Map<String, List<Link>> links = new HashMap<>();

    /// The ids of the constraints that are satisfied by any one of several resources (`require-all=false`), or by any host of a
    /// site (`node-attribute`).
    private final Set<String> looseConstraints = new HashSet<>();

    public DependencyGraph(Cib cib) {
        dependencies = Dependencies.of(cib);
        resources = cib.resources();
        resources
                .all()
                .forEach(it -> {
                    if (it instanceof GroupDefinition group) add(group);
                });
        for (ConstraintDefinition it : cib.configuration().constraints())
            if (!it.attribute("node-attribute", "#uname").equals("#uname")
                    || it.sets().stream()
                            .anyMatch(set ->
                                    !LenientParser.isTrue(set.attribute("require-all", "true"))))
                looseConstraints.add(it.id());
        dependencies.orderings().forEach(this::add);
        dependencies.colocations().forEach(this::add);
    }

    public Dependencies dependencies() {
        return dependencies;
    }

    /// Returns the constraints around a resource: its own colocations, and the orderings that lead to or from it, directly or
    /// through other resources.
    public Dependencies around(String resource) {
        var needed = new HashSet<>(parts(resource));
        needed.addAll(search(resource, Effect.STARTS_AFTER).keySet());
        Set<String> needing = needing(resource);
        return new Dependencies(
                dependencies.starts().stream()
                        .filter(it ->
                                parts(it.then()).stream().anyMatch(needed::contains)
                                        || parts(it.first()).stream().anyMatch(needing::contains))
                        .toList(),
                dependencies.colocations().stream()
                        .filter(it ->
                                overlap(resource, it.resource()) || overlap(resource, it.with()))
                        .toList(),
                dependencies.groups().stream()
                        .filter(it ->
                                it.members().stream()
                                        .anyMatch(member ->
                                                needed.contains(member)
                                                        || needing.contains(member)))
                        .toList());
    }

    /// Returns the primitives of the resource, and all primitives that start after them.
    private Set<String> needing(String resource) {
        Map<String, List<Link>> next =
                links.values().stream()
                        .flatMap(List::stream)
                        .filter(it -> it.effects().contains(Effect.STARTS_AFTER))
                        .collect(Collectors.groupingBy(Link::on));
        var seen = new HashSet<>(parts(resource));
        for (var open = new ArrayDeque<>(seen); !open.isEmpty(); )
            next.getOrDefault(open.remove(), List.of()).stream()
                    .map(Link::resource)
                    .filter(seen::add)
                    .forEach(open::add);
        return seen;
    }

    /// Whether anything starts after the primitive, or is colocated with it.
    public boolean isNeeded(String primitive) {
        return links.values().stream()
                .flatMap(List::stream)
                .anyMatch(it -> it.on().equals(primitive));
    }

    public boolean isCloned(String resource) {
        return resources.isCloned(resource);
    }

    /// Returns whether two ids name the same resource, or one resource is a part of the other.
    public boolean overlap(String one, String other) {
        return !Collections.disjoint(parts(one), parts(other));
    }

    /// Returns whether `then` can't start without `first`.
    public boolean isBinding(Ordering ordering) {
        return ordering.kind() == Kind.MANDATORY && !looseConstraints.contains(ordering.id());
    }

    /// Returns whether the colocation is about hosts, and not about their racks or sites.
    public boolean isOfHosts(Colocation colocation) {
        return !looseConstraints.contains(colocation.id());
    }

    /// Returns the shortest chain of links with this effect from a part of `resource` to a part of `on`.
    public Optional<List<Link>> path(String resource, String on, Effect effect) {
        Map<String, Link> reachedBy = search(resource, effect);
        return reachedBy.keySet().stream()
                .filter(parts(on)::contains)
                .findFirst()
                .map(end -> {
                    var path = new ArrayDeque<Link>();
                    for (Link it = reachedBy.get(end);
                            it != null;
                            it = reachedBy.get(it.resource())) path.addFirst(it);
                    return List.copyOf(path);
                });
    }

    /// Returns the primitives that the cluster starts on a host before a resource. These are the earlier members of the
    /// resource's group, the resources that it is colocated with, and the clones that it is ordered after. Their own local needs
    /// are included.
    public List<String> localNeeds(String resource) {
        return search(resource, Effect.NEEDS_LOCALLY).keySet().stream()
                .filter(it -> !isBundle(it))
                .toList();
    }

    /// Returns the primitives without which the resource can't start, the nearest first.
    public Stream<String> needs(String resource) {
        return search(resource, Effect.WAITS).keySet().stream();
    }

    /// Returns the primitives after which the resource starts, even if it can do without them.
    public Stream<String> startsAfter(String resource) {
        return search(resource, Effect.STARTS_AFTER).keySet().stream();
    }

    /// Returns the primitives reachable by links with this effect, the nearest first, each with the last link of its path.
    private Map<String, Link> search(String resource, Effect effect) {
        var reachedBy = new LinkedHashMap<String, Link>();
        var seen = new HashSet<>(parts(resource));
        var open = new ArrayDeque<>(parts(resource));
        while (!open.isEmpty())
            for (Link link : links.getOrDefault(open.remove(), List.of()))
                if (link.effects().contains(effect) && seen.add(link.on())) {
                    reachedBy.put(link.on(), link);
                    open.add(link.on());
                }
        return reachedBy;
    }

    /// Returns the vertices that a resource consists of: its primitives, or the bundle itself.
    private List<String> parts(String resource) {
        return isBundle(resource)
                ? List.of(resource)
                : resources.primitives(resource).stream().map(PrimitiveDefinition::id).toList();
    }

    private boolean isBundle(String resource) {
        return resources.find(resource).orElse(null) instanceof BundleDefinition;
    }

    /// Links each member to the one before it. The link back has only `SHARES_HOST`, which holds in both directions.
    private void add(GroupDefinition group) {
        List<String> members = parts(group.id());
        boolean isOrdered = Dependencies.isOrdered(group);
        String cause = "group " + group.id();
        for (int i = 1; i < members.size(); i++) {
            link(
                    members.get(i),
                    members.get(i - 1),
                    cause,
                    isOrdered
                            ? EnumSet.allOf(Effect.class)
                            : EnumSet.of(
                                    Effect.MAY_STOP,
                                    Effect.SHARES_HOST,
                                    Effect.RUNS_WITH,
                                    Effect.NEEDS_LOCALLY));
            link(members.get(i - 1), members.get(i), cause, EnumSet.of(Effect.SHARES_HOST));
        }
    }

    /// Links the resources of an ordering. An ordering of stops points the other way: in "stop web, then stop db" it is web
    /// that depends on db. If such an ordering is symmetrical, `ofStarts` turns it into "start db, then start web".
    private void add(Ordering written) {
        // An ordering after a clone, such as a cluster file system, implies a need on each host.
        if (isCloned(written.first()))
            link(written.then(), written.first(), written.id(), EnumSet.of(Effect.NEEDS_LOCALLY));
        Ordering ordering = written.ofStarts().orElse(written);
        var effects = EnumSet.noneOf(Effect.class);
        if (ordering.isOfStops() || ordering.symmetrical()) {
            effects.add(Effect.STOPS_BEFORE);
            if (ordering.kind() == Kind.MANDATORY) effects.add(Effect.MAY_STOP);
        }
        if (ordering.isOfStops()) link(ordering.first(), ordering.then(), ordering.id(), effects);
        // The remaining effects need an order of the starts.
        if (ordering.ofStarts().isEmpty()) return;
        effects.add(Effect.STARTS_AFTER);
        if (isBinding(ordering)) effects.add(Effect.WAITS);
        // The recovery of a clone instance need not restart the dependant: that depends on the
        // policy, and on where the instances run.
        if (isBinding(ordering) && ordering.symmetrical() && !isCloned(ordering.first()))
            effects.add(Effect.RESTARTS);
        link(ordering.then(), ordering.first(), ordering.id(), effects);
    }

    /// Links the resources of a colocation. Only a mandatory one can stop the dependant. It ties both to one host unless it
    /// is about a rack or site, or one of them is a clone, which runs on several hosts.
    private void add(Colocation it) {
        if (!it.points().isNegative())
            link(it.resource(), it.with(), it.id(), EnumSet.of(Effect.NEEDS_LOCALLY));
        if (!it.points().isInfinity()) return;
        link(it.resource(), it.with(), it.id(), EnumSet.of(Effect.MAY_STOP, Effect.RUNS_WITH));
        if (!isOfHosts(it) || isCloned(it.resource()) || isCloned(it.with())) return;
        link(it.resource(), it.with(), it.id(), EnumSet.of(Effect.SHARES_HOST));
        link(it.with(), it.resource(), it.id(), EnumSet.of(Effect.SHARES_HOST));
    }

    private void link(String resource, String on, String cause, Set<Effect> effects) {
        for (String part : parts(resource))
            for (String needed : parts(on))
                links.computeIfAbsent(part, _ -> new ArrayList<>())
                        .add(new Link(part, needed, cause, effects));
    }
}
