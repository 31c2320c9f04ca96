package io.systole.cli.dev;

import io.systole.control.request.execution.ClusterTime;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;

/// The clock of a simulated cluster. A pause advances the simulation by one second instead of sleeping.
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
