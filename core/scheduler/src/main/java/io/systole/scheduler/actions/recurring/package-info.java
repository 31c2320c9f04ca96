/// Plans monitors and other recurring operations: which are started or cancelled, in which role, and after what.
///
/// This stage reads the operations' definitions, which of them are running already, and where the resource is assigned.
@NullMarked
package io.systole.scheduler.actions.recurring;

import org.jspecify.annotations.NullMarked;
