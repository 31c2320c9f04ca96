package io.systole.cib.config;

import io.systole.cib.document.Attributed;
import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the hosts in a CIB that run Pacemaker Remote. Each is defined by its connection, a resource of the same name. Guest
/// nodes don't count as hosts.
public final class RemoteNodes {
    private RemoteNodes() {}

    /// Returns the remote nodes. Connections with the meta-attribute `internal_rsc` are skipped, because Pacemaker has
    /// generated them for guest nodes.
    public static List<NodeName> in(Element cib) {
        return cib.grandchildren("configuration", "resources")
                .flatMap(it -> it.children().stream())
                .flatMap(it -> it.is("group") ? it.children().stream() : Stream.of(it))
                .filter(it -> it.is("primitive") && Attributed.agentOf(it).isRemoteConnection())
                .filter(it -> meta(it, "internal_rsc").isEmpty())
                .map(it -> new NodeName(it.id()))
                .toList();
    }

    /// Whether the CIB contains the connection to a guest node as a primitive. The connection is usually implicit, but the newest
    /// `crm_simulate --save-output` writes it out. `launcher` is the resource that runs the guest node.
    public static boolean hasSavedConnection(Element resources, String launcher, String guest) {
        return resources
                .children("primitive")
                .anyMatch(it ->
                        it.id().equals(guest)
                                && meta(it, "internal_rsc").isPresent()
                                && meta(it, "container").equals(Optional.of(launcher)));
    }

    private static Optional<String> meta(Element primitive, String name) {
        return primitive
                .grandchildren("meta_attributes", "nvpair")
                .filter(it -> it.attribute("name", "").equals(name))
                .findFirst()
                .flatMap(it -> it.attribute("value"));
    }
}
