package io.systole.scheduler.facts.inventory;

import io.systole.cib.Cib;
import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.NameValueTable;
import io.systole.cib.config.NodeDefinition;
import io.systole.cib.rule.RuleContext;
import io.systole.model.NaturalOrder;
import io.systole.model.NodeName;
import io.systole.model.Score;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Collects the nodes and their attributes while the inventory is being built, in natural name order.
final class NodeRegistry {
    private final RuleContext context;
    private final ClusterOptions options;
    private final String dcId;
    private final List<Node> ordered = new ArrayList<>();
    private final Map<String, Node> byName = new HashMap<>();
    private final Map<String, Node> byId = new HashMap<>();
    private @Nullable Node dc;

    NodeRegistry(Cib cib, ClusterOptions options, RuleContext context) {
        this.context = context;
        this.options = options;
        this.dcId = cib.attribute("dc-uuid", "");
        read(cib.configuration().nodes());
    }

    /// Reading ends at a node of unknown type, as in Pacemaker.
    private void read(List<NodeDefinition> definitions) {
        for (NodeDefinition definition : definitions) {
            if (definition.id().isEmpty()) continue;
            Node.Kind kind;
            switch (definition.attribute("type", "member")) {
                case "member" -> kind = Node.Kind.CLUSTER;
                case "remote" -> kind = Node.Kind.REMOTE;
                default -> {
                    return;
                }
            }
            var score =
                    definition
                            .attribute("score")
                            .flatMap(options.health()::parse)
                            .orElse(Score.ZERO);
            var node = add(definition.id(), definition.name(), kind, score);
            setBuiltIns(node);
            NameValueTable.fill(node.mutableAttributes(), definition.instanceAttributes(), context);
            NameValueTable.fill(node.mutableUtilization(), definition.utilization(), context);
            completeSiteName(node);
        }
    }

    Node add(String id, String name, Node.Kind kind, Score score) {
        var node = new Node(ordered.size(), id, new NodeName(name), kind, score);
        node.mutableAttributes().put("#kind", kind == Node.Kind.CLUSTER ? "cluster" : "remote");
        int at = 0;
        while (at < ordered.size() && isBefore(ordered.get(at), name)) at++;
        ordered.add(at, node);
        byName.putIfAbsent(folded(name), node);
        byId.putIfAbsent(folded(id), node);
        return node;
    }

    private static boolean isBefore(Node node, String name) {
        return NaturalOrder.INSTANCE.compare(node.name().value(), name) < 0;
    }

    private static String folded(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    List<Node> nodes() {
        return Collections.unmodifiableList(ordered);
    }

    int size() {
        return ordered.size();
    }

    Optional<Node> named(String name) {
        return Optional.ofNullable(byName.get(folded(name)));
    }

    Optional<Node> withId(String id) {
        return Optional.ofNullable(byId.get(folded(id)));
    }

    Optional<Node> dc() {
        return Optional.ofNullable(dc);
    }

    /// Transient attributes replace existing ones. Transient utilization only adds missing values.
    void addTransient(
            Node node, List<NameValueBlock> attributes, List<NameValueBlock> utilization) {
        setBuiltIns(node);
        var fresh = new LinkedHashMap<String, String>();
        NameValueTable.fill(fresh, attributes, context);
        node.mutableAttributes().putAll(fresh);
        NameValueTable.fill(node.mutableUtilization(), utilization, context);
        completeSiteName(node);
    }

    /// Sets Pacemaker's built-in attributes, which rules can test. Also finds the DC.
    private void setBuiltIns(Node node) {
        var attributes = node.mutableAttributes();
        attributes.put("#uname", node.name().value());
        attributes.put("#id", node.id());
        if (dc == null && !dcId.isEmpty() && node.id().equalsIgnoreCase(dcId)) {
            dc = node;
        }
        attributes.put("#is_dc", node == dc ? "true" : "false");
        options.raw("cluster-name").ifPresent(name -> attributes.put("#cluster-name", name));
    }

    /// Sets `#site-name`, unless it is set already: to the node's `site-name`, or else to the name of the cluster.
    private void completeSiteName(Node node) {
        var attributes = node.mutableAttributes();
        if (attributes.containsKey("#site-name")) return;
        var site = node.attribute("site-name").or(() -> options.raw("cluster-name"));
        site.ifPresent(name -> attributes.put("#site-name", name));
    }
}
