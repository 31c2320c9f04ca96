package io.systole.cib.validation;

import io.systole.cib.Problem.Severity;
import io.systole.cib.document.Element;
import io.systole.model.SpellingSuggestion;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Validates the constraints in a CIB: their resources and nodes must exist, and their other attributes must be valid.
final class ConstraintValidator {
    private static final AllowedValues KINDS =
            AllowedValues.of("Mandatory", "Optional", "Serialize");
    private static final AllowedValues ACTIONS =
            AllowedValues.of("start", "stop", "promote", "demote");
    private static final AllowedValues DISCOVERY = AllowedValues.of("always", "never", "exclusive");
    private static final AllowedValues LOSS_POLICIES =
            AllowedValues.of("stop", "demote", "fence", "freeze");

    private static final String ATTRIBUTE_IGNORED = "The attribute is ignored.";

    private final DefinedNames names;
    private final ProblemCollector problems;
    private final SpellingSuggestion resources;
    private final SpellingSuggestion nodes;

    private ConstraintValidator(DefinedNames names, ProblemCollector problems) {
        this.names = names;
        this.problems = problems;
        this.resources = new SpellingSuggestion(names.constrainable());
        this.nodes = new SpellingSuggestion(names.nodes());
    }

    static void check(Element root, DefinedNames names, ProblemCollector problems) {
        var validator = new ConstraintValidator(names, problems);
        root.grandchild("configuration", "constraints")
                .ifPresent(it -> it.children().forEach(validator::checkConstraint));
    }

    private void checkConstraint(Element element) {
        switch (element.name()) {
            case "rsc_location" -> checkLocation(element);
            case "rsc_colocation" -> checkColocation(element);
            case "rsc_order" -> checkOrder(element);
            case "rsc_ticket" -> checkTicket(element);
            default ->
                    problems.warning(
                            element,
                            "there is no constraint kind <" + element.name() + ">",
                            ElementLabel.ignored(element));
        }
        element.children("resource_set").forEach(set -> checkSet(element, set));
    }

    private void checkLocation(Element element) {
        if (!hasSets(element)) {
            boolean named = element.attribute("rsc").isPresent();
            if (named) checkResource(element, "rsc");
            if (!named && element.attribute("rsc-pattern").isEmpty())
                problems.ignored(
                        element, "it names no resource", "Give it an rsc or an rsc-pattern.");
            element.attribute("rsc-pattern").ifPresent(pattern -> checkPattern(element, pattern));
        }
        problems.score(Severity.ERROR, element, "score", ElementLabel.ignored(element));
        problems.oneOf(
                Severity.ERROR,
                element,
                "role",
                OperationValidator.ROLES.orLegacy("Slave", "Master", "Unknown"),
                ElementLabel.ignored(element));
        problems.oneOf(
                Severity.WARNING, element, "resource-discovery", DISCOVERY, "'always' is used.");
        checkNode(element);
    }

    private void checkNode(Element location) {
        boolean hasRule =
                location.child("rule").isPresent() || location.child("lifetime").isPresent();
        var node = location.attribute("node");
        boolean hasScore =
                location.attribute("score").isPresent()
                        || location.children("resource_set")
                                .anyMatch(set -> set.attribute("score").isPresent());
        if (!hasRule && (node.isEmpty() || !hasScore)) {
            String missing = node.isEmpty() ? "a node" : "a score";
            problems.ignored(location, missing + " is missing", "It needs both, or a rule.");
        }
        // If the CIB lists no nodes at all, no node name can be judged.
        if (node.isEmpty() || !names.hasNodes() || names.isNode(node.get())) return;
        problems.warning(
                location,
                "%s: there is no node '%s'".formatted(ElementLabel.of(location), node.get()),
                ElementLabel.ignored(location),
                nodes.advice(node.get()));
    }

    private void checkPattern(Element location, String pattern) {
        try {
            Pattern.compile(pattern.startsWith("!") ? pattern.substring(1) : pattern);
        } catch (PatternSyntaxException malformed) {
            problems.ignored(
                    location,
                    "the pattern '%s' can't be understood: %s"
                            .formatted(pattern, malformed.getDescription()));
        }
    }

