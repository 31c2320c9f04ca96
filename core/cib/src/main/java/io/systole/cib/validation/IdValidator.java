package io.systole.cib.validation;

import io.systole.cib.document.Element;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// Checks that the elements of a CIB's configuration have ids, and that no two have the same. Nodes are compared only with
/// nodes, because a remote node and its connection resource share their id.
final class IdValidator {
    private static final Set<String> ID_REQUIRED =
            Set.of(
                    "primitive",
                    "group",
                    "clone",
                    "master",
                    "bundle",
                    "template",
                    "node",
                    "tag",
                    "rsc_location",
                    "rsc_colocation",
                    "rsc_order",
                    "rsc_ticket",
                    "resource_set",
                    "cluster_property_set",
                    "instance_attributes",
                    "meta_attributes",
                    "utilization",
                    "nvpair",
                    "op",
                    "rule",
                    "expression",
                    "date_expression",
                    "rsc_expression",
                    "op_expression",
                    "date_spec",
                    "duration",
                    "fencing-level");

    /// Of two such elements with the same id, only the first is used. Of other elements, both are used.
    private static final Set<String> FIRST_IS_USED = Set.of("template", "tag");

    /// The `id` of these elements names another element, so it may be repeated.
    private static final Set<String> REFERENCES = Set.of("resource_ref", "obj_ref");

    private final ProblemCollector problems;
    private final Map<String, Element> seen = new HashMap<>();
    private final Map<String, Element> seenNodes = new HashMap<>();

    private IdValidator(ProblemCollector problems) {
        this.problems = problems;
    }

    static void check(Element root, ProblemCollector problems) {
        var ids = new IdValidator(problems);
        for (Element configuration : root.children("configuration").toList()) {
            for (Element section : configuration.children()) {
                if (!section.is("acls")) section.visit(ids::check);
            }
        }
    }

    private void check(Element element) {
        if (REFERENCES.contains(element.name())) {
            if (element.id().isEmpty())
                problems.error(
                        element,
                        element.name() + ": the id is missing",
                        ElementLabel.ignored(element));
            return;
        }
        if (element.id().isEmpty()) {
            boolean refers = element.attribute("id-ref").isPresent();
            if (ID_REQUIRED.contains(element.name()) && !refers) {
                problems.error(
                        element,
                        ElementLabel.kind(element) + ": the id is missing",
                        consequenceOfMissingId(element));
            }
            return;
        }
        Element earlier =
                (element.is("node") ? seenNodes : seen).putIfAbsent(element.id(), element);
        if (earlier == null) return;
        String other =
                earlier.name().equals(element.name())
                        ? ""
                        : ", for " + ElementLabel.withArticle(earlier);
        problems.error(
                element,
                "%s: the id is used twice, here and in line %d%s"
                        .formatted(ElementLabel.of(element), earlier.line(), other),
                FIRST_IS_USED.contains(element.name())
                        ? ElementLabel.ignored(element)
                        : "Both are used.",
                "Give one of them another id.");
    }

    private static String consequenceOfMissingId(Element element) {
        return switch (element.name()) {
            case "resource_set",
                    "cluster_property_set",
                    "instance_attributes",
                    "meta_attributes",
                    "utilization",
                    "nvpair" ->
                    "It is used anyway.";
            case "op" -> OperationValidator.IGNORED_IF_RECURRING;
            case "rule",
                    "expression",
                    "date_expression",
                    "rsc_expression",
                    "op_expression",
                    "date_spec",
                    "duration" ->
                    "It never passes.";
            default -> ElementLabel.ignored(element);
        };
    }
}
