package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads and changes the meta-attribute `target-role`, which says whether a resource should run.
public final class TargetRole {
    private static final String NAME = "target-role";
    public static final String STOPPED = "Stopped";

    private TargetRole() {}

    public static Element stopped(Element document, String resource) {
        return ResourceSettings.with(document, resource, NAME, STOPPED);
    }

    /// Removes the resource's `target-role`. If a group, a template or the defaults would still keep the resource stopped, sets
    /// `target-role=Started` instead.
    public static Element started(Element document, String resource) {
        Element changed = ResourceSettings.without(document, resource, NAME);
        return isStopped(changed, resource)
                ? ResourceSettings.with(changed, resource, NAME, "Started")
                : changed;
    }

    /// Returns whether the configuration keeps the resource stopped.
    public static boolean isStopped(Element document, String resource) {
        return ResourceSettings.find(document, resource).stream()
                .flatMap(element -> sources(document, element))
                .flatMap(source -> value(source).stream())
                .findFirst()
                .filter(STOPPED::equalsIgnoreCase)
                .isPresent();
    }

    /// Returns the elements that may have the setting, in the order of their precedence.
    private static Stream<Element> sources(Element document, Element resource) {
        Stream<Element> parents =
                ResourceSettings.all(document)
                        .filter(parent -> parent.children().contains(resource))
                        .flatMap(parent -> sources(document, parent));
        Element configuration =
                document.child("configuration").orElseGet(() -> Element.of("configuration"));
        Stream<Element> template =
                configuration.child("resources").stream()
                        .flatMap(resources -> resources.children("template"))
                        .filter(it -> it.id().equals(resource.attribute("template", "")));
        return Stream.of(
                        Stream.of(resource),
                        template,
                        parents,
                        configuration.child("rsc_defaults").stream())
                .flatMap(it -> it);
    }

    private static Optional<String> value(Element source) {
        List<Element> blocks = source.children("meta_attributes").toList();
        return blocks.stream()
                .filter(block -> block.child("rule").isEmpty())
                .flatMap(block -> block.children("nvpair"))
                .filter(pair -> pair.attribute("name", "").equals(NAME))
                .flatMap(pair -> pair.attribute("value").stream())
                .findFirst();
    }
}
