/// Plan verification: finds the steps of a finished transition graph that could do harm, and removes them.
///
/// It uses only the cluster's state, the constraints and the graph, so that a mistake of the planner is not repeated here.
@NullMarked
package io.systole.scheduler.order.verification;

import org.jspecify.annotations.NullMarked;
