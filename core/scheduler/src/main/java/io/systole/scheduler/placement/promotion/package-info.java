/// Chooses the instances of a promotable clone that get the promoted role.
///
/// Reads promotion scores, locations and colocations for the role, and the placements; sorts the instances and decides
/// their roles. Changes the assignment through the {@link PromotionBuilder}; places nothing itself.
@NullMarked
package io.systole.scheduler.placement.promotion;

import org.jspecify.annotations.NullMarked;
