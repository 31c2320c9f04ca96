/// Finds out how much capacity a resource and those colocated with it need, and which nodes have that much left.
///
/// `CapacityLedger` has the claims on each node. Reads the placements so far. Reports which nodes are too small; bans nothing itself.
@NullMarked
package io.systole.scheduler.placement.capacity;

import org.jspecify.annotations.NullMarked;
