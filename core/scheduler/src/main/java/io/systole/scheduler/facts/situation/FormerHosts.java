package io.systole.scheduler.facts.situation;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Finds where the resources ran before `systole shutdown`.
public final class FormerHosts {
    private FormerHosts() {}

    /// Returns the hosts of those that have yet to return.
    public static Map<Primitive, Node> in(Situation situation) {
        var inventory = situation.inventory();
        var hosts = new LinkedHashMap<Primitive, Node>();
        var shutdown = inventory.options().shutdown().filter(it -> it.isReturning(inventory.now()));
        if (shutdown.isEmpty()) return hosts;
        for (var ran : shutdown.get().ran().entrySet())
            for (String id : ran.getValue())
                for (Primitive it :
                        inventory.resource(id).map(Resource::primitives).orElse(List.of()))
                    if (!situation.isServing(it))
                        inventory.node(ran.getKey().value()).ifPresent(node -> hosts.put(it, node));
        return hosts;
    }
}
