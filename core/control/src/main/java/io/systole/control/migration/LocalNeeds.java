package io.systole.control.migration;

import io.systole.cib.Cib;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.control.ConfiguredResources;
import io.systole.control.Dependencies;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The primitives that the cluster starts on a host before a resource: the earlier members of its group, what it is colocated with,
/// and the clones that it is ordered after.
final class LocalNeeds {
    private final Map<String, List<String>> primitives = new HashMap<>();
    private final Map<String, Set<String>> needs = new HashMap<>();
    private final Set<String> cloned;

    LocalNeeds(Cib cib) {
        cloned = ConfiguredResources.of(cib).cloned();
        cib.configuration().resources().forEach(this::index);
        var dependencies = Dependencies.of(cib);
        for (var it : dependencies.colocations())
            if (!it.score().startsWith("-")) add(it.resource(), parts(it.with()));
        for (var it : dependencies.orderings())
            add(it.then(), parts(it.first()).stream().filter(cloned::contains).toList());
    }

    private List<String> index(ResourceDefinition resource) {
        var parts = new ArrayList<String>();
        switch (resource) {
            case PrimitiveDefinition primitive -> parts.add(primitive.id());
            case GroupDefinition group -> {
                for (var member : group.members()) {
                    List<String> own = index(member);
                    add(member.id(), parts);
                    parts.addAll(own);
                }
            }
            case ResourceDefinition.CloneDefinition clone -> parts.addAll(index(clone.child()));
            case ResourceDefinition.BundleDefinition _ -> {}
        }
        primitives.put(resource.id(), parts);
        return parts;
    }

    private List<String> parts(String resource) {
        return primitives.getOrDefault(resource, List.of());
    }

    private void add(String resource, List<String> needed) {
        for (String part : parts(resource))
            needs.computeIfAbsent(part, _ -> new LinkedHashSet<>()).addAll(needed);
    }

    /// Also what those need in turn.
    Set<String> of(String primitive) {
        var found = new LinkedHashSet<String>();
        var open = new ArrayDeque<>(List.of(primitive));
        while (!open.isEmpty())
            for (String it : needs.getOrDefault(open.pop(), Set.of()))
                if (found.add(it)) open.add(it);
        return found;
    }
}
