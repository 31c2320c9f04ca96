package io.systole.cib.validation;

import io.systole.cib.Problem.Severity;
import io.systole.cib.document.Element;
import java.util.List;
import java.util.TreeMap;

/// Validates the nodes and the fencing topology in a CIB.
final class NodeValidator {
    private static final AllowedValues TYPES =
            AllowedValues.of("member", "remote").orLegacy("normal", "ping");

    private NodeValidator() {}

    static void check(Element root, ProblemCollector problems) {
        var configuration = root.child("configuration");
        var nodes =
                configuration
                        .flatMap(it -> it.child("nodes"))
                        .map(Element::children)
                        .orElse(List.of());
        var byName = new TreeMap<String, Element>(String.CASE_INSENSITIVE_ORDER);
        for (Element node : nodes) {
            if (!node.is("node")) continue;
            problems.oneOf(
                    Severity.ERROR,
                    node,
                    "type",
                    TYPES,
                    "It is ignored, and so are all nodes after it.");
            problems.score(Severity.WARNING, node, "score", "The score is ignored.");
            String name = node.attribute("uname", node.id());
            for (Element pair : node.selfAndDescendants().toList())
                if (pair.attribute("name", "").equals("start-limit"))
                    ClusterOptionValidator.checkCount(pair, "start-limit of " + name, problems);
            Element earlier = byName.putIfAbsent(name, node);
            if (earlier == null) continue;
            problems.warning(
                    node,
                    "%s: the name '%s' is used twice, here and in line %d"
                            .formatted(ElementLabel.of(node), name, earlier.line()),
                    "Both are used, and the name refers to the first.");
        }
        configuration
                .flatMap(it -> it.child("fencing-topology"))
                .ifPresent(it ->
                        it.children("fencing-level").forEach(level -> level(level, problems)));
    }

    private static void level(Element level, ProblemCollector problems) {
        String index = level.attribute("index", "");
        if (index.matches("[1-9]")) return;
        String what = index.isEmpty() ? "the index is missing" : "the index is '" + index + "'";
        problems.warning(
                level,
                ElementLabel.of(level) + ": " + what,
                ElementLabel.ignored(level),
                "It is a number from 1 to 9.");
    }
}
