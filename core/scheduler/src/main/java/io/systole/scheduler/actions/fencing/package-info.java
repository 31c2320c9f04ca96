/// Decides which nodes are fenced or shut down, and in which order.
///
/// This stage reads the situation, the assignment, and the requests for fencing with their reasons. It also applies each
/// fencing to the resources that run on the node.
@NullMarked
package io.systole.scheduler.actions.fencing;

import org.jspecify.annotations.NullMarked;
