/// Predicts what a cluster does until it is at rest. Every plan, risk and fix reads a `Forecast`, and nothing else loops over transitions.
@NullMarked
package io.systole.simulator.forecast;

import org.jspecify.annotations.NullMarked;
