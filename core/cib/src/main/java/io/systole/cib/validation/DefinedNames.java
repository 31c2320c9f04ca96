package io.systole.cib.validation;

import io.systole.cib.document.Element;
import io.systole.model.InstanceName;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// An index of the resources, templates, tags, nodes and ids that a CIB defines. The validators check references against it.
final class DefinedNames {
    private final Set<String> resources = new LinkedHashSet<>();
    private final Set<String> templates = new LinkedHashSet<>();
    private final Set<String> tags = new LinkedHashSet<>();
    private final Set<String> bundles = new LinkedHashSet<>();
    private final TreeSet<String> nodes = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Element> byId = new HashMap<>();

    private DefinedNames() {}

    static DefinedNames in(Element root) {
        var names = new DefinedNames();
        root.visitChild("configuration", names::add);
        for (Element state : root.child("status").map(Element::children).orElse(List.of()))
            if (state.is("node_state")) state.attribute("uname").ifPresent(names.nodes::add);
        return names;
    }

    private void add(Element element) {
        String id = element.id();
        // The `id` of a reference is that of its target, so it defines nothing.
        boolean isReference = element.is("resource_ref") || element.is("obj_ref");
        if (!id.isEmpty() && !isReference) byId.putIfAbsent(id, element);
        switch (element.name().toLowerCase(Locale.ROOT)) {
            case "primitive" -> {
                resources.add(id);
                if (element.attribute("type", "").equalsIgnoreCase("remote")) nodes.add(id);
            }
            case "group", "clone", "master" -> resources.add(id);
            case "bundle" -> {
                resources.add(id);
                bundles.add(id);
            }
            case "template" -> templates.add(id);
            case "tag" -> tags.add(id);
            case "node" -> nodes.add(element.attribute("uname", id));
            case "nvpair" -> addGuestNode(element);
            default -> {}
        }
    }

    /// The meta-attribute `remote-node` of a VM defines a guest node and the resource that connects to it.
    private void addGuestNode(Element pair) {
        if (!pair.attribute("name", "").equals("remote-node")) return;
        pair.attribute("value")
                .ifPresent(name -> {
                    nodes.add(name);
                    resources.add(name);
                });
    }

    boolean isResource(String id) {
        return resources.contains(InstanceName.base(id)) || belongsToBundle(id);
    }

    /// Whether this is a resource, or a template or tag that stands for resources.
    boolean isConstrainable(String id) {
        return isResource(id) || templates.contains(id) || tags.contains(id);
    }

    boolean isTemplate(String id) {
        return templates.contains(id);
    }

    boolean isNode(String name) {
        return nodes.contains(name) || belongsToBundle(name);
    }

    boolean hasNodes() {
        return !nodes.isEmpty();
    }

    Optional<Element> byId(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    Collection<String> constrainable() {
        var all = new LinkedHashSet<>(resources);
        all.addAll(templates);
        all.addAll(tags);
        return all;
    }

    Collection<String> templates() {
        return templates;
    }

    Collection<String> nodes() {
        return nodes;
    }

    Collection<String> ids() {
        return byId.keySet();
    }

    /// The containers, addresses, connections and nodes of a bundle have names that begin with the bundle's id.
    private boolean belongsToBundle(String name) {
        for (int dash = name.lastIndexOf('-'); dash > 0; dash = name.lastIndexOf('-', dash - 1)) {
            if (bundles.contains(name.substring(0, dash))) return true;
        }
        return false;
    }
}
