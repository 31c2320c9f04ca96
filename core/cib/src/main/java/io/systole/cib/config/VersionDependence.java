package io.systole.cib.config;

import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A setting of a resource that means something else to Pacemaker 3 than to Pacemaker 2.
///
/// @param resource the id of the resource, or of the block of defaults
/// @param value the class or container engine, if that is the setting
public record VersionDependence(String resource, Kind kind, String value) {
    public static final List<String> DROPPED_CLASSES = List.of("nagios", "upstart");

    public enum Kind {
        DROPPED_CLASS,
        DROPPED_ENGINE,
        RESTART_TYPE,
        UNIQUE_CLONE
    }

    /// @param document as written, before the upgrade of its schema has removed anything
    public static List<VersionDependence> in(Element document) {
        var found = new ArrayList<VersionDependence>();
        List<Element> all =
                document.children("configuration")
                        .flatMap(it ->
                                Stream.concat(
                                        it.children("resources"), it.children("rsc_defaults")))
                        .flatMap(Element::selfAndDescendants)
                        .toList();
        var templates = new HashMap<String, String>();
        for (Element it : all)
            if (it.is("template")) templates.put(it.id(), it.attribute("class", ""));
        for (Element it : all) {
            String standard =
                    it.attribute("class", templates.getOrDefault(it.attribute("template", ""), ""));
            if (it.is("primitive") && DROPPED_CLASSES.contains(standard))
                found.add(new VersionDependence(it.id(), Kind.DROPPED_CLASS, standard));
            if (it.is("bundle") && it.child("rkt").isPresent())
                found.add(new VersionDependence(it.id(), Kind.DROPPED_ENGINE, "rkt"));
            if (meta(it, "restart-type").filter("restart"::equalsIgnoreCase).isPresent())
                found.add(
                        new VersionDependence(
                                it.attribute("id", it.name()), Kind.RESTART_TYPE, ""));
            if ((it.is("clone") || it.is("master"))
                    && meta(it, "globally-unique").isEmpty()
                    && LenientParser.atLeast(meta(it, "clone-node-max").orElse("1"), 0) > 1)
                found.add(new VersionDependence(it.id(), Kind.UNIQUE_CLONE, ""));
        }
        return found;
    }

    private static Optional<String> meta(Element resource, String name) {
        return resource.children("meta_attributes")
                .flatMap(it -> it.children("nvpair"))
                .filter(it -> it.attribute("name", "").equals(name))
                .map(it -> it.attribute("value", ""))
                .findFirst();
    }

    public boolean dropsResource() {
        return kind == Kind.DROPPED_CLASS || kind == Kind.DROPPED_ENGINE;
    }

    /// Returns a clause.
    public String describe() {
        return switch (kind) {
            case DROPPED_CLASS -> "Pacemaker 3 drops the class " + value;
            case DROPPED_ENGINE -> "Pacemaker 3 drops bundles of " + value;
            case RESTART_TYPE -> "Pacemaker 3 ignores restart-type=restart";
            case UNIQUE_CLONE ->
                    "Pacemaker 3 takes a clone with a clone-node-max above 1 for a unique one";
        };
    }
}
