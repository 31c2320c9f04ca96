package io.systole.scheduler.placement.assignment;

/// Says whether the placement of a resource is final, or an attempt that may be undone.
enum AssignmentMode {
    FINAL,
    /// Doesn't change the resource's next role.
    TENTATIVE
}
