package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.ResourceDefinition;
import io.systole.scheduler.facts.inventory.ResourceBuilder.Place;
import java.util.Map;

/// A clone resource: copies of one primitive or group on several nodes. Its children are the instances, numbered from 0.
public final class Clone extends Collective {
    private final Copies copies;
    private final boolean forcedAnonymous;

    /// @param max         how many instances there may be
    /// @param perNode     how many instances may run on one node
    /// @param promotedMax how many may be promoted; 0 unless promotable
    /// @param ordered     instances start one after the other
    /// @param interleave  orderings with another clone concern only instances on the same node
    public record Copies(
            int max,
            int perNode,
            int promotedMax,
            int promotedPerNode,
            boolean ordered,
            boolean interleave) {}

    Clone(
            int index,
            ResourceDefinition definition,
            Place place,
            Map<String, String> meta,
            Options options,
            Copies copies,
            boolean forcedAnonymous) {
        super(index, definition, place, meta, options);
        this.copies = copies;
        this.forcedAnonymous = forcedAnonymous;
    }

    public Copies copies() {
        return copies;
    }

    /// Whether unique instances were requested although the agent doesn't support them.
    boolean isForcedAnonymous() {
        return forcedAnonymous;
    }

    public boolean isPromotable() {
        return options().promotable();
    }

    /// The id of the configured primitive or group that is cloned.
    public String childId() {
        return children().getFirst().baseId();
    }
}
