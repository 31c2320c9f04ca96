package io.systole.control.past.trace;

import io.systole.cib.document.Element;
import io.systole.cib.status.ResourceHistory;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import java.util.LinkedHashSet;
import java.util.Set;

/// The resources and hosts that a CIB still mentions, in its configuration or its status. A daemon that follows the CIB for months
/// forgets all others.
public record PresentNames(Set<String> resources, Set<NodeName> hosts) {
    public static PresentNames in(Element document) {
        var resources = new LinkedHashSet<>(ResourceSettings.ids(document));
        var hosts = new LinkedHashSet<>(CibValues.hosts(document).keySet());
        for (Element state : document.grandchildren("status", "node_state").toList()) {
            hosts.add(new NodeName(state.attribute("uname", state.id())));
            ResourceHistory.elementsIn(state).forEach(it -> resources.add(it.id()));
        }
        return new PresentNames(resources, hosts);
    }

    /// @param resource may be an instance of a clone, such as `ip:0`
    public boolean lacks(String resource) {
        return !resources.contains(resource) && !resources.contains(resource.split(":", 2)[0]);
    }

    public boolean lacks(String resource, NodeName host) {
        return lacks(resource) || !hosts.contains(host);
    }
}
