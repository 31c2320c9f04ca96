/// Simulates the drain, the loss and the return of each host, and finds fixes that would avoid the interruptions.
///
/// Every remedy has been tried in a simulation. Knows nothing of how findings are printed.
@NullMarked
package io.systole.simulator.audit;

import org.jspecify.annotations.NullMarked;
