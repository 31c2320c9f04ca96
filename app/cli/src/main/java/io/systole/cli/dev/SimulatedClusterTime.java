package io.systole.cli.dev;

import io.systole.control.execution.ClusterTime;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;

/// The simulated time of a rehearsed cluster.
public record SimulatedClusterTime(SimulatedCluster cluster) implements ClusterTime {
    private static final Duration MOMENT = Duration.ofSeconds(1);

    @Override
    public Instant instant() {
        return cluster.now();
    }

    @Override
    public void pause() {
        cluster.runTo(cluster.now().plus(MOMENT));
    }
}
