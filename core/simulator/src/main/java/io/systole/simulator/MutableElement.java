package io.systole.simulator;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// An XML element that can be changed in place, and is turned into an immutable element at the end.
///
/// Elements below it that are never accessed stay the same objects, so that a change of a large CIB costs little.
final class MutableElement {
    private final Element origin;

    // Both are copied from `origin` on first need, and are null until then.
    private @Nullable Map<String, String> attributes;
    private @Nullable List<MutableElement> children;

    MutableElement(Element origin) {
        this.origin = origin;
    }

    String name() {
        return origin.name();
    }

    Optional<String> attribute(String name) {
        return attributes == null
                ? origin.attribute(name)
                : Optional.ofNullable(attributes.get(name));
    }

    boolean has(String name, String value) {
        return attribute(name).filter(value::equals).isPresent();
    }

    MutableElement set(String name, String value) {
        if (attributes == null) attributes = new LinkedHashMap<>(origin.attributes());
        attributes.put(name, value);
        return this;
    }

    List<MutableElement> children() {
        if (children == null) {
            children = new ArrayList<>(origin.children().size() + 1);
            for (Element child : origin.children()) children.add(new MutableElement(child));
        }
        return children;
    }

    Optional<MutableElement> find(Predicate<MutableElement> wanted) {
        for (MutableElement child : children()) if (wanted.test(child)) return Optional.of(child);
        return Optional.empty();
    }

    Optional<MutableElement> find(String elementName) {
        return find(child -> child.name().equals(elementName));
    }

    Optional<MutableElement> find(String elementName, String attribute, String value) {
        return find(child -> child.name().equals(elementName) && child.has(attribute, value));
    }

    MutableElement add(Element child) {
        var mutable = new MutableElement(child);
        children().add(mutable);
        return mutable;
    }

    /// Returns the first child of that name, which is added if there is none.
    MutableElement obtain(String elementName) {
        return find(elementName).orElseGet(() -> add(Element.of(elementName)));
    }

    /// Returns the child of that name and id, which is added if there is none.
    MutableElement obtain(String elementName, String id) {
        return find(elementName, "id", id).orElseGet(() -> add(Element.of(elementName, "id", id)));
    }

    /// Replaces the child with the same name and id, or adds it.
    void put(Element child) {
        int at = children().indexOf(obtain(child.name(), child.id()));
        children().set(at, new MutableElement(child));
    }

    void removeChildren(String... names) {
        var unwanted = List.of(names);
        children().removeIf(child -> unwanted.contains(child.name()));
    }

    /// Merges another element of the same name into this one. Its attributes are set, its children are merged
    /// with those of the same name and id, and the others are added.
    void merge(Element other) {
        other.attributes().forEach(this::set);
        for (Element child : other.children()) {
            var known =
                    find(own ->
                            own.name().equals(child.name())
                                    && own.attribute("id").equals(child.attribute("id")));
            if (known.isPresent()) known.get().merge(child);
            else add(child);
        }
    }

    Element freeze() {
        if (attributes == null && children == null) return origin;
        List<Element> frozen = children == null ? origin.children() : freezeAll(children);
        return new Element(
                origin.name(),
                attributes == null ? origin.attributes() : attributes,
                frozen,
                origin.text(),
                origin.line());
    }

    private static List<Element> freezeAll(List<MutableElement> mutables) {
        var elements = new ArrayList<Element>(mutables.size());
        for (MutableElement mutable : mutables) elements.add(mutable.freeze());
        return elements;
    }
}
