/// Plans the probes that are still needed, and makes starts wait for their results.
///
/// This stage reads which states are known and where resources may run. It does not interpret probe results.
@NullMarked
package io.systole.scheduler.actions.probe;

import org.jspecify.annotations.NullMarked;
