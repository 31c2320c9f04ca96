package io.systole.cib.document;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Changes elements deep inside an immutable XML tree. The new tree shares all unchanged elements with the old one.
public final class TreeEdit {
    private TreeEdit() {}

    /// Changes the first matching child. If there is none, `fallback` is changed and added at the end.
    public static Element child(
            Element parent,
            Predicate<Element> which,
            Element fallback,
            UnaryOperator<Element> change) {
        Optional<Element> found = parent.children().stream().filter(which).findFirst();
        return found.isPresent()
                ? parent.replacing(found.get(), change.apply(found.get()))
                : parent.adding(change.apply(fallback));
    }

    /// Like [#child], for the child with the element name and id of `fallback`.
    public static Element childWithId(
            Element parent, Element fallback, UnaryOperator<Element> change) {
        return child(
                parent,
                child -> child.is(fallback.name()) && child.id().equals(fallback.id()),
                fallback,
                change);
    }

    /// Changes the first matching child, if there is one.
    public static Element existingChild(
            Element parent, Predicate<Element> which, UnaryOperator<Element> change) {
        Optional<Element> found = parent.children().stream().filter(which).findFirst();
        return found.isPresent()
                ? parent.replacing(found.get(), change.apply(found.get()))
                : parent;
    }

    /// Changes the matching elements anywhere in the tree, but none inside another match.
    public static Element each(
            Element root, Predicate<Element> which, UnaryOperator<Element> change) {
        if (which.test(root)) return change.apply(root);
        List<Element> children =
                root.children().stream().map(it -> each(it, which, change)).toList();
        return children.equals(root.children()) ? root : root.withChildren(children);
    }

    public static Element without(Element parent, Predicate<Element> which) {
        var kept = new ArrayList<Element>();
        for (Element child : parent.children()) if (!which.test(child)) kept.add(child);
        return kept.size() == parent.children().size()
                ? parent
                : parent.withChildren(List.copyOf(kept));
    }

    /// Removes the comments anywhere in the tree.
    public static Element withoutComments(Element parent) {
        boolean isChanged = false;
        var kept = new ArrayList<Element>(parent.children().size());
        for (Element child : parent.children()) {
            Element plain = withoutComments(child);
            if (!child.isComment()) kept.add(plain);
            isChanged |= plain != child || child.isComment();
        }
        return isChanged ? parent.withChildren(kept) : parent;
    }

    /// Sets a pair in a block of name/value pairs.
    public static Element pair(Element block, String name, String value) {
        Element pair = Element.pair(id(block.id() + "-" + name), name, value);
        return child(block, child -> child.attribute("name", "").equals(name), pair, _ -> pair);
    }

    public static Element withoutPair(Element block, String name) {
        return without(block, pair -> pair.attribute("name", "").equals(name));
    }

    /// Makes a valid XML id of a text: an invalid character becomes `.`, and an invalid first character `_`.
    public static String id(String text) {
        String id = text.replaceAll("[^\\p{L}\\p{N}._-]", ".");
        return !id.isEmpty() && !Character.isLetter(id.charAt(0)) && id.charAt(0) != '_'
                ? "_" + id.substring(1)
                : id;
    }

    /// Whether both elements have the same content. Line numbers do not matter.
    public static boolean same(Element one, Element other) {
        if (one == other) return true;
        if (!one.name().equals(other.name())
                || !one.text().equals(other.text())
                || one.children().size() != other.children().size()
                || !one.attributes().equals(other.attributes())) return false;
        for (int at = 0; at < one.children().size(); at++)
            if (!same(one.children().get(at), other.children().get(at))) return false;
        return true;
    }
}
