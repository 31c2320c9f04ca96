package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.text.NameLookup;
import io.systole.model.NodeName;
import java.util.List;

/// Checks names that come from outside.
final class NameValidator {
    private NameValidator() {}

    static NodeName host(Element document, String name) {
        return new NodeName(name(404, "host", name, hosts(document)));
    }

    /// Those in a body: there the path is right, but not what is asked for.
    static List<NodeName> hosts(Element document, List<String> names) {
        return names.stream()
                .map(name -> name(422, "host", name, hosts(document)))
                .distinct()
                .map(NodeName::new)
                .toList();
    }

    private static List<String> hosts(Element document) {
        return CibValues.hosts(document).keySet().stream().map(NodeName::value).toList();
    }

    /// @param status of the answer if it is not known
    static String name(int status, String kind, String name, List<String> known) {
        if (known.contains(name)) return name;
        throw Refusal.of(status, "Unknown name", NameLookup.unknown(kind, name, known));
    }
}
