package io.systole.scheduler.facts.inventory;

/// The values of `multiple-active`: the responses to a resource that is active on more nodes than it should be.
public enum MultipleActive {
    /// Do nothing until an administrator intervenes.
    BLOCK,
    STOP_ONLY,
    /// Stop it only where it should not run.
    STOP_UNEXPECTED,
    /// Stop it everywhere, then start it once.
    STOP_START
}
