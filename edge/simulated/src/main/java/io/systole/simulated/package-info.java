/// A simulated Pacemaker cluster in one process: hosts, a simple controller, resource agents, and VMs whose migrations take
/// time, fail, hang or report wrong results. Systole makes the decisions.
///
/// The same seed always gives the same run: nothing depends on the clock or on threads. Where the simulation differs from a
/// real cluster (`proof/hosts`), the real one is right.
@NullMarked
package io.systole.simulated;

import org.jspecify.annotations.NullMarked;
