package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.ResourceDefinition;
import io.systole.scheduler.facts.inventory.ResourceBuilder.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// A resource that consists of others: group, clone or bundle.
public abstract sealed class Collective extends Resource permits Group, Clone, Bundle {
    private final List<Resource> children = new ArrayList<>();

    Collective(
            int index,
            ResourceDefinition definition,
            Place place,
            Map<String, String> meta,
            Options options) {
        super(index, definition, place, meta, options);
    }

    @Override
    public final List<Resource> children() {
        return Collections.unmodifiableList(children);
    }

    /// Call this only while the inventory is being built.
    final void add(Resource child) {
        children.add(child);
    }
}
