/// What all stages that plan actions share: the plan in the making, and the requests for fencing.
@NullMarked
package io.systole.scheduler.planning;

import org.jspecify.annotations.NullMarked;
