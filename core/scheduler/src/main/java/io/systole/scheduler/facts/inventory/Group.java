package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.ResourceDefinition;
import io.systole.model.LenientParser;
import io.systole.scheduler.facts.inventory.ResourceBuilder.Place;
import java.util.List;
import java.util.Map;

/// A resource group: primitives that run on one node, are started in order and are stopped in reverse.
public final class Group extends Collective {
    private final boolean ordered;
    private final boolean collocated;

    Group(
            int index,
            ResourceDefinition definition,
            Place place,
            Map<String, String> meta,
            Options options) {
        super(index, definition, place, meta, options);
        this.ordered = meta("ordered").flatMap(LenientParser::bool).orElse(true);
        this.collocated = meta("collocated").flatMap(LenientParser::bool).orElse(true);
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
}
