/// The orders that `continuity` adds to those of the constraints: around migrations, probes, boots and fencing.
@NullMarked
package io.systole.scheduler.order.precedence;

import org.jspecify.annotations.NullMarked;
