package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/// Runs many small clusters through random events, each from its own seed, always the same ones.
///
/// `systole.simulation.transitions` is the total number of transitions (`-Psimulation`: a million, which takes half an hour on two cores and
/// reports its progress), `systole.simulation.seed` the first seed, `systole.simulation.threads` the number of parallel walks. A walk ends at
/// its first broken promise.
class RandomSimulationIT {
    private static final int TRANSITIONS_PER_WALK = 50;

    private final Findings findings = new Findings();

    @Test
    void noPlanMakesAResourceWorseOffWhateverFails() {
        int most = Integer.getInteger("systole.simulation.transitions", 4000);
        long first = Long.getLong("systole.simulation.seed", 1);
        System.out.println("random walks from seed " + first + " on");
        var progress = new Progress(most);
        try (var executor =
                Executors.newFixedThreadPool(Integer.getInteger("systole.simulation.threads", 1))) {
            for (long seed = first;
                    seed < first + Math.ceilDiv(most, TRANSITIONS_PER_WALK);
                    seed++) {
                long own = seed;
                executor.execute(() -> {
                    if (progress.done() < most) progress.add(own, run(own));
                });
            }
        }
        int done = progress.done();
        System.out.println(done + " transitions carried out");

        assertEquals(List.of(), findings.kinds(), "promises broken");
        assertTrue(done >= most, "only " + done + " transitions were carried out");
    }

    private int run(long seed) {
        var walk = new RandomSimulation(seed);
        findings.collect("walk-" + seed, () -> walk.run(TRANSITIONS_PER_WALK), walk::script);
        return walk.transitions();
    }
}
