package io.systole.control;

import io.systole.cib.Cib;
import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.ConstraintDefinition.ColocationDefinition;
import io.systole.cib.config.ConstraintDefinition.OrderDefinition;
import io.systole.cib.config.ResourceSet;
import io.systole.model.LenientParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// What the configuration says about the order and the places of resources. Sets are resolved to pairs.
public record Dependencies(List<Ordering> orderings, List<Colocation> colocations) {
    public enum Kind {
        MANDATORY,
        OPTIONAL,
        SERIALIZE
    }

    /// @param onMove what happens to `then` while `first` moves, if that is configured
    public record Ordering(
            String id, String first, String then, Kind kind, Optional<String> onMove) {}

    /// @param score `INFINITY`: only together; `-INFINITY`: never together
    public record Colocation(String id, String resource, String with, String score) {}

    private record Pair(String first, String then) {}

    public static Dependencies of(Cib cib) {
        var orderings = new ArrayList<Ordering>();
        var colocations = new ArrayList<Colocation>();
        for (ConstraintDefinition constraint : cib.configuration().constraints())
            switch (constraint) {
                case OrderDefinition order ->
                        pairs(order, "first", "then")
                                .forEach(pair ->
                                        orderings.add(
                                                new Ordering(
                                                        order.id(),
                                                        pair.first(),
                                                        pair.then(),
                                                        kind(order),
                                                        order.attribute("on-move"))));
                case ColocationDefinition colocation ->
                        pairs(colocation, "with-rsc", "rsc")
                                .forEach(pair ->
                                        colocations.add(
                                                new Colocation(
                                                        colocation.id(),
                                                        pair.then(),
                                                        pair.first(),
                                                        colocation.attribute("score", "0"))));
                case ConstraintDefinition.LocationDefinition _,
                        ConstraintDefinition.TicketDefinition _ -> {}
            }
        return new Dependencies(List.copyOf(orderings), List.copyOf(colocations));
    }

    private static Kind kind(OrderDefinition order) {
        return switch (order.attribute("kind", "").toLowerCase(Locale.ROOT)) {
            case "optional" -> Kind.OPTIONAL;
            case "serialize" -> Kind.SERIALIZE;
            default -> order.attribute("score", "").equals("0") ? Kind.OPTIONAL : Kind.MANDATORY;
        };
    }

    private static List<Pair> pairs(ConstraintDefinition constraint, String first, String then) {
        if (constraint.sets().isEmpty())
            return constraint.attribute(first).stream()
                    .flatMap(one ->
                            constraint.attribute(then).stream().map(other -> new Pair(one, other)))
                    .toList();
        // The sets of a colocation are written the other way round: the last one comes first.
        List<ResourceSet> sets =
                constraint instanceof ColocationDefinition
                        ? constraint.sets().reversed()
                        : constraint.sets();
        var pairs = new ArrayList<Pair>();
        for (int i = 0; i < sets.size(); i++) {
            List<String> members = sets.get(i).members();
            if (isChain(sets.get(i)))
                for (int j = 1; j < members.size(); j++)
                    pairs.add(new Pair(members.get(j - 1), members.get(j)));
            if (i > 0)
                for (String one : end(sets.get(i - 1)))
                    for (String other : beginning(sets.get(i))) pairs.add(new Pair(one, other));
        }
        return pairs;
    }

    private static boolean isChain(ResourceSet set) {
        return set.attribute("sequential").flatMap(LenientParser::bool).orElse(true)
                && !set.members().isEmpty();
    }

    private static List<String> end(ResourceSet set) {
        return isChain(set) ? List.of(set.members().getLast()) : set.members();
    }

    private static List<String> beginning(ResourceSet set) {
        return isChain(set) ? List.of(set.members().getFirst()) : set.members();
    }
}
