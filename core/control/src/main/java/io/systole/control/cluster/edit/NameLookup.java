package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.model.SpellingSuggestion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the resource names that commands accept, and builds the error messages for unknown names, with spelling suggestions.
public final class NameLookup {
    private static final int MOST_LISTED = 8;

    private NameLookup() {}

    /// Returns a message such as `There is no host 'xen3'. Maybe you mean 'xen2'.`
    ///
    /// @param kind host, VM …
    public static String unknown(String kind, String name, List<String> known) {
        return "There is no %s '%s'. %s".formatted(kind, name, guess(name, known, all(known)));
    }

    /// Returns a sentence such as `There are xen1, xen2.`
    public static String all(List<String> known) {
        return known.size() > MOST_LISTED
                ? "`systole status` lists them."
                : "There are " + String.join(", ", known) + ".";
    }

    /// Returns the message for a name that is none of the known VMs or resources.
    public static String unknownVm(Element document, String name, List<String> known) {
        if (CibValues.hosts(document).containsKey(new NodeName(name)))
            return "%s is a host, not a VM. To empty it: systole drain %1$s".formatted(name);
        if (!ResourceSettings.ids(document).contains(name)) return unknown("VM", name, known);
        return known.stream()
                .filter(it -> parts(document, it).contains(name))
                .findFirst()
                .map(it -> "%s is a part of %s. Name that instead.".formatted(name, it))
                .orElse(
                        "This command does not apply to %s. `systole why %1$s` shows its state."
                                .formatted(name));
    }

    /// Returns the message for a name that is no host.
    public static String unknownHost(Element document, String name, List<String> known) {
        return movable(document).contains(name)
                ? "%s is no host. To move it: systole migrate %1$s".formatted(name)
                : unknown("host", name, known);
    }

    /// Returns the corrected command if its VM and its host are swapped.
    public static Optional<String> swapped(
            Element document, String command, String vm, String host) {
        return CibValues.hosts(document).containsKey(new NodeName(vm))
                        && ResourceSettings.ids(document).contains(host)
                        && !ResourceSettings.ids(document).contains(vm)
                ? Optional.of("%s is a host: systole %s %s %1$s".formatted(vm, command, host))
                : Optional.empty();
    }

    /// Returns a spelling suggestion, or `otherwise` if there is none.
    public static String guess(String misspelled, List<String> known, String otherwise) {
        String guess = new SpellingSuggestion(known).advice(misspelled);
        return guess.isEmpty() ? otherwise : guess;
    }

    /// Returns the primitives that a resource consists of.
    public static List<String> parts(Element document, String resource) {
        return ResourceSettings.primitives(document, resource);
    }

    /// Returns the resources that can be moved on their own.
    public static List<String> movable(Element document) {
        return ResourceSettings.movable(document).map(Element::id).toList();
    }

    /// Returns the resources that can be started and stopped on their own: also clones and group members, but no fence devices.
    public static List<String> startable(Element document) {
        return CibValues.entries(document, "resources")
                .flatMap(resource ->
                        resource.is("group")
                                ? Stream.concat(Stream.of(resource), resource.children("primitive"))
                                : Stream.of(resource))
                .filter(resource -> !resource.isComment() && !resource.is("template"))
                .filter(resource -> !resource.attribute("class", "").equals("stonith"))
                .map(Element::id)
                .toList();
    }

    /// Returns the names as `xen1, xen2`.
    public static String list(List<NodeName> hosts) {
        return hosts.stream().map(NodeName::value).collect(Collectors.joining(", "));
    }
}
