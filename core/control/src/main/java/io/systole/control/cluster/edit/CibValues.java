package io.systole.control.cluster.edit;

import io.systole.cib.config.RemoteNodes;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Reads and changes cluster options, node attributes and host states directly in the element tree of a CIB. A change returns a
/// new tree.
public final class CibValues {
    /// The cluster option with the reason for the latest change that concerns no single host or resource.
    public static final String REASON = "systole-reason";

    private CibValues() {}

    // ---- The whole CIB.

    public static Element withStatus(Element document, Element status) {
        return TreeEdit.without(document, child -> child.is("status")).adding(status);
    }

    /// Returns whether both CIBs have the same configuration. The status is ignored.
    public static boolean hasSameConfiguration(Element one, Element other) {
        return one.child("configuration").isPresent()
                && other.child("configuration").isPresent()
                && TreeEdit.same(
                        one.child("configuration").get(), other.child("configuration").get());
    }

    /// Returns the value of a cluster option, as written.
    public static Optional<String> option(Element document, String name) {
        return document
                .child("configuration")
                .flatMap(configuration -> configuration.child("crm_config"))
                .stream()
                .flatMap(Element::selfAndDescendants)
                .filter(pair -> pair.is("nvpair") && pair.attribute("name", "").equals(name))
                .flatMap(pair -> pair.attribute("value").stream())
                .findFirst();
    }

    /// Sets a cluster option in the first block of options, which is created if there is none.
    public static Element withOption(Element document, String name, String value) {
        return changingSection(
                document,
                "crm_config",
                options ->
                        TreeEdit.child(
                                options,
                                block ->
                                        block.is("cluster_property_set")
                                                && block.attribute("id-ref").isEmpty(),
                                Element.of("cluster_property_set", "id", "cib-bootstrap-options"),
                                block -> TreeEdit.pair(block, name, value)));
    }

    public static Element withoutOption(Element document, String name) {
        return changingSection(
                document,
                "crm_config",
                sets ->
                        sets.withChildren(
                                sets.children().stream()
                                        .map(it -> TreeEdit.withoutPair(it, name))
                                        .toList()));
    }

    public static Element changingConstraints(Element document, UnaryOperator<Element> change) {
        return changingSection(document, "constraints", change);
    }

    /// Returns a function that turns a text into an unused id. The function never returns an id of the configuration, nor the
    /// same id twice.
    public static UnaryOperator<String> unusedIds(Element document) {
        var taken = new HashSet<String>();
        document.child("configuration").ifPresent(all -> all.visit(it -> taken.add(it.id())));
        return text -> {
            String id = TreeEdit.id(text);
            for (int number = 2; !taken.add(id); number++) id = TreeEdit.id(text) + "-" + number;
            return id;
        };
    }

    // ---- Hosts.

    /// Returns the ids of the cluster nodes and remote nodes, by name.
    public static SequencedMap<NodeName, String> hosts(Element document) {
        var hosts = clusterNodes(document);
        RemoteNodes.in(document).forEach(it -> hosts.putIfAbsent(it, it.value()));
        return hosts;
    }

    public static boolean isRemote(Element document, NodeName host) {
        return RemoteNodes.in(document).contains(host);
    }

    /// Returns the ids of the hosts that run Corosync, and so have a vote, by name.
    public static SequencedMap<NodeName, String> clusterNodes(Element document) {
        var hosts = new LinkedHashMap<NodeName, String>();
        document.child("configuration")
                .flatMap(configuration -> configuration.child("nodes"))
                .ifPresent(nodes ->
                        nodes.children("node")
                                .filter(node -> !node.attribute("type", "").equals("remote"))
                                .forEach(node ->
                                        hosts.put(
                                                new NodeName(node.attribute("uname", node.id())),
                                                node.id())));
        return hosts;
    }

