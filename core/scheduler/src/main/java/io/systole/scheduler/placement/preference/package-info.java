/// Calculates the initial score of every resource for every node, before anything is placed.
///
/// Reads the effects of history, locks, locations, stickiness and fail counts into one table per resource. Colocations
/// and the placement of other resources are not considered here.
@NullMarked
package io.systole.scheduler.placement.preference;

import org.jspecify.annotations.NullMarked;
