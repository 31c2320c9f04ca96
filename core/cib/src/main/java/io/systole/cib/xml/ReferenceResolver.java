package io.systole.cib.xml;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Resolves `id-ref` in a CIB: an element with this attribute stands for the element of the same name with this `id`, anywhere
/// in the CIB. A reference to another reference is not followed. If no element has the id, or several have, the reference can't
/// be resolved.
///
/// The index of ids is created on first use, because most CIBs have no references.
public final class ReferenceResolver {
    public static final Set<String> REFERABLE =
            Set.of(
                    "nvpair",
                    "cluster_property_set",
                    "instance_attributes",
                    "meta_attributes",
                    "utilization",
                    "rule",
                    "operations",
                    "resource_set");

    private record Key(String elementName, String id) {}

    /// An element and its parent.
    record Place(Element element, Element parent) {}

    private final Element root;
    private final boolean namesOfReferencesCount;
    private @Nullable Map<Key, List<Place>> index;

    /// @param original the CIB before its schema upgrade, which determines [#namesOfReferencesCount()]
    ReferenceResolver(Element root, Element original) {
        this.root = root;
        this.namesOfReferencesCount =
                Schema.of(original).filter(schema -> schema.below(Schema.V4_0)).isPresent();
    }

    /// Returns the element itself, or the one it refers to.
    Optional<Element> follow(Element element) {
        var reference = element.attribute("id-ref");
        return reference.isEmpty()
                ? Optional.of(element)
                : find(element.name(), reference.get()).map(Place::element);
    }

    Optional<Place> find(String elementName, String id) {
        if (index == null) index = index();
        var places = index.getOrDefault(new Key(elementName, id), List.of());
        return places.size() == 1 ? Optional.of(places.getFirst()) : Optional.empty();
    }

    boolean wasUsed() {
        return index != null;
    }

    /// Before schema 4.0, an `nvpair` with a reference may have a name of its own, which replaces that of the
    /// referenced pair.
    boolean namesOfReferencesCount() {
        return namesOfReferencesCount;
    }

    private Map<Key, List<Place>> index() {
        var places = new HashMap<Key, List<Place>>();
        root.visit(parent -> {
            for (Element child : parent.children()) {
                if (!REFERABLE.contains(child.name())) continue;
                child.attribute("id")
                        .ifPresent(id ->
                                places.computeIfAbsent(
                                                new Key(child.name(), id), _ -> new ArrayList<>(1))
                                        .add(new Place(child, parent)));
            }
        });
        return places;
    }
}
