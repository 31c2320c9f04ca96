/// Assigns every resource instance to one node, or to none.
///
/// Reads the inventory, the situation, the constraints and the initial scores; makes an `Assignment`. Knows nothing of actions:
/// starts and stops are planned in `scheduler.operation`.
@NullMarked
package io.systole.scheduler.placement.assignment;

import org.jspecify.annotations.NullMarked;
