package io.systole.random.simulation;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A mandatory ordering between two primitives that run only once. It is read from the XML without the product's help.
///
/// @param restarts the ordering is symmetrical, so a new boot of `first` restarts `then`
record Dependency(String first, String then, boolean restarts) {
    /// Also those between the members of a group. Sets and clones are left out.
    static List<Dependency> in(Element document) {
        var found = new ArrayList<Dependency>();
        for (Element order :
                document.selfAndDescendants().filter(it -> it.is("rsc_order")).toList())
            if (order.attribute("kind", "Mandatory").equals("Mandatory"))
                for (String first : singles(document, order.attribute("first", "")))
                    for (String then : singles(document, order.attribute("then", "")))
                        found.add(
                                new Dependency(
                                        first,
                                        then,
                                        order.attribute("symmetrical", "true").equals("true")));
        for (Element group : tops(document).filter(it -> it.is("group")).toList()) {
            List<String> members = singles(document, group.id());
            for (int i = 1; i < members.size(); i++)
                found.add(new Dependency(members.get(i - 1), members.get(i), true));
        }
        return found;
    }

    private static List<String> singles(Element document, String id) {
        return tops(document)
                .filter(it -> it.id().equals(id) && !it.is("clone"))
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.is("primitive"))
                .map(Element::id)
                .toList();
    }

    private static Stream<Element> tops(Element document) {
        return document.selfAndDescendants()
                .filter(it -> it.is("resources"))
                .limit(1)
                .flatMap(it -> it.children().stream());
    }
}
