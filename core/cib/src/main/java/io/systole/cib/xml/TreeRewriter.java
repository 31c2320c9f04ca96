package io.systole.cib.xml;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Rewrites parts of an element tree for the schema upgrades. An element without changes in it stays the same object.
final class TreeRewriter {
    private TreeRewriter() {}

    /// Replaces each child by any number of elements.
    static Element children(Element parent, Function<Element, List<Element>> change) {
        List<Element> changed = null;
        for (int i = 0; i < parent.children().size(); i++) {
            Element child = parent.children().get(i);
            List<Element> replacement = change.apply(child);
            boolean same = replacement.size() == 1 && replacement.getFirst() == child;
            if (changed == null && !same)
                changed = new ArrayList<>(parent.children().subList(0, i));
            if (changed != null) changed.addAll(replacement);
        }
        return changed == null ? parent : parent.withChildren(changed);
    }

    /// Replaces each child by one element.
    static Element each(Element parent, UnaryOperator<Element> change) {
        return children(parent, child -> List.of(change.apply(child)));
    }

    /// Replaces each child of that name.
    static Element each(Element parent, String name, UnaryOperator<Element> change) {
        return each(parent, child -> child.is(name) ? change.apply(child) : child);
    }

    /// Replaces each element of that name in the children called `section`.
    static Element each(
            Element parent, String section, String name, UnaryOperator<Element> change) {
        return each(parent, section, it -> each(it, name, change));
    }

    /// Replaces each name/value pair of a block by any number of elements, also inside an `attributes` wrapper.
    static Element pairs(Element block, Function<Element, List<Element>> change) {
        return children(
                block,
                child ->
                        switch (child.name()) {
                            case "nvpair" -> change.apply(child);
                            case "attributes" -> List.of(pairs(child, change));
                            default -> List.of(child);
                        });
    }

    /// Replaces the pairs in each of the owner's blocks of that name.
    static Element pairs(Element owner, String block, Function<Element, List<Element>> change) {
        return each(owner, block, it -> pairs(it, change));
    }

    static Element renamed(Element pair, String name) {
        return pair.with("name", name);
    }

    static Element block(String name, String id, List<Element> pairs) {
        return Element.of(name, "id", id).withChildren(pairs);
    }

    static Element pair(String block, String name, String value) {
        return Element.pair(block + "-" + name, name, value);
    }
}