    private void checkColocation(Element element) {
        String ignored = ElementLabel.ignored(element);
        if (!hasSets(element)) {
            checkResource(element, "rsc");
            checkResource(element, "with-rsc");
        }
        problems.score(Severity.ERROR, element, "score", ignored);
        problems.oneOf(Severity.ERROR, element, "rsc-role", OperationValidator.ROLES, ignored);
        problems.oneOf(Severity.ERROR, element, "with-rsc-role", OperationValidator.ROLES, ignored);
        problems.bool(Severity.WARNING, element, "influence", ATTRIBUTE_IGNORED);
    }

    private void checkOrder(Element element) {
        String ignored = ElementLabel.ignored(element);
        if (!hasSets(element)) {
            checkResource(element, "first");
            checkResource(element, "then");
        }
        problems.oneOf(Severity.ERROR, element, "kind", KINDS, "'Mandatory' is used.");
        problems.score(Severity.ERROR, element, "score", ATTRIBUTE_IGNORED);
        problems.oneOf(Severity.ERROR, element, "first-action", ACTIONS, ignored);
        problems.oneOf(Severity.ERROR, element, "then-action", ACTIONS, ignored);
        problems.bool(Severity.ERROR, element, "symmetrical", ATTRIBUTE_IGNORED);
        problems.bool(Severity.ERROR, element, "require-all", ATTRIBUTE_IGNORED);
    }

    private void checkTicket(Element element) {
        String ignored = ElementLabel.ignored(element);
        if (element.attribute("ticket", "").isEmpty())
            problems.ignored(element, "the ticket is missing");
        if (!hasSets(element)) checkResource(element, "rsc");
        problems.oneOf(Severity.ERROR, element, "rsc-role", OperationValidator.ROLES, ignored);
        problems.oneOf(Severity.WARNING, element, "loss-policy", LOSS_POLICIES, ATTRIBUTE_IGNORED);
    }

    /// Checks a resource set. A set with an `id-ref` only refers to another set, which is checked where it is defined.
    private void checkSet(Element constraint, Element set) {
        if (set.attribute("id-ref").isPresent()) return;
        String ignored = ElementLabel.ignored(set);
        problems.oneOf(Severity.ERROR, set, "role", OperationValidator.ROLES, ignored);
        problems.oneOf(Severity.ERROR, set, "action", ACTIONS, ignored);
        problems.oneOf(Severity.ERROR, set, "kind", KINDS, "'Mandatory' is used.");
        problems.score(
                Severity.ERROR,
                set,
                "score",
                constraint.is("rsc_location") ? ignored : ATTRIBUTE_IGNORED);
        problems.bool(Severity.ERROR, set, "sequential", ATTRIBUTE_IGNORED);
        problems.bool(Severity.ERROR, set, "require-all", ATTRIBUTE_IGNORED);
        problems.bool(Severity.ERROR, set, "symmetrical", "It counts as true.");
        for (Element member : set.children("resource_ref").toList())
            if (!member.id().isEmpty())
                checkResource(
                        constraint, member, member.id(), consequenceOfUnknownMember(constraint));
        if (set.child("resource_ref").isEmpty())
            problems.warning(set, ElementLabel.of(set) + ": it names no resource", ignored);
    }

    private static String consequenceOfUnknownMember(Element constraint) {
        return switch (constraint.name()) {
            case "rsc_order" -> "Its resource set is ignored, and so are the sets after it.";
            case "rsc_colocation" -> "The rest of its resource set is ignored.";
            default -> "The rest of the " + ElementLabel.kind(constraint) + " is ignored.";
        };
    }

    private static boolean hasSets(Element constraint) {
        return constraint.child("resource_set").isPresent();
    }

    private void checkResource(Element constraint, String attribute) {
        String id = constraint.attribute(attribute, "");
        if (id.isEmpty()) problems.ignored(constraint, "'%s' is missing".formatted(attribute));
        else checkResource(constraint, constraint, id, ElementLabel.ignored(constraint));
    }

    private void checkResource(Element constraint, Element at, String id, String consequence) {
        if (names.isConstrainable(id)) return;
        problems.error(
                at,
                "%s: there is no resource '%s'".formatted(ElementLabel.of(constraint), id),
                consequence,
                resources.advice(id));
    }
}
