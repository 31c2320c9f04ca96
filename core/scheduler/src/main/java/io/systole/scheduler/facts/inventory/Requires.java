package io.systole.scheduler.facts.inventory;

/// The values of `requires`: the conditions that must hold before a resource may start.
public enum Requires {
    NOTHING,
    QUORUM,
    /// All unclean nodes have been fenced.
    FENCING,
    /// Like FENCING, and the node itself has been unfenced.
    UNFENCING;

    public boolean needsFencing() {
        return this == FENCING || this == UNFENCING;
    }

    public boolean needsUnfencing() {
        return this == UNFENCING;
    }
}
