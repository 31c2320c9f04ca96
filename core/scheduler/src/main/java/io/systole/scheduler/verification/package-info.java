/// Checks a finished transition graph for harm, and leaves out the steps that would do it.
///
/// Sees only the state, the constraints and the graph, so that a mistake of the planner is not repeated here.
@NullMarked
package io.systole.scheduler.verification;

import org.jspecify.annotations.NullMarked;
