package io.systole.cib.validation;

import io.systole.cib.document.Element;
import io.systole.cib.xml.ReferenceResolver;
import io.systole.model.SpellingSuggestion;

/// Validates the elements of a CIB that refer to others by id: those with an `id-ref`, and the entries of tags.
final class ReferenceValidator {

    private ReferenceValidator() {}

    static void check(Element root, DefinedNames names, ProblemCollector problems) {
        var spelling = new SpellingSuggestion(names.ids());
        root.visitChild(
                "configuration",
                element -> {
                    if (element.is("tag")) tag(element, names, spelling, problems);
                    if (!ReferenceResolver.REFERABLE.contains(element.name())) return;
                    element.attribute("id-ref")
                            .ifPresent(id -> reference(element, id, names, spelling, problems));
                });
    }

    private static void reference(
            Element element,
            String id,
            DefinedNames names,
            SpellingSuggestion spelling,
            ProblemCollector problems) {
        String subject = "id-ref";
        var target = names.byId(id);
        if (target.isEmpty()) {
            problems.error(
                    element,
                    "%s: there is no %s '%s'".formatted(subject, ElementLabel.kind(element), id),
                    consequence(element),
                    spelling.advice(id));
        } else if (!target.get().name().equals(element.name())) {
            problems.error(
                    element,
                    "%s: '%s' in line %d is not %s but %s"
                            .formatted(
                                    subject,
                                    id,
                                    target.get().line(),
                                    ElementLabel.withArticle(element),
                                    ElementLabel.withArticle(target.get())),
                    consequence(element));
        }
    }

    private static String consequence(Element element) {
        return switch (element.name()) {
            case "rule" -> "The rule never passes.";
            case "resource_set" -> "It is ignored, and so are the sets after it.";
            default -> ElementLabel.ignored(element);
        };
    }

    private static void tag(
            Element tag,
            DefinedNames names,
            SpellingSuggestion spelling,
            ProblemCollector problems) {
        for (Element member : tag.children("obj_ref").toList()) {
            String id = member.id();
            if (id.isEmpty() || names.byId(id).isPresent() || names.isResource(id)) continue;
            problems.error(
                    member,
                    "%s: there is nothing called '%s'".formatted(ElementLabel.of(tag), id),
                    "It is ignored, and so are orders that name the tag.",
                    spelling.advice(id));
        }
    }
}
