package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.ForeignText;
import io.systole.model.LenientParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Reads and changes the meta-attributes of a resource, as `crm_resource --meta` does.
public final class ResourceSettings {
    private static final Set<String> RESOURCES =
            Set.of("primitive", "group", "clone", "master", "bundle");

    private static final String REASON = "systole-reason";

    private static final String MANAGED = "is-managed";

    private ResourceSettings() {}

    // ---- The reason for the latest request.

    /// Returns the reason that an operator gave for the latest request about the resource.
    public static Optional<String> reason(Element document, String resource) {
        return value(document, resource, REASON).map(ForeignText::plain);
    }

    public static Element withReason(Element document, String resource, String reason) {
        return with(document, resource, REASON, reason);
    }

    public static Element withoutReason(Element document, String resource) {
        return without(document, resource, REASON);
    }

    // ---- Whether the cluster manages a resource.

    public static boolean isManaged(Element document, String resource) {
        return value(document, resource, MANAGED).map(LenientParser::isTrue).orElse(true);
    }

    /// Makes the resource unmanaged, or removes its `is-managed`, so that the inherited value applies again.
    public static Element managed(Element document, String resource, boolean isManaged) {
        return isManaged
                ? without(document, resource, MANAGED)
                : with(document, resource, MANAGED, "false");
    }

    // ---- Any setting.

    /// Returns a meta-attribute of the resource itself, ignoring groups, templates and defaults.
    public static Optional<String> value(Element document, String resource, String name) {
        return find(document, resource).flatMap(it -> value(it, name));
    }

    public static Optional<String> value(Element resource, String name) {
        return ownMetaBlocks(resource)
                .flatMap(block -> block.children("nvpair"))
                .filter(pair -> pair.attribute("name", "").equals(name))
                .flatMap(pair -> pair.attribute("value").stream())
                .findFirst();
    }

    /// Sets a parameter of a resource's agent.
    public static Element withParameter(
            Element document, String resource, String name, String value) {
        return changing(
                document,
                resource,
                element ->
                        TreeEdit.child(
                                element,
                                block ->
                                        block.is("instance_attributes")
                                                && block.attribute("id-ref").isEmpty(),
                                Element.of(
                                        "instance_attributes",
                                        "id",
                                        element.id() + "-instance_attributes"),
                                block -> TreeEdit.pair(block, name, value)));
    }

    /// Sets a meta-attribute of the resource, in place of its former value.
    public static Element with(Element document, String resource, String name, String value) {
        return changing(
                without(document, resource, name),
                resource,
                element ->
                        TreeEdit.child(
                                element,
                                ResourceSettings::appliesAlways,
                                Element.of(
                                        "meta_attributes", "id", element.id() + "-meta_attributes"),
                                block -> TreeEdit.pair(block, name, value)));
    }

    /// Removes a meta-attribute from the blocks that [#appliesAlways] accepts.
    public static Element without(Element document, String resource, String name) {
        if (value(document, resource, name).isEmpty()) return document;
        return changing(
                document,
                resource,
                element ->
                        element.withChildren(
                                element.children().stream()
                                        .map(child ->
                                                appliesAlways(child)
                                                        ? TreeEdit.withoutPair(child, name)
                                                        : child)
                                        .toList()));
    }

    private static Stream<Element> ownMetaBlocks(Element resource) {
        return resource.children().stream().filter(ResourceSettings::appliesAlways);
    }

    /// Returns whether this is a block of meta-attributes that always applies and is the resource's own. A block with a rule may
    /// apply only at times, and a block with `id-ref` belongs to another resource.
    private static boolean appliesAlways(Element block) {
        return block.is("meta_attributes")
                && block.child("rule").isEmpty()
                && block.attribute("id-ref").isEmpty();
    }

    // ---- The element of a resource.

    /// Returns the ids of all resources, including those in groups and clones.
    public static List<String> ids(Element document) {
        return all(document).map(Element::id).toList();
    }

    /// Returns the resources that can be moved on their own: primitives and groups, but not members of groups or fence devices.
    public static Stream<Element> movable(Element document) {
        return CibValues.entries(document, "resources")
                .filter(it -> it.is("primitive") || it.is("group"))
                .filter(it -> !it.attribute("class", "").equals("stonith"));
    }

    /// Returns the ids of the primitives that a resource consists of.
    public static List<String> primitives(Element document, String resource) {
        return find(document, resource).stream()
                .flatMap(Element::selfAndDescendants)
                .filter(element -> element.is("primitive"))
                .map(Element::id)
                .toList();
    }

    public static Optional<Element> find(Element document, String resource) {
        return all(document).filter(element -> element.id().equals(resource)).findFirst();
    }

    /// Returns the elements of all resources, including those in groups and clones.
    public static Stream<Element> all(Element document) {
        return document
                .child("configuration")
                .flatMap(configuration -> configuration.child("resources"))
                .stream()
                .flatMap(ResourceSettings::resourcesBelow);
    }

    private static Stream<Element> resourcesBelow(Element parent) {
        return parent.children().stream()
                .filter(child -> RESOURCES.contains(child.name()))
                .flatMap(resource -> Stream.concat(Stream.of(resource), resourcesBelow(resource)));
    }

    /// Returns the CIB with the change applied to the element of the resource, at whatever depth it is nested.
    public static Element changing(
            Element document, String resource, UnaryOperator<Element> change) {
        return CibValues.changingSection(
                document, "resources", section -> changingBelow(section, resource, change));
    }

    private static Element changingBelow(
            Element parent, String resource, UnaryOperator<Element> change) {
        List<Element> changed = new ArrayList<>(parent.children().size());
        for (Element child : parent.children())
            if (!RESOURCES.contains(child.name())) changed.add(child);
            else if (child.id().equals(resource)) changed.add(change.apply(child));
            else changed.add(changingBelow(child, resource, change));
        return changed.equals(parent.children()) ? parent : parent.withChildren(changed);
    }
}
