/// Simulates a cluster: applies modifications to a CIB, schedules, and runs the transition without real nodes.
///
/// Changes only its own copy of the CIB. The time is part of the request.
@NullMarked
package io.systole.simulator;

import org.jspecify.annotations.NullMarked;
