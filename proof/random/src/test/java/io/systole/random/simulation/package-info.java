/// Runs small clusters through random events: plans are carried out step by step in random order, operations fail at random, and
/// the real state is checked against the promises after every step.
///
/// The scheduler and the recorded state are the real ones; only the hosts are simulated.
@NullMarked
package io.systole.random.simulation;

import org.jspecify.annotations.NullMarked;
