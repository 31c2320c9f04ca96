/// Translates the ordering constraints into orders of the draft plan. Under `continuity` a dependant is ordered only against
/// the instances that it uses.
@NullMarked
package io.systole.scheduler.order.dependency;

import org.jspecify.annotations.NullMarked;
