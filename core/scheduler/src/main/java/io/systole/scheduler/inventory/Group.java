package io.systole.scheduler.inventory;

import io.systole.cib.config.ResourceDefinition;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// A resource group: primitives that run on one node, are started in order and are stopped in reverse.
public final class Group extends Collective {
    private final boolean ordered;
    private final boolean collocated;

    Group(
            int index,
            String id,
            ResourceDefinition definition,
            @Nullable Collective parent,
            Map<String, String> meta,
            Options options,
            OptionalInt instanceNumber,
            boolean removed,
            boolean ordered,
            boolean collocated) {
        super(index, id, definition, parent, meta, options, instanceNumber, removed);
        this.ordered = ordered;
        this.collocated = collocated;
    }

    /// Whether the members start in order. It is false only with the meta-attribute `ordered=false`.
    public boolean isOrdered() {
        return ordered;
    }

    /// Whether the members must share a node. It is false only with the meta-attribute `collocated=false`.
    public boolean isCollocated() {
        return collocated;
    }

    public List<Primitive> members() {
        return children().stream().map(Primitive.class::cast).toList();
    }

    public Primitive first() {
        return (Primitive) children().getFirst();
    }

    public Primitive last() {
        return (Primitive) children().getLast();
    }

    /// Returns the rank by which Pacemaker sorts resources: 0 primitive, 1 group, 2 clone, 3 bundle.
    @Override
    public int kindRank() {
        return 1;
    }
}
