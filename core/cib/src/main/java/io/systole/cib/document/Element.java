package io.systole.cib.document;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// An XML element with its attributes and children, usually part of a CIB. The tree also holds elements that Systole doesn't
/// know, so that they survive a change.
///
/// Immutable. `line` is the line on which its start tag begins, or 0 if it was not read from a file. Text is
/// kept only for elements without children, because text between elements has no meaning in a CIB.
///
/// Comments are kept on request only, as elements with a special name.
public final class Element implements Attributed {
    private static final String COMMENT = "#comment";

    private final String name;
    private final Attributes attributes;
    private final List<Element> children;
    private final String text;
    private final int line;

    public Element(
            String name,
            Map<String, String> attributes,
            List<Element> children,
            String text,
            int line) {
        this.name = name;
        this.attributes = Attributes.copyOf(attributes);
        this.children = List.copyOf(children);
        this.text = text;
        this.line = line;
    }

    /// Creates an element for a parser. The array alternates names and values and is kept, so the caller must not change it. No
    /// name may occur twice.
    public static Element asRead(
            String name, String[] namesAndValues, List<Element> children, String text, int line) {
        return new Element(name, Attributes.ofNamesAndValues(namesAndValues), children, text, line);
    }

    public static Element of(String name, Map<String, String> attributes, List<Element> children) {
        return new Element(name, attributes, children, "", 0);
    }

    /// Creates an element without children. The attributes are name, value, name, value …
    public static Element of(String name, String... attributes) {
        var map = new LinkedHashMap<String, String>();
        for (int i = 0; i < attributes.length; i += 2) map.put(attributes[i], attributes[i + 1]);
        return of(name, map, List.of());
    }

    public static Element pair(String id, String name, String value) {
        return of("nvpair", "id", id, "name", name, "value", value);
    }

    public static Element comment(String text, int line) {
        return new Element(COMMENT, Attributes.NONE, List.of(), text, line);
    }

    public boolean isComment() {
        return name.equals(COMMENT);
    }

    public String name() {
        return name;
    }

    /// Returns all attributes, in document order.
    @Override
    public Map<String, String> attributes() {
        return attributes;
    }

    public String id() {
        return attribute("id", "");
    }

    public List<Element> children() {
        return children;
    }

    public Stream<Element> children(String childName) {
        return children.stream().filter(child -> child.name.equals(childName));
    }

    /// Returns the first child of that name.
    public Optional<Element> child(String childName) {
        for (Element child : children) if (child.name.equals(childName)) return Optional.of(child);
        return Optional.empty();
    }

    /// Returns the elements of that name in all children called `childName`.
    public Stream<Element> grandchildren(String childName, String elementName) {
        return children(childName).flatMap(it -> it.children(elementName));
    }

    /// Returns the first element of that name in the first child called `childName`.
    public Optional<Element> grandchild(String childName, String elementName) {
        return child(childName).flatMap(it -> it.child(elementName));
    }

    public String text() {
        return text;
    }

    public int line() {
        return line;
    }

    public boolean is(String elementName) {
        return name.equals(elementName);
    }

    /// Returns this element and all elements below it, in document order.
    public Stream<Element> selfAndDescendants() {
        return children.isEmpty()
                ? Stream.of(this)
                : Stream.concat(
                        Stream.of(this), children.stream().flatMap(Element::selfAndDescendants));
    }

    /// Passes this element and all elements below it to the visitor, in document order. Like [#selfAndDescendants], but fast
    /// enough for a million elements.
    public void visit(Consumer<Element> visitor) {
        visitor.accept(this);
        for (Element child : children) child.visit(visitor);
    }

    /// Like [#visit], for the first child of that name, if there is one.
    public void visitChild(String childName, Consumer<Element> visitor) {
        child(childName).ifPresent(it -> it.visit(visitor));
    }

    public Element with(String attribute, String value) {
        return new Element(name, attributes.with(attribute, value), children, text, line);
    }

    public Element without(String attribute) {
        return new Element(name, attributes.without(attribute), children, text, line);
    }

    public Element withChildren(List<Element> newChildren) {
        return new Element(name, attributes, newChildren, text, line);
    }

    public Element adding(Element child) {
        var list = new ArrayList<>(children);
        list.add(child);
        return withChildren(list);
    }

    /// Replaces the given child, which is found by identity.
    public Element replacing(Element old, Element replacement) {
        var list = new ArrayList<Element>(children.size());
        for (Element child : children) list.add(child == old ? replacement : child);
        return withChildren(list);
    }

    /// Changes the first child of that name. If there is none, one is added at the end.
    public Element changingChild(String childName, UnaryOperator<Element> change) {
        var old = child(childName);
        if (old.isPresent()) return replacing(old.get(), change.apply(old.get()));
        return adding(change.apply(of(childName)));
    }

    @Override
    public String toString() {
        return "<" + name + attributes + "> at line " + line;
    }
}
