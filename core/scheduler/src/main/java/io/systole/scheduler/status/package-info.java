/// Reads the status section: the membership of nodes, the histories of operations and the fail counts.
///
/// `InterpretedStatus` is the only way in, and makes the `Situation`. `StatusReading` has the steps in their order.
@NullMarked
package io.systole.scheduler.status;

import org.jspecify.annotations.NullMarked;
