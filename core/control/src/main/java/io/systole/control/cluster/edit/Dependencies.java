package io.systole.control.cluster.edit;

import io.systole.cib.Cib;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.ConstraintDefinition.ColocationDefinition;
import io.systole.cib.config.ConstraintDefinition.OrderDefinition;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.config.ResourceSet;
import io.systole.model.LenientParser;
import io.systole.model.Score;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The ordering and colocation constraints of a CIB, with sets, tags and templates resolved to pairs of resources, and its groups.
public record Dependencies(
        List<Ordering> orderings, List<Colocation> colocations, List<OrderedGroup> groups) {
    /// A group in which each member depends on the one before it.
    public record OrderedGroup(String id, List<String> members) {}

    public enum Kind {
        MANDATORY,
        OPTIONAL,
        SERIALIZE
    }

    /// @param onMove      what happens to `then` while `first` moves, if that is configured
    /// @param symmetrical whether the opposite actions are ordered the other way round
    public record Ordering(
            String id,
            String first,
            String then,
            Kind kind,
            Optional<String> onMove,
            boolean symmetrical,
            String firstAction,
            String thenAction) {

        /// Returns the equivalent ordering of starts, if there is one. The symmetrical "stop web, then stop db" becomes "start
        /// db, then start web".
        public Optional<Ordering> ofStarts() {
            if (ordersOnly(Set.of("start", "promote"))) return Optional.of(this);
            return isOfStops() && symmetrical
                    ? Optional.of(
                            new Ordering(
                                    id,
                                    /* first= */ then,
                                    /* then= */ first,
                                    kind,
                                    onMove,
                                    /* symmetrical= */ true,
                                    "start",
                                    "start"))
                    : Optional.empty();
        }

        /// Returns whether both ordered actions are stops or demotions.
        boolean isOfStops() {
            return ordersOnly(Set.of("stop", "demote"));
        }

        private boolean ordersOnly(Set<String> actions) {
            return kind != Kind.SERIALIZE
                    && actions.contains(firstAction)
                    && actions.contains(thenAction);
        }
    }

    /// @param score `INFINITY`: only together; `-INFINITY`: never together
    public record Colocation(String id, String resource, String with, String score) {
        public Score points() {
            return Score.parse(score).orElse(Score.ZERO);
        }
    }

    /// Two related resources with their sets. For a pair within a set, both sets are the same.
    private record Pair(String first, String then, ResourceSet firstSet, ResourceSet thenSet) {
        /// Returns an attribute of the constraint. For a pair within one set, the set's own attribute takes precedence.
        Optional<String> attribute(ConstraintDefinition constraint, String name) {
            return firstSet.attribute(name)
                    .filter(_ -> firstSet.equals(thenSet))
                    .or(() -> constraint.attribute(name));
        }
    }

    public static Dependencies of(Cib cib) {
        var orderings = new ArrayList<Ordering>();
        var colocations = new ArrayList<Colocation>();
        Map<String, List<String>> aliases = aliases(cib);
        for (ConstraintDefinition constraint : cib.configuration().constraints())
            switch (constraint) {
                case OrderDefinition order -> {
                    for (Pair pair : pairs(order, sets(order, "first", "then", aliases)))
                        orderings.add(ordering(order, pair));
                }
                case ColocationDefinition it -> {
                    // In each pair, `then` is the dependent, and `first` is the primary.
                    for (Pair pair : pairs(it, sets(it, "with-rsc", "rsc", aliases)))
                        colocations.add(
                                new Colocation(
                                        it.id(),
                                        pair.then(),
                                        pair.first(),
                                        pair.attribute(it, "score").orElse("0")));
                }
                case ConstraintDefinition.LocationDefinition _,
                        ConstraintDefinition.TicketDefinition _ -> {}
            }
        var groups = new ArrayList<OrderedGroup>();
        for (ResourceDefinition it : cib.resources().all().toList())
            if (it instanceof GroupDefinition group
                    && group.members().size() > 1
                    && isOrdered(group))
                groups.add(
                        new OrderedGroup(
                                group.id(),
                                group.members().stream().map(ResourceDefinition::id).toList()));
        return new Dependencies(
                List.copyOf(orderings), List.copyOf(colocations), List.copyOf(groups));
    }

    static boolean isOrdered(GroupDefinition group) {
        return group.metaAttributes().stream()
                .flatMap(block -> block.pairs().stream())
                .noneMatch(it -> it.name().equals("ordered") && !LenientParser.isTrue(it.value()));
    }

    /// Returns the orderings by which a resource starts after another.
    public List<Ordering> starts() {
        return orderings.stream().flatMap(it -> it.ofStarts().stream()).toList();
    }

    /// Returns the colocations that keep resources apart.
    public List<Colocation> separations() {
        return colocations.stream().filter(it -> it.points().isNegative()).toList();
    }

    private static Ordering ordering(OrderDefinition order, Pair pair) {
        Function<String, Optional<String>> attribute = name -> pair.attribute(order, name);
        // As in Pacemaker, the score 0 is an older way to write an optional ordering.
        Kind kind =
                switch (attribute.apply("kind").orElse("").toLowerCase(Locale.ROOT)) {
                    case "mandatory" -> Kind.MANDATORY;
                    case "optional" -> Kind.OPTIONAL;
                    case "serialize" -> Kind.SERIALIZE;
                    default ->
                            attribute.apply("score").equals(Optional.of("0"))
                                    ? Kind.OPTIONAL
                                    : Kind.MANDATORY;
                };
        String action = order.attribute("first-action", "start");
        return new Ordering(
                order.id(),
                pair.first(),
                pair.then(),
                kind,
                order.attribute("on-move"),
                kind != Kind.SERIALIZE
                        && attribute.apply("symmetrical").flatMap(LenientParser::bool).orElse(true),
                pair.firstSet().attribute("action", action),
                pair.thenSet().attribute("action", order.attribute("then-action", action)));
    }

    /// Returns the resources that each tag and each template stands for.
    private static Map<String, List<String>> aliases(Cib cib) {
        var aliases = new HashMap<String, List<String>>();
        cib.configuration().tags().forEach(tag -> aliases.put(tag.id(), tag.references()));
        cib.configuration().templates().forEach(id -> aliases.put(id, new ArrayList<>()));
        for (ResourceDefinition resource : cib.resources().all().toList())
            if (resource instanceof PrimitiveDefinition it)
                it.template().map(aliases::get).ifPresent(users -> users.add(it.id()));
        return aliases;
    }

    /// Returns the sets of a constraint, with tags and templates expanded. A constraint without sets counts as two sets, one for
    /// each of the two attributes. These are not sequential, because a tag does not relate its members to each other.
    private static List<ResourceSet> sets(
            ConstraintDefinition constraint,
            String firstAttribute,
            String thenAttribute,
            Map<String, List<String>> aliases) {
        // A colocation lists each set before its primary, but `pairs` expects the primary first.
        var sets =
                new ArrayList<>(
                        constraint instanceof ColocationDefinition
                                ? constraint.sets().reversed()
                                : constraint.sets());
        if (sets.isEmpty())
            for (String side : List.of(firstAttribute, thenAttribute))
                sets.add(
                        new ResourceSet(
                                Map.of("sequential", "false"),
                                constraint.attribute(side).stream().toList()));
        sets.replaceAll(set ->
                new ResourceSet(
                        set.attributes(),
                        set.members().stream()
                                .flatMap(id -> aliases.getOrDefault(id, List.of(id)).stream())
                                .toList()));
        return sets;
    }

    /// Returns the related pairs: the neighbours within each sequential set, and the last members of each set with the
    /// first members of the next. In a set that is not sequential, all members count as first and as last.
    private static List<Pair> pairs(ConstraintDefinition constraint, List<ResourceSet> sets) {
        var pairs = new ArrayList<Pair>();
        for (int i = 0; i < sets.size(); i++) {
            ResourceSet set = sets.get(i);
            List<String> members = set.members();
            // A negative score separates a member from all others, not only from its neighbours.
            boolean isApart =
                    constraint instanceof ColocationDefinition
                            && set.attribute("score", constraint.attribute("score", ""))
                                    .startsWith("-");
            if (isSequential(set))
                for (int j = 1; j < members.size(); j++)
                    for (String earlier : members.subList(isApart ? 0 : j - 1, j))
                        pairs.add(new Pair(earlier, members.get(j), set, set));
            if (i > 0)
                for (String one : lastMembers(sets.get(i - 1)))
                    for (String other : firstMembers(set))
                        pairs.add(new Pair(one, other, sets.get(i - 1), set));
        }
        return pairs;
    }

    private static boolean isSequential(ResourceSet set) {
        return set.attribute("sequential").flatMap(LenientParser::bool).orElse(true)
                && !set.members().isEmpty();
    }

    private static List<String> lastMembers(ResourceSet set) {
        return isSequential(set) ? List.of(set.members().getLast()) : set.members();
    }

    private static List<String> firstMembers(ResourceSet set) {
        return isSequential(set) ? List.of(set.members().getFirst()) : set.members();
    }
}
