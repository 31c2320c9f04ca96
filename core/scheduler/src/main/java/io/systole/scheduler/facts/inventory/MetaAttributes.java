package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.NameValueTable;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.rule.RuleContext;
import io.systole.model.AgentName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Resolves the meta-attributes of a resource. From highest to lowest precedence: the attributes of its element, its
/// own blocks, those of its ancestors from the nearest on, the defaults, and any other attributes of its parent.
///
/// Rules are evaluated for the agent of the resource itself, even in blocks of its ancestors.
final class MetaAttributes {
    private final List<NameValueBlock> defaults;
    private final RuleContext context;

    MetaAttributes(List<NameValueBlock> defaults, RuleContext context) {
        this.defaults = defaults;
        this.context = context;
    }

    Map<String, String> of(ResourceDefinition definition, @Nullable Collective parent) {
        var table = new LinkedHashMap<>(definition.attributes());
        var agentContext = context.forAgent(agent(definition));
        NameValueTable.fill(table, definition.metaAttributes(), agentContext);
        if (parent == null) {
            NameValueTable.fill(table, defaults, agentContext);
            return table;
        }
        var inherited = new LinkedHashMap<String, String>();
        for (Collective at = parent; at != null; at = at.parent().orElse(null)) {
            NameValueTable.fill(inherited, at.definition().metaAttributes(), agentContext);
        }
        inherited.forEach(table::putIfAbsent);
        NameValueTable.fill(table, defaults, agentContext);
        parent.mutableMeta().forEach(table::putIfAbsent);
        return table;
    }

    private static Optional<AgentName> agent(ResourceDefinition definition) {
        return definition instanceof PrimitiveDefinition primitive
                ? Optional.of(primitive.agent())
                : Optional.empty();
    }
}
