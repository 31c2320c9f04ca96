package io.systole.random.simulation;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A mandatory ordering between two primitives that run only once. It is read from the XML without the product's help.
///
/// @param restarts the ordering is symmetrical, so a new boot of `first` restarts `then`
record Dependency(String first, String then, boolean restarts) {
    /// An ordering after a clone, or after a set with `require-all=false`: `then` needs any one of these primitives, anywhere.
    /// A cloned group has one for each member.
    record OnAny(List<String> firsts, String then) {
        /// Those that are mandatory, and need no promotion.
        static List<OnAny> in(Element document) {
            var found = new ArrayList<OnAny>();
            for (Element order : mandatoryOrders(document)) {
                List<Element> sets = order.children();
                if (sets.size() > 1
                        && sets.getFirst().attribute("require-all", "").equals("false")
                        && ids(document, "primitive").containsAll(ids(order, "resource_ref")))
                    for (String then : ids(sets.getLast(), "resource_ref"))
                        found.add(new OnAny(ids(sets.getFirst(), "resource_ref"), then));
                if (order.attribute("first-action", "start").equals("start")
                        && order.attribute("symmetrical", "true").equals("true"))
                    for (Element clone : tops(document).filter(it -> it.is("clone")).toList())
                        if (clone.id().equals(order.attribute("first", "")))
                            for (String then : singles(document, order.attribute("then", "")))
                                for (String member : ids(clone, "primitive"))
                                    found.add(new OnAny(List.of(member), then));
            }
            return found;
        }
    }

    /// Also those between the members of a group. Sets and clones are left out.
    static List<Dependency> in(Element document) {
        var found = new ArrayList<Dependency>();
        for (Element order : mandatoryOrders(document)) found.addAll(of(order, document));
        for (Element group : tops(document).filter(it -> it.is("group")).toList()) {
            List<String> members = singles(document, group.id());
            for (int i = 1; i < members.size(); i++)
                found.add(new Dependency(members.get(i - 1), members.get(i), true));
        }
        return found;
    }

    /// The orderings between such primitives that only put two starts in sequence.
    static List<Dependency> optionalIn(Element document) {
        return all(document, "rsc_order").stream()
                .filter(it -> !isMandatory(it))
                .flatMap(it -> of(it, document).stream())
                .toList();
    }

    private static List<Dependency> of(Element order, Element document) {
        boolean restarts =
                isMandatory(order) && order.attribute("symmetrical", "true").equals("true");
        var found = new ArrayList<Dependency>();
        for (String first : singles(document, order.attribute("first", "")))
            for (String then : singles(document, order.attribute("then", "")))
                found.add(new Dependency(first, then, restarts));
        return found;
    }

    private static List<Element> mandatoryOrders(Element document) {
        return all(document, "rsc_order").stream().filter(Dependency::isMandatory).toList();
    }

    private static boolean isMandatory(Element order) {
        return order.attribute("kind", "Mandatory").equals("Mandatory");
    }

    private static List<Element> all(Element parent, String name) {
        return parent.selfAndDescendants().filter(it -> it.is(name)).toList();
    }

    private static List<String> singles(Element document, String id) {
        return tops(document)
                .filter(it -> it.id().equals(id) && !it.is("clone"))
                .flatMap(it -> ids(it, "primitive").stream())
                .toList();
    }

    private static List<String> ids(Element parent, String name) {
        return all(parent, name).stream().map(Element::id).toList();
    }

    private static Stream<Element> tops(Element document) {
        return document.selfAndDescendants()
                .filter(it -> it.is("resources"))
                .limit(1)
                .flatMap(it -> it.children().stream());
    }
}
