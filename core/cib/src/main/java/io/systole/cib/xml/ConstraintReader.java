package io.systole.cib.xml;

import io.systole.cib.config.ConstraintDefinition;
import io.systole.cib.config.ConstraintDefinition.ColocationDefinition;
import io.systole.cib.config.ConstraintDefinition.LocationDefinition;
import io.systole.cib.config.ConstraintDefinition.OrderDefinition;
import io.systole.cib.config.ConstraintDefinition.TicketDefinition;
import io.systole.cib.config.ResourceSet;
import io.systole.cib.document.Element;
import io.systole.cib.rule.Condition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;

/// Converts the constraints of a CIB from elements to records, and skips unknown elements.
final class ConstraintReader {
    private final ReferenceResolver references;
    private final BlockReader blocks;

    ConstraintReader(ReferenceResolver references) {
        this.references = references;
        this.blocks = new BlockReader(references);
    }

    List<ConstraintDefinition> read(Element section) {
        var constraints = new ArrayList<ConstraintDefinition>(section.children().size());
        for (Element element : section.children()) {
            switch (element.name()) {
                case "rsc_location" ->
                        constraints.add(
                                new LocationDefinition(
                                        element.attributes(), sets(element), rules(element)));
                case "rsc_colocation" ->
                        constraints.add(
                                new ColocationDefinition(element.attributes(), sets(element)));
                case "rsc_order" ->
                        constraints.add(new OrderDefinition(element.attributes(), sets(element)));
                case "rsc_ticket" ->
                        constraints.add(new TicketDefinition(element.attributes(), sets(element)));
                default -> {}
            }
        }
        return List.copyOf(constraints);
    }

    private List<Condition.Rule> rules(Element location) {
        return location.children("rule").map(blocks::rule).toList();
    }

    /// Reads the resource sets. An `id-ref` that can't be resolved ends the list. After a resolved `id-ref`, the list continues
    /// with the sets that follow the *referenced* set, as in Pacemaker.
    private List<ResourceSet> sets(Element constraint) {
        if (constraint.child("resource_set").isEmpty()) return List.of();
        var sets = new ArrayList<ResourceSet>();
        var visited = Collections.newSetFromMap(new IdentityHashMap<Element, Boolean>());
        List<Element> elements = constraint.children();
        for (int i = 0; i < elements.size(); i++) {
            Element set = elements.get(i);
            if (!set.is("resource_set")) continue;
            var reference = set.attribute("id-ref");
            if (reference.isPresent()) {
                var place = references.find(set.name(), reference.get());
                if (place.isEmpty() || !visited.add(set)) break;
                set = place.get().element();
                elements = place.get().parent().children();
                i = elements.indexOf(set);
            }
            sets.add(new ResourceSet(set.attributes(), members(set)));
        }
        return List.copyOf(sets);
    }

    private static List<String> members(Element set) {
        return set.children("resource_ref").map(Element::id).filter(id -> !id.isEmpty()).toList();
    }
}