    /// Returns the DC. While there is no DC, returns the host that was the DC last.
    public static Optional<NodeName> dc(Element document) {
        String id = document.attribute("dc-uuid", "");
        return clusterNodes(document).entrySet().stream()
                .filter(host -> host.getValue().equals(id))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    static Optional<Element> node(Element document, NodeName host) {
        return entries(document, "nodes")
                .filter(it -> it.is("node"))
                .filter(node -> host.isSame(node.attribute("uname", node.id())))
                .findFirst();
    }

    public static Optional<Element> nodeState(Element document, NodeName host) {
        return document.child("status").stream()
                .flatMap(status -> status.children("node_state"))
                .filter(state -> host.isSame(state.attribute("uname", "")))
                .findFirst();
    }

    /// Returns whether the host is online. Newer versions of Pacemaker write a time instead of `true` and `online`. A remote node
    /// has no controller state (`crmd`). In a simulated CIB it has no membership (`in_ccm`) either.
    public static boolean isOnline(Element document, NodeName host) {
        Element state = nodeState(document, host).orElse(null);
        if (state == null) return false;
        Optional<String> controller = state.attribute("crmd");
        if (controller.isPresent())
            return isSet(controller.get()) && isSet(state.attribute("in_ccm", ""));
        return isSet(state.attribute("in_ccm", "true")) && isRemote(document, host);
    }

    /// Returns the `node_state` of each host that is online.
    public static Stream<Element> onlineNodeStates(Element document) {
        return document.children("status")
                .flatMap(status -> status.children("node_state"))
                .filter(it -> isOnline(document, new NodeName(it.attribute("uname", it.id()))));
    }

    /// Returns whether Corosync runs on the host, with or without Pacemaker.
    public static boolean isMember(Element document, NodeName host) {
        return nodeState(document, host)
                .filter(state -> isSet(state.attribute("in_ccm", "")))
                .isPresent();
    }

    /// Returns whether a shutdown of Pacemaker has been requested for the host.
    public static boolean isShuttingDown(Element document, NodeName host) {
        return nodeState(document, host).stream()
                .flatMap(state -> state.children("transient_attributes"))
                .flatMap(Element::selfAndDescendants)
                .anyMatch(pair ->
                        pair.attribute("name", "").equals("shutdown")
                                && isSet(pair.attribute("value", "")));
    }

    /// Returns whether the CIB shows any host as online. Right after the start of Pacemaker it shows none, not even the local
    /// host, because it is still an old copy from disk.
    public static boolean isAnyHostOnline(Element document) {
        return clusterNodes(document).keySet().stream().anyMatch(host -> isOnline(document, host));
    }

    /// Returns whether the host is online and has joined the DC. Until then no resource can be moved there.
    public static boolean hasJoined(Element document, NodeName host) {
        return isOnline(document, host)
                && nodeState(document, host)
                        .filter(state ->
                                state.attribute("join", "").equals("member")
                                        || isRemote(document, host))
                        .isPresent();
    }

    /// Returns whether a state attribute is on, in any of Pacemaker's spellings: `online`, a boolean, or a time other than
    /// 0.
    private static boolean isSet(String value) {
        return value.equals("online")
                || LenientParser.isTrue(value)
                || LenientParser.integer(value).orElse(0) > 0;
    }

    /// Returns whether the node has left the cluster in an orderly way, or was fenced. Pacemaker records that as
    /// `expected=down`. An offline remote node counts as having left if no resource is recorded as active on it.
    public static boolean hasLeft(Element document, NodeName host) {
        if (isOnline(document, host)) return false;
        return isRemote(document, host)
                ? ActiveOnHost.on(document, host).isEmpty()
                : nodeState(document, host)
                        .filter(state -> state.attribute("expected", "").equals("down"))
                        .isPresent();
    }

    /// Returns whether the node may run beyond a broken network, whatever [#hasLeft] says. A host that is cut off becomes its own
    /// DC, and writes `expected=down` for the nodes other than the former DC, a moment before it writes `have-quorum`. So a
    /// minority knows that a node has left only if no node is lost, and the node's history shows everything as stopped.
    public static boolean mayRunUnreached(Element document, NodeName host) {
        var nodes = clusterNodes(document).keySet();
        List<NodeName> absent = nodes.stream().filter(it -> !isMember(document, it)).toList();
        boolean isMinority =
                !LenientParser.isTrue(document.attribute("have-quorum", ""))
                        || 2 * absent.size() > nodes.size();
        return isMinority
                && absent.stream().anyMatch(it -> host.isSame(it.value()))
                && (absent.stream().anyMatch(it -> !hasLeft(document, it))
                        || nodeState(document, host).flatMap(it -> it.child("lrm")).isEmpty()
                        || !ActiveOnHost.on(document, host).isEmpty());
    }

    public static Optional<String> transientAttribute(
            Element document, NodeName host, String name) {
        return nodeState(document, host).stream()
                .flatMap(it -> it.children("transient_attributes"))
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.attribute("name", "").equals(name))
                .flatMap(it -> it.attribute("value").stream())
                .findFirst();
    }

