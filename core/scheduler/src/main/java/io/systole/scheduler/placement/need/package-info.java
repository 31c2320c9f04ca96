/// Finds what a running resource needs in order to keep running, and which instances it uses. The planner uses this under
/// `continuity`.
@NullMarked
package io.systole.scheduler.placement.need;

import org.jspecify.annotations.NullMarked;
