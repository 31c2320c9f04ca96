/// Decides which nodes are fenced or shut down, and in which order.
///
/// Reads the situation, the assignment, and the demands for fencing with their reasons; adds what a fencing implies for
/// all that runs on the node.
@NullMarked
package io.systole.scheduler.fencing;

import org.jspecify.annotations.NullMarked;