    // ---- Permanent node attributes.

    /// Returns a value that no rule limits.
    public static Optional<String> attribute(Element document, NodeName host, String name) {
        return node(document, host).stream()
                .flatMap(node -> node.children().stream())
                .filter(CibValues::appliesAlways)
                .flatMap(block -> block.children("nvpair"))
                .filter(pair -> pair.attribute("name", "").equals(name))
                .flatMap(pair -> pair.attribute("value").stream())
                .findFirst();
    }

    /// Whether a block with a rule has this attribute.
    public static boolean hasRuledAttribute(Element document, NodeName host, String name) {
        return node(document, host).stream()
                .flatMap(node -> node.children("instance_attributes"))
                .filter(block -> !appliesAlways(block))
                .flatMap(block -> block.children("nvpair"))
                .anyMatch(pair -> pair.attribute("name", "").equals(name));
    }

    /// Adds the entry of a remote node, which has none until it gets a permanent attribute.
    static Element withNodeEntry(Element document, NodeName host) {
        if (node(document, host).isPresent() || !isRemote(document, host)) return document;
        var entry = Element.of("node", "id", host.value(), "uname", host.value(), "type", "remote");
        return changingSection(document, "nodes", it -> it.adding(entry));
    }

    public static Element withAttribute(
            Element document, NodeName host, String name, String value) {
        return changingNode(
                withNodeEntry(document, host),
                host,
                node ->
                        TreeEdit.child(
                                node,
                                CibValues::appliesAlways,
                                Element.of(
                                        "instance_attributes",
                                        "id",
                                        TreeEdit.id("nodes-" + node.id())),
                                block -> TreeEdit.pair(block, name, value)));
    }

    public static Element withoutAttribute(Element document, NodeName host, String name) {
        return changingNode(
                document,
                host,
                node ->
                        TreeEdit.existingChild(
                                node,
                                CibValues::appliesAlways,
                                block -> TreeEdit.withoutPair(block, name)));
    }

    /// Removes an attribute, and its block if that is then empty.
    public static Element withoutAttributeAndEmptyBlock(
            Element document, NodeName host, String name) {
        return changingNode(
                withoutAttribute(document, host, name),
                host,
                node -> TreeEdit.without(node, it -> appliesAlways(it) && it.children().isEmpty()));
    }

    /// Returns whether this is a block of node attributes without a rule. A block with a rule may apply only at times.
    private static boolean appliesAlways(Element block) {
        return block.is("instance_attributes") && block.child("rule").isEmpty();
    }

    public static Element changingNode(
            Element document, NodeName host, UnaryOperator<Element> change) {
        return changingSection(
                document,
                "nodes",
                nodes ->
                        TreeEdit.existingChild(
                                nodes,
                                node -> host.isSame(node.attribute("uname", node.id())),
                                change));
    }

    /// Returns the elements in a section of the configuration.
    public static Stream<Element> entries(Element document, String section) {
        return document.child("configuration").flatMap(it -> it.child(section)).stream()
                .flatMap(it -> it.children().stream());
    }

    public static Element changingSection(
            Element document, String section, UnaryOperator<Element> change) {
        return document.changingChild(
                "configuration", configuration -> configuration.changingChild(section, change));
    }
}
