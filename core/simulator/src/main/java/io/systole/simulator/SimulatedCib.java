package io.systole.simulator;

import io.systole.cib.Cib;
import io.systole.cib.config.RemoteNodes;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.model.NodeName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The mutable copy of a CIB into which a simulation writes its modifications and results.
///
/// Missing attributes and sections are added where Pacemaker puts them.
final class SimulatedCib {
    private static final String ORIGIN = "crm_simulate";

    private final Element original;
    private final MutableElement root;
    private final Map<String, NodeStateEditor> nodes = new HashMap<>();
    private boolean adoptsNodes;

    SimulatedCib(Element root) {
        this.original = root;
        this.root = new MutableElement(root);
    }

    /// Parses the CIB with all changes so far.
    ///
    /// @param source the CIB from which this copy was made
    Cib read(Cib source) {
        return CibReader.fromTree(freeze(), source);
    }

    Element freeze() {
        return root.freeze();
    }

    /// From now on, every node that is changed gets an entry in the configuration, if it has none. This lets a
    /// simulation bring up a node that the CIB does not know.
    void adoptNodes() {
        adoptsNodes = true;
    }

    void setQuorum(String value) {
        root.set("have-quorum", value);
    }

    void setOption(String name, String value) {
        var section = root.obtain("configuration").obtain("crm_config");
        for (MutableElement set : section.children()) {
            var pair = set.find("nvpair", "name", name);
            if (pair.isPresent()) {
                pair.get().set("value", value);
                return;
            }
        }
        var set = section.obtain("cluster_property_set", "cib-bootstrap-options");
        set.add(Element.pair("cib-bootstrap-options-" + name, name, value));
    }

    void setTicket(String ticket, String attribute, String value) {
        root.obtain("status")
                .obtain("tickets")
                .obtain("ticket_state", ticket)
                .set(attribute, value);
    }

    void setNodeAttribute(String node, String name, String value) {
        var entry = obtainConfiguredNode(node);
        String id = entry.attribute("id").orElse(node);
        // A block with a rule applies only at times.
        var set =
                entry.find("instance_attributes")
                        .filter(it -> it.find("rule").isEmpty())
                        .or(() -> entry.find("instance_attributes", "id", "nodes-" + id))
                        .orElseGet(() ->
                                entry.add(Element.of("instance_attributes", "id", "nodes-" + id)));
        var pair = set.find("nvpair", "name", name);
        if (pair.isPresent()) pair.get().set("value", value);
        else set.add(Element.pair("nodes-" + id + "-" + name, name, value));
    }

    /// Changes a transient attribute, if the node has it. It would hide the permanent one.
    void replaceTransientAttribute(String node, String name, String value) {
        root.find("status")
                .flatMap(it -> it.find("node_state", "uname", node))
                .flatMap(it -> it.find("transient_attributes"))
                .flatMap(it -> it.find("instance_attributes"))
                .flatMap(it -> it.find("nvpair", "name", name))
                .ifPresent(it -> it.set("value", value));
    }

    /// Adds a location constraint, like `crm_resource --move`.
    void prefer(String resource, String node) {
        root.obtain("configuration")
                .obtain("constraints")
                .obtain("rsc_location", "cli-prefer-" + resource)
                .set("rsc", resource)
                .set("role", "Started")
                .set("node", node)
                .set("score", "INFINITY");
    }

    /// Sets the membership of a node. A node that goes offline loses its histories and transient attributes.
    NodeStateEditor setOnline(String name, boolean isOnline) {
        var node = node(name, /* id= */ Optional.empty());
        if (!isOnline) node.forget();
        return node.setOnline(isOnline).setExpected(isOnline).set("crm-debug-origin", ORIGIN);
    }

    /// Returns the node's record, which is added if there is none.
    ///
    /// @param id the node's id, for a record that is not found by name; by default the configured id, or else the name
    NodeStateEditor node(String name, Optional<String> id) {
        return nodes.computeIfAbsent(name, _ -> findOrMake(name, id));
    }

    private NodeStateEditor findOrMake(String name, Optional<String> givenId) {
        if (adoptsNodes && configuredNode(name).isEmpty()) {
            root.obtain("configuration")
                    .obtain("nodes")
                    .add(Element.of("node", "id", name, "uname", name));
        }
        var status = root.obtain("status");
        var byName = status.find("node_state", "uname", name);
        if (byName.isPresent()) return new NodeStateEditor(name, byName.get());
        String id =
                givenId.or(() -> configuredNode(name).flatMap(node -> node.attribute("id")))
                        .orElse(name);
        var byId = status.find("node_state", "id", id);
        if (byId.isPresent()) return new NodeStateEditor(name, byId.get().set("uname", name));
        return new NodeStateEditor(
                name, status.add(Element.of("node_state", "id", id, "uname", name)));
    }

    private Optional<MutableElement> configuredNode(String node) {
        return root.find("configuration")
                .flatMap(configuration -> configuration.find("nodes"))
                .flatMap(nodes -> nodes.find("node", "uname", node));
    }

    private MutableElement obtainConfiguredNode(String name) {
        Element node = Element.of("node", "id", name, "uname", name);
        return configuredNode(name)
                .orElseGet(() ->
                        root.obtain("configuration")
                                .obtain("nodes")
                                .add(isRemote(name) ? node.with("type", "remote") : node));
    }

    boolean isRemote(String node) {
        return RemoteNodes.in(original).contains(new NodeName(node));
    }
}
