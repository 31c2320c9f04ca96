package io.systole.random;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Damages a document in one place: removes or doubles an element, exchanges two, or removes or replaces a value.
final class Damage {
    private static final List<String> NONSENSE =
            List.of(
                    "",
                    "0",
                    "1",
                    "-1",
                    "true",
                    "false",
                    "INFINITY",
                    "-INFINITY",
                    "99999999999",
                    "1e3",
                    "P1M",
                    "10s",
                    "start",
                    "stop",
                    "monitor",
                    "Started",
                    "Stopped",
                    "Promoted",
                    "ocf",
                    "stonith",
                    "remote",
                    "block",
                    "fence",
                    "7",
                    "9",
                    "193",
                    "*",
                    "ä",
                    " ");

    private Damage() {}

    static Element any(Element root, Choices choices) {
        var all = Documents.all(root);
        Element element = choices.of(all);
        return switch (choices.below(6)) {
            case 0 -> value(root, element, choices, _ -> choices.of(NONSENSE));
            case 1 -> value(root, element, choices, name -> valueElsewhere(all, name, choices));
            case 2 ->
                    element.attributes().isEmpty()
                            ? root
                            : Documents.replace(
                                    root, element, List.of(withoutAny(element, choices)));
            case 3 -> element == root ? root : Documents.replace(root, element, List.of());
            case 4 ->
                    element == root
                            ? root
                            : Documents.replace(root, element, List.of(element, element));
            default -> {
                Element other = choices.of(all);
                yield isWithin(element, other) || isWithin(other, element)
                        ? root
                        : exchange(root, element, other);
            }
        };
    }

    private static Element value(
            Element root, Element element, Choices choices, Function<String, String> source) {
        if (element.attributes().isEmpty()) return root;
        String name = choices.of(List.copyOf(element.attributes().keySet()));
        return Documents.replace(root, element, List.of(element.with(name, source.apply(name))));
    }

    /// A value that the attribute has elsewhere in the document.
    private static String valueElsewhere(List<Element> all, String name, Choices choices) {
        var values =
                all.stream()
                        .flatMap(element -> element.attribute(name).stream())
                        .distinct()
                        .toList();
        return choices.of(values);
    }

    private static Element withoutAny(Element element, Choices choices) {
        return element.without(choices.of(List.copyOf(element.attributes().keySet())));
    }

    private static boolean isWithin(Element outer, Element inner) {
        return outer.selfAndDescendants().anyMatch(element -> element == inner);
    }

    private static Element exchange(Element root, Element one, Element other) {
        var children = new ArrayList<Element>();
        for (Element child : root.children()) {
            if (child == one) children.add(other);
            else if (child == other) children.add(one);
            else children.add(exchange(child, one, other));
        }
        return root.withChildren(children);
    }
}
