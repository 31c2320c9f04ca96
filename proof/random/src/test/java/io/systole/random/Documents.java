package io.systole.random;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.ReadResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Reads and writes documents, and rewrites them without changing their meaning.
public final class Documents {
    private Documents() {}

    /// Empty if the document is refused, which is a valid answer.
    public static Optional<Cib> read(String text) {
        return switch (CibReader.read(text, "random")) {
            case ReadResult.Read(var cib) -> Optional.of(cib);
            case ReadResult.Refused _ -> Optional.empty();
        };
    }

    public static String text(Element root) {
        return CibWriter.write(root);
    }

    /// Applies a change to every element, the innermost first.
    public static Element everywhere(Element element, UnaryOperator<Element> change) {
        var children = new ArrayList<Element>();
        for (Element child : element.children()) children.add(everywhere(child, change));
        return change.apply(element.withChildren(children));
    }

    /// Reverses the attributes of every element, which does not change the meaning.
    public static Element withAttributesReversed(Element root) {
        return everywhere(
                root,
                element -> {
                    var reversed = Element.of(element.name());
                    for (var attribute :
                            element.attributes().entrySet().stream().toList().reversed()) {
                        reversed = reversed.with(attribute.getKey(), attribute.getValue());
                    }
                    return reversed.withChildren(element.children());
                });
    }

    /// Reverses the pairs of every set that holds only pairs with distinct names, which does not change the meaning.
    public static Element withPairsReversed(Element root) {
        return everywhere(
                root,
                set -> hasPlainPairs(set) ? set.withChildren(set.children().reversed()) : set);
    }

    private static boolean hasPlainPairs(Element set) {
        var names = new HashSet<String>();
        for (Element child : set.children()) {
            boolean plain =
                    child.is("nvpair")
                            && child.attribute("id-ref").isEmpty()
                            && names.add(child.attribute("name", ""));
            if (!plain) return false;
        }
        return true;
    }

    /// All elements, in document order.
    public static List<Element> all(Element root) {
        return root.selfAndDescendants().toList();
    }

    /// Replaces one element, found by identity, with others or with none.
    public static Element replace(Element root, Element victim, List<Element> by) {
        if (root == victim) return by.getFirst();
        if (root.children().isEmpty()) return root;
        var children = new ArrayList<Element>();
        for (Element child : root.children()) {
            if (child == victim) children.addAll(by);
            else children.add(replace(child, victim, by));
        }
        return root.withChildren(children);
    }
}
