package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.model.NodeName;
import java.util.List;

/// Validates the host and resource names in API requests. It throws a [Refusal] for an unknown one.
final class NameValidator {
    private NameValidator() {}

    static NodeName host(Element document, String name) {
        return new NodeName(name(404, "host", name, hosts(document)));
    }

    /// Validates host names from a request body. An unknown one gives status 422, because the path itself exists.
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

    /// @param status the HTTP status for an unknown name
    static String name(int status, String kind, String name, List<String> known) {
        if (known.contains(name)) return name;
        throw Refusal.of(status, "Unknown name", NameLookup.unknown(kind, name, known));
    }
}
