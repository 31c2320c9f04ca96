/// The graph of a transition, and its progress while it runs.
///
/// Created by the scheduler; run by the simulator and by the simulated cluster. Knows no policy and no clock.
@NullMarked
package io.systole.transition;

import org.jspecify.annotations.NullMarked;
