/// Calculates how colocated resources change each other's scores, given the placements so far.
///
/// A colocation attracts a dependent to the node of its primary, or keeps it away. Before the primary is placed, its
/// scores take the preferences of its dependents into account. Changes nothing itself: the caller gets new scores.
@NullMarked
package io.systole.scheduler.placement.colocation;

import org.jspecify.annotations.NullMarked;
