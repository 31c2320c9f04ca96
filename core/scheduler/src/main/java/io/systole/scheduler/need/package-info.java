/// What a running resource needs in order to keep running, and which instances it uses, as the planner sees it under `continuity`.
@NullMarked
package io.systole.scheduler.need;

import org.jspecify.annotations.NullMarked;
