package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Removes a primitive from the constraints, groups, sets and tags that refer to it, so that the CIB stays valid.
public final class ReferenceRemover {
    /// Maps the name of a container element to the name of its members. A container is removed with its last member.
    private static final Map<String, String> MEMBERS =
            Map.of(
                    "group", "primitive",
                    "tag", "obj_ref",
                    "resource_set", "resource_ref",
                    "rsc_order", "resource_set",
                    "rsc_colocation", "resource_set",
                    "rsc_location", "resource_set",
                    "rsc_ticket", "resource_set");

    private ReferenceRemover() {}

    /// Returns the CIB without the primitive and all references to it.
    public static Element removed(Element document, String primitive) {
        return document.changingChild(
                "configuration",
                it ->
                        without(
                                it,
                                element ->
                                        element.is("primitive") && element.id().equals(primitive)));
    }

    /// Returns a CIB in which nothing depends on the primitive: the primitive has left its group, sets and tags. The primitive
    /// still depends on what it needs, such as its storage.
    public static Element detached(Element document, String primitive) {
        Predicate<Element> makesOthersDepend =
                it ->
                        it.attribute("first", "").equals(primitive)
                                || it.attribute("with-rsc", "").equals(primitive)
                                || (isMember(it) && it.id().equals(primitive));
        Element untied =
                document.changingChild("configuration", it -> without(it, makesOthersDepend));
        // Move the primitive out of its group, unless it is the only member.
        return CibValues.entries(untied, "resources")
                .filter(it -> it.is("group") && it.children("primitive").count() > 1)
                .flatMap(group ->
                        group.children("primitive")
                                .filter(it -> it.id().equals(primitive))
                                .map(own -> ungrouped(untied, group, own)))
                .findFirst()
                .orElse(untied);
    }

    private static Element ungrouped(Element document, Element group, Element member) {
        return CibValues.changingSection(
                document,
                "resources",
                all ->
                        all.replacing(group, TreeEdit.without(group, member::equals))
                                .adding(member));
    }

    private static boolean isMember(Element element) {
        return element.is("resource_ref") || element.is("obj_ref");
    }

    /// Removes the matching elements. Then it removes the elements that refer to a removed element, until there are none left.
    private static Element without(Element configuration, Predicate<Element> matches) {
        var gone = new HashMap<String, Element>();
        Predicate<Element> mustGo = matches.or(it -> referencedIds(it).anyMatch(gone::containsKey));
        Element left = configuration;
        Element before;
        do {
            before = left;
            left = withSharedParts(pruned(left, mustGo, gone), gone);
        } while (!TreeEdit.same(before, left));
        return left;
    }

    private static Stream<String> referencedIds(Element element) {
        if (isMember(element)) return Stream.of(element.id());
        return Stream.of("rsc", "with-rsc", "first", "then", "reference")
                .flatMap(it -> element.attribute(it).stream());
    }

    /// Returns the tree without the elements that must go, and without the containers that have lost their last member.
    /// Adds the removed elements to `gone`, by id. A member of a set or tag is not added, because its id is that of another
    /// element.
    private static Element pruned(
            Element parent, Predicate<Element> mustGo, Map<String, Element> gone) {
        var left = new ArrayList<Element>();
        for (Element child : parent.children()) {
            Element rest = pruned(child, mustGo, gone);
            String member = MEMBERS.getOrDefault(child.name(), "");
            if (mustGo.test(child)
                    || (child.child(member).isPresent() && rest.child(member).isEmpty()))
                child.selfAndDescendants()
                        .filter(it -> !isMember(it) && !it.id().isEmpty())
                        .forEach(it -> gone.put(it.id(), it));
            else left.add(rest);
        }
        return left.equals(parent.children()) ? parent : parent.withChildren(left);
    }

    /// Keeps a removed block, rule or pair that is still used by `id-ref`: it takes the place of the first such reference,
    /// and leaves `gone`. If the reference has a `name` of its own, the pair takes that name.
    private static Element withSharedParts(Element element, Map<String, Element> gone) {
        Element shared = gone.get(element.attribute("id-ref", ""));
        if (shared != null) {
            shared.selfAndDescendants().forEach(it -> gone.remove(it.id()));
            return element.attribute("name").map(it -> shared.with("name", it)).orElse(shared);
        }
        List<Element> children =
                element.children().stream().map(it -> withSharedParts(it, gone)).toList();
        return children.equals(element.children()) ? element : element.withChildren(children);
    }
}
