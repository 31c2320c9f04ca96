package io.systole.control;

import io.systole.cib.Cib;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.control.Dependencies.Colocation;
import io.systole.control.Dependencies.Kind;
import io.systole.control.Dependencies.Ordering;
import io.systole.model.LenientParser;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// How primitives depend on each other, by constraints and by their places in groups. A bundle counts as one cloned primitive.
public final class DependencyGraph {
    /// What a link means for its resource.
    public enum Effect {
        STARTS_AFTER,
        STOPS_BEFORE,
        /// It can't start while the other is down.
        WAITS,
        /// It is restarted whenever the other is recovered.
        RESTARTS,
        /// A failure of the other can interrupt it.
        MAY_STOP,
        SHARES_HOST
    }

    /// @param cause the id of the constraint, or `group ID`
    public record Link(String resource, String on, String cause, Set<Effect> effects) {}

    private final Dependencies dependencies;
    private final Map<String, List<String>> parts = new HashMap<>();
    private final Set<String> cloned = new HashSet<>();
    private final Map<String, List<Link>> links = new HashMap<>();

    /// The constraints that any one of several resources satisfies, or any host of a site.
    private final Set<String> loose = new HashSet<>();

    public DependencyGraph(Cib cib) {
        dependencies = Dependencies.of(cib);
        cib.configuration().resources().forEach(this::index);
        for (ConstraintDefinition it : cib.configuration().constraints())
            if (!it.attribute("node-attribute", "#uname").equals("#uname")
                    || it.sets().stream()
                            .anyMatch(set ->
                                    !LenientParser.isTrue(set.attribute("require-all", "true"))))
                loose.add(it.id());
        dependencies.orderings().forEach(this::add);
        dependencies.colocations().forEach(this::add);
    }

    public Dependencies dependencies() {
        return dependencies;
    }

    /// What the resource needs and what needs it, also through others, and what it is colocated with or kept from.
    public Dependencies around(String resource) {
        Set<String> needed = reached(resource, Link::resource, Link::on);
        Set<String> needing = reached(resource, Link::on, Link::resource);
        return new Dependencies(
                dependencies.starts().stream()
                        .filter(it ->
                                parts(it.then()).stream().anyMatch(needed::contains)
                                        || parts(it.first()).stream().anyMatch(needing::contains))
                        .toList(),
                dependencies.colocations().stream()
                        .filter(it ->
                                overlap(resource, it.resource()) || overlap(resource, it.with()))
                        .toList());
    }

    private Set<String> reached(
            String resource, Function<Link, String> from, Function<Link, String> to) {
        Map<String, List<Link>> next =
                links.values().stream()
                        .flatMap(List::stream)
                        .filter(it -> it.effects().contains(Effect.STARTS_AFTER))
                        .collect(Collectors.groupingBy(from));
        var seen = new HashSet<>(parts(resource));
        for (var open = new ArrayDeque<>(seen); !open.isEmpty(); )
            next.getOrDefault(open.remove(), List.of()).stream()
                    .map(to)
                    .filter(seen::add)
                    .forEach(open::add);
        return seen;
    }

    public boolean isCloned(String resource) {
        return parts(resource).stream().anyMatch(cloned::contains);
    }

    /// Whether they are the same resource, or one is a part of the other.
    public boolean overlap(String one, String other) {
        return !Collections.disjoint(parts(one), parts(other));
    }

    /// Whether `then` can't start without `first`.
    public boolean isBinding(Ordering ordering) {
        return ordering.kind() == Kind.MANDATORY && !loose.contains(ordering.id());
    }

    /// Whether it is about hosts, and not about their racks or sites.
    public boolean isOfHosts(Colocation colocation) {
        return !loose.contains(colocation.id());
    }

    /// The shortest chain of links with this effect that leads from a part of one resource to a part of the other.
    public Optional<List<Link>> path(String resource, String on, Effect effect) {
        var reachedBy = new HashMap<String, Link>();
        var seen = new HashSet<>(parts(resource));
        var open = new ArrayDeque<>(parts(resource));
        while (!open.isEmpty())
            for (Link link : links.getOrDefault(open.remove(), List.of())) {
                if (!link.effects().contains(effect) || !seen.add(link.on())) continue;
                reachedBy.put(link.on(), link);
                open.add(link.on());
                if (!parts(on).contains(link.on())) continue;
                var path = new ArrayDeque<Link>();
                for (Link it = link; it != null; it = reachedBy.get(it.resource()))
                    path.addFirst(it);
                return Optional.of(List.copyOf(path));
            }
        return Optional.empty();
    }

    private List<String> parts(String resource) {
        return parts.getOrDefault(resource, List.of());
    }

    private void index(ResourceDefinition resource) {
        switch (resource) {
            case PrimitiveDefinition it -> parts.put(it.id(), List.of(it.id()));
            case GroupDefinition it -> index(it);
            case CloneDefinition it -> {
                index(it.child());
                parts.put(it.id(), parts(it.child().id()));
                cloned.addAll(parts(it.id()));
            }
            case BundleDefinition it -> {
                parts.put(it.id(), List.of(it.id()));
                cloned.add(it.id());
            }
        }
    }

    private void index(GroupDefinition group) {
        group.members().forEach(this::index);
        List<String> members = group.members().stream().map(PrimitiveDefinition::id).toList();
        parts.put(group.id(), members);
        boolean isOrdered =
                group.metaAttributes().stream()
                        .flatMap(block -> block.pairs().stream())
                        .noneMatch(it ->
                                it.name().equals("ordered") && !LenientParser.isTrue(it.value()));
        String cause = "group " + group.id();
        for (int i = 1; i < members.size(); i++) {
            link(
                    members.get(i),
                    members.get(i - 1),
                    cause,
                    isOrdered
                            ? EnumSet.allOf(Effect.class)
                            : EnumSet.of(Effect.MAY_STOP, Effect.SHARES_HOST));
            link(members.get(i - 1), members.get(i), cause, EnumSet.of(Effect.SHARES_HOST));
        }
    }

    private void add(Ordering written) {
        Ordering it = written.ofStarts().orElse(written);
        var effects = EnumSet.noneOf(Effect.class);
        if (it.isOfStops() || it.symmetrical()) {
            effects.add(Effect.STOPS_BEFORE);
            if (it.kind() == Kind.MANDATORY) effects.add(Effect.MAY_STOP);
        }
        if (it.isOfStops()) link(it.first(), it.then(), it.id(), effects);
        if (it.ofStarts().isEmpty()) return;
        effects.add(Effect.STARTS_AFTER);
        if (isBinding(it)) effects.add(Effect.WAITS);
        // Which instances of a clone matter depends on the policy, and on where they run.
        if (isBinding(it) && it.symmetrical() && !isCloned(it.first()))
            effects.add(Effect.RESTARTS);
        link(it.then(), it.first(), it.id(), effects);
    }

    private void add(Colocation it) {
        if (!it.points().isInfinity()) return;
        link(it.resource(), it.with(), it.id(), EnumSet.of(Effect.MAY_STOP));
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
