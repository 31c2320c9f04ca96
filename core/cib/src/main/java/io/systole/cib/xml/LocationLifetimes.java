package io.systole.cib.xml;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;

/// Splits a location constraint with several rules, or with a `lifetime`, into locations with one rule each. This is part of
/// the upgrade to schema 4.0.
///
/// The rules of the lifetime must pass in addition to the location's own. For a location that names a node, a
/// rule is created from the node.
final class LocationLifetimes {
    private LocationLifetimes() {}

    static List<Element> locations(Element location) {
        var lifetimes = location.grandchildren("lifetime", "rule").toList();
        var rules = location.children("rule").toList();
        if (lifetimes.isEmpty() && rules.size() <= 1) return List.of(location);

        Element bare =
                TreeRewriter.children(
                        location,
                        child ->
                                child.is("rule") || child.is("lifetime")
                                        ? List.of()
                                        : List.of(child));
        if (rules.isEmpty()) {
            if (location.attribute("node").isEmpty()) return List.of(bare);
            rules = List.of(ruleForNode(location));
            bare = bare.without("node").without("score").without("role");
        }
        var locations = new ArrayList<Element>();
        for (Element rule : rules) {
            String id = rules.size() == 1 ? location.id() : location.id() + "-" + rule.id();
            locations.add(bare.with("id", id).adding(withLifetimes(rule, lifetimes)));
        }
        return List.copyOf(locations);
    }

    private static Element ruleForNode(Element location) {
        String id = location.id() + "-rule";
        Element isNode =
                Element.of("expression", "id", id + "-node")
                        .with("attribute", "#uname")
                        .with("operation", "eq")
                        .with("value", location.attribute("node", ""));
        Element rule =
                Element.of("rule", "id", id, "score", location.attribute("score", ""))
                        .adding(isNode);
        return location.attribute("role").map(role -> rule.with("role", role)).orElse(rule);
    }

    /// Joins the location's rule and the rules of its lifetime by `and`. The result has the score and role of the location's
    /// rule.
    private static Element withLifetimes(Element rule, List<Element> lifetimes) {
        if (lifetimes.isEmpty()) return rule;
        var all = new ArrayList<Element>();
        all.add(rule);
        all.addAll(lifetimes);
        return new Element("rule", rule.attributes(), all, "", rule.line())
                .with("id", rule.id() + "-and-lifetime")
                .with("boolean-op", "and");
    }
}
