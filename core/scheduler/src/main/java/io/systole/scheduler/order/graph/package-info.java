/// Writes the settled plan as a transition graph: numbers the steps, and adds nodes, parameters and routes.
///
/// This package makes no scheduling decisions.
@NullMarked
package io.systole.scheduler.order.graph;

import org.jspecify.annotations.NullMarked;
