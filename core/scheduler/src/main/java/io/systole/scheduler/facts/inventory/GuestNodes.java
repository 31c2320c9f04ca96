package io.systole.scheduler.facts.inventory;

import io.systole.cib.Cib;
import io.systole.cib.config.RemoteNodes;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.document.Attributed;
import io.systole.cib.document.Element;
import io.systole.model.Score;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the remote and guest nodes that the resources imply. A remote node has a configured connection resource. A guest
/// node is a VM with the meta-attribute `remote-node`, and gets an implicit connection.
///
/// As in Pacemaker, guest nodes are recognised only in literal `meta_attributes` of top-level primitives and of members of
/// top-level groups. Rules, references and templates are ignored. A later pair replaces an earlier one.
final class GuestNodes {
    private final NodeRegistry nodes;
    private final List<PrimitiveDefinition> connections = new ArrayList<>();

    private GuestNodes(NodeRegistry nodes) {
        this.nodes = nodes;
    }

    /// Adds the missing nodes.
    ///
    /// @return the implicit connections of guest nodes
    static List<PrimitiveDefinition> find(Cib cib, NodeRegistry nodes) {
        var finder = new GuestNodes(nodes);
        cib.root().grandchild("configuration", "resources").ifPresent(finder::searchIn);
        return finder.connections;
    }

    private void searchIn(Element resources) {
        for (Element element : resources.children()) {
            if (element.is("primitive")) {
                if (isRemoteConnection(element)) ensureNode(element.id());
                else findGuest(element, resources);
            } else if (element.is("group")) {
                element.children("primitive").forEach(it -> findGuest(it, resources));
            }
        }
    }

    private static boolean isRemoteConnection(Element element) {
        return Attributed.agentOf(element).isRemoteConnection();
    }

    private void ensureNode(String name) {
        if (nodes.named(name).isEmpty()) nodes.add(name, name, Node.Kind.REMOTE, Score.ZERO);
    }

    /// If the primitive has `remote-node`, adds that guest node and its connection. The connection is not added if the CIB
    /// has it already.
    private void findGuest(Element launcher, Element resources) {
        Map<String, String> meta = new HashMap<>();
        for (Element block : launcher.children())
            if (block.is("meta_attributes"))
                for (Element pair : block.children())
                    if (pair.is("nvpair"))
                        meta.put(pair.attribute("name", ""), pair.attribute("value", ""));
        String name = meta.getOrDefault("remote-node", "");
        if (name.isEmpty()) return;
        ensureNode(name);
        if (RemoteNodes.hasSavedConnection(resources, launcher.id(), name)) return;
        connections.add(
                ImplicitConnection.to(name)
                        .launchedBy(launcher.id())
                        .meta(
                                "allow-migrate",
                                Optional.ofNullable(meta.get("remote-allow-migrate")))
                        .meta("is-managed", Optional.ofNullable(meta.get("is-managed")))
                        .parameter("addr", Optional.ofNullable(meta.get("remote-addr")))
                        .parameter("port", Optional.ofNullable(meta.get("remote-port")))
                        .startTimeout(meta.getOrDefault("remote-connect-timeout", "60s"))
                        .definition());
    }
}
