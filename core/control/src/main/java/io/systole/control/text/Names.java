package io.systole.control.text;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibDocument;
import io.systole.control.edit.ResourceSettings;
import io.systole.model.NodeName;
import io.systole.model.SpellingSuggestion;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks the names of hosts and VMs, and suggests corrections.
public final class Names {
    private Names() {}

    /// `There is no host 'xen3'. Maybe you mean 'xen2'.`
    ///
    /// @param kind host, VM …
    public static String unknown(String kind, String name, List<String> known) {
        return "There is no %s '%s'. %s".formatted(kind, name, guess(name, known, all(known)));
    }

    /// `There are xen1, xen2.`
    public static String all(List<String> known) {
        return "There are " + String.join(", ", known) + ".";
    }

    /// A correction if there is one, else the other sentence.
    public static String guess(String misspelled, List<String> known, String otherwise) {
        String guess = new SpellingSuggestion(known).advice(misspelled);
        return guess.isEmpty() ? otherwise : guess;
    }

    /// The primitives that a resource consists of.
    public static List<String> parts(Element document, String resource) {
        return ResourceSettings.primitives(document, resource);
    }

    /// Resources that can be moved on their own.
    public static List<String> movable(Element document) {
        return ResourceSettings.movable(document).map(Element::id).toList();
    }

    /// Resources that can be started and stopped on their own: also clones, and members of groups, but no fence devices.
    public static List<String> startable(Element document) {
        return CibDocument.entries(document, "resources")
                .flatMap(resource ->
                        resource.is("group")
                                ? Stream.concat(Stream.of(resource), resource.children("primitive"))
                                : Stream.of(resource))
                .filter(resource -> !resource.isComment() && !resource.is("template"))
                .filter(resource -> !resource.attribute("class", "").equals("stonith"))
                .map(Element::id)
                .toList();
    }

    /// `xen1, xen2`
    public static String list(List<NodeName> hosts) {
        return hosts.stream().map(NodeName::value).collect(Collectors.joining(", "));
    }
}
