/// What a running resource needs in order to go on, as the planner sees it under `continuity`.
@NullMarked
package io.systole.scheduler.need;

import org.jspecify.annotations.NullMarked;
