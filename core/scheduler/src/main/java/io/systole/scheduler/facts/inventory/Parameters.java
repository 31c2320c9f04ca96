package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.NameValueTable;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.rule.RuleContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Resolves and caches the instance attributes of a resource on a node: its own, then those of its ancestors.
///
/// The first result for a resource and node is kept, even if the node's attributes change later.
final class Parameters {
    /// The slot of the table that applies without a node. The table of a node is in the slot after its index.
    private static final int WITHOUT_NODE = 0;

    private final RuleContext context;
    private final List<@Nullable CachedTables> byResource = new ArrayList<>();

    Parameters(RuleContext context) {
        this.context = context;
    }

    Map<String, String> of(Resource resource, Optional<Node> node) {
        while (byResource.size() <= resource.index()) byResource.add(null);
        var known = byResource.get(resource.index());
        if (known == null) {
            known = new CachedTables(dependsOnNode(resource));
            byResource.set(resource.index(), known);
        }
        int slot =
                known.dependsOnNode
                        ? node.map(it -> it.index() + 1).orElse(WITHOUT_NODE)
                        : WITHOUT_NODE;
        while (known.tables.size() <= slot) known.tables.add(null);
        var table = known.tables.get(slot);
        if (table == null) {
            var nodeContext = node.map(it -> context.onNode(it.attributes())).orElse(context);
            table =
                    Collections.unmodifiableMap(
                            evaluate(
                                    resource.definition(),
                                    resource.parent().orElse(null),
                                    nodeContext));
            known.tables.set(slot, table);
        }
        return table;
    }

    /// Resolves the instance attributes of a resource that is still being created.
    Map<String, String> withoutNode(ResourceDefinition definition, @Nullable Collective parent) {
        return evaluate(definition, parent, context);
    }

    private static Map<String, String> evaluate(
            ResourceDefinition definition, @Nullable Collective parent, RuleContext context) {
        var table = new LinkedHashMap<String, String>();
        NameValueTable.fill(table, definition.instanceAttributes(), context);
        for (Collective at = parent; at != null; at = at.parent().orElse(null)) {
            NameValueTable.fill(table, at.definition().instanceAttributes(), context);
        }
        return table;
    }

    private static boolean dependsOnNode(Resource resource) {
        for (Resource at = resource; at != null; at = at.parent().orElse(null)) {
            for (NameValueBlock block : at.definition().instanceAttributes()) {
                if (block.rule().isPresent()) return true;
            }
        }
        return false;
    }

    /// The tables of one resource, by slot. Without rules, one table serves all nodes.
    private static final class CachedTables {
        final boolean dependsOnNode;
        final List<@Nullable Map<String, String>> tables = new ArrayList<>(1);

        CachedTables(boolean dependsOnNode) {
            this.dependsOnNode = dependsOnNode;
        }
    }
}
