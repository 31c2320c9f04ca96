package io.systole.scheduler.result.explain;

import io.systole.model.Role;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes the [ConstraintEffects] of a plan: which colocations and locations it satisfies, and which promotions it forces.
record ConstraintEffectReader(DecidedPlan decided) {
    /// Before or after the plan is executed.
    private enum Time {
        BEFORE,
        AFTER
    }

    /// One side of a colocation, as a cache key: thousands of colocations may name the same clone.
    private record Side(Resource resource, Role role, String attribute, Time time) {}

    ConstraintEffects read() {
        return new ConstraintEffects(colocations(), locations(), forcedPromotions());
    }

    /// Returns each configured colocation, with whether it is met before and after the plan.
    private List<ConstraintEffects.Colocated> colocations() {
        var placesBySide = new HashMap<Side, Set<String>>();
        return decided.inventory.all().stream()
                .flatMap(it -> decided.index.all().thisWith(it).stream())
                .filter(Colocation::explicit)
                .distinct()
                .map(it ->
                        new ConstraintEffects.Colocated(
                                it.id(),
                                it.dependent().id(),
                                it.primary().id(),
                                it.score(),
                                it.dependent().primitives().stream().map(Primitive::id).toList(),
                                state(it, Time.BEFORE, placesBySide),
                                state(it, Time.AFTER, placesBySide)))
                .toList();
    }

    /// Compares where the two resources run. A colocation is `IDLE`, neither met nor broken, while its dependent does not
    /// run. One with a negative score is also idle while its primary does not run.
    private ConstraintEffects.State state(
            Colocation colocation, Time time, Map<Side, Set<String>> placesBySide) {
        String attribute = colocation.attribute();
        var dependent =
                new Side(colocation.dependent(), colocation.dependentRole(), attribute, time);
        var primary = new Side(colocation.primary(), colocation.primaryRole(), attribute, time);
        Set<String> ofDependent = placesBySide.computeIfAbsent(dependent, this::places);
        Set<String> ofPrimary = placesBySide.computeIfAbsent(primary, this::places);
        boolean isApart = colocation.score().isNegative();
        if (ofDependent.isEmpty() || (isApart && ofPrimary.isEmpty()))
            return ConstraintEffects.State.IDLE;
        boolean isMet =
                isApart
                        ? Collections.disjoint(ofDependent, ofPrimary)
                        : ofPrimary.containsAll(ofDependent);
        return isMet ? ConstraintEffects.State.MET : ConstraintEffects.State.BROKEN;
    }

    /// Returns the values that the colocation's node attribute has on the nodes of this side. By default these are node
    /// names.
    private Set<String> places(Side side) {
        return hosts(side.resource, side.role, side.time)
                .map(it -> it.attribute(side.attribute).orElse(""))
                .collect(Collectors.toSet());
    }

    /// Returns the nodes of the resource in this role. A resource in a bundle counts as running where its container does,
    /// and the bundle's connections don't count. Only the roles above `STARTED`, promoted and unpromoted, select instances.
    private Stream<Node> hosts(Resource resource, Role role, Time time) {
        return resource.primitives().stream()
                .filter(it -> !it.isConnection() || it == resource)
                .filter(it -> !role.above(Role.STARTED) || role == role(it, time))
                .flatMap(it -> nodes(it, time))
                .flatMap(node ->
                        node.launcher()
                                .filter(_ -> node.isInsideBundle())
                                .map(it -> nodes(it, time))
                                .orElseGet(() -> Stream.of(node)));
    }

    private Role role(Primitive primitive, Time time) {
        return time == Time.BEFORE
                ? decided.assignment.currentRole(primitive)
                : decided.outcome(primitive).role();
    }

    private Stream<Node> nodes(Primitive primitive, Time time) {
        Outcome outcome = decided.outcome(primitive);
        return (time == Time.BEFORE ? outcome.before() : outcome.after())
                .stream().flatMap(it -> decided.inventory.node(it.value()).stream());
    }

    /// Returns the effects of locations with a negative score, and of those that a program controls, such as a fence
    /// handler. An administrator's mere preference is left out.
    private List<ConstraintEffects.Located> locations() {
        var found = new ArrayList<ConstraintEffects.Located>();
        var origins = new LocationOrigins(decided);
        for (Location location : decided.index.all().locations()) {
            ConstraintEffects.Source source = origins.source(location.id());
            for (Location.NodeScore nodeScore : location.nodeScores())
                if (nodeScore.score().isNegative()
                        || source != ConstraintEffects.Source.ADMINISTRATOR)
                    found.add(
                            new ConstraintEffects.Located(
                                    location.id(),
                                    location.resource().baseId(),
                                    nodeScore.node().name(),
                                    nodeScore.score(),
                                    source,
                                    hosts(location.resource(), location.role(), Time.AFTER)
                                            .anyMatch(nodeScore.node()::equals)));
        }
        return List.copyOf(found);
    }

    /// Returns the instances that end up promoted without a positive promotion score from their agent.
    private List<String> forcedPromotions() {
        var found = new ArrayList<String>();
        for (Primitive instance : decided.inventory.primitives())
            if (role(instance, Time.AFTER) == Role.PROMOTED)
                nodes(instance, Time.AFTER)
                        .map(node -> RoleCauses.score(decided, instance, node))
                        .filter(it -> it.score().map(score -> score.points() <= 0).orElse(true))
                        .forEach(it -> found.add(it.resource() + " on " + it.node()));
        return List.copyOf(found);
    }
}
