package io.systole.cli.dev;

import java.time.Duration;

/// How fast the simulated time of `systole dev` passes, relative to real time.
public sealed interface ClockSpeed {
    /// Time passes at `factor` simulated seconds per real second.
    record Times(int factor) implements ClockSpeed {
        Duration of(Duration real) {
            return real.multipliedBy(factor);
        }
    }

    /// The simulation runs as fast as it can.
    record Max() implements ClockSpeed {}
}
