/// Reads the status section of a CIB: the membership of nodes, the histories of operations and the fail counts.
///
/// `InterpretedStatus` is the only entry point, and builds the `Situation`. `StatusInterpreter` has the steps in their order.
@NullMarked
package io.systole.scheduler.facts.status;

import org.jspecify.annotations.NullMarked;
