package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.random.promise.Tally;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Runs many small clusters through random events, each from its own seed, always the same ones.
///
/// `systole.simulation.transitions` is the total number of transitions (`-Psimulation`: a million, which can take an hour on two cores and
/// reports its progress), `systole.simulation.seed` the first seed, `systole.simulation.threads` the number of parallel walks. A walk ends at
/// its first broken promise, and [FindingLimit] says whether the run passes.
class RandomSimulationIT {
    private static final int TRANSITIONS_PER_WALK = 50;

    /// With fewer cases, the share that is excused says little.
    private static final int LEAST_CASES = 200;

    private final Findings findings = new Findings();
    private final Tally tally = new Tally();
    private final AtomicInteger walks = new AtomicInteger();
    private final AtomicInteger installations = new AtomicInteger();
    private final AtomicInteger nearlyFull = new AtomicInteger();

    @Test
    void noPlanMakesAResourceWorseOffWhateverFails() throws IOException {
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
        System.out.printf(
                "%d transitions carried out in %s walks; %s as an installation, %s with nearly full hosts%n%s%n",
                done, walks, installations, nearlyFull, tally);

        findings.kinds().forEach(System.out::println);
        assertEquals(
                List.of(),
                FindingLimit.committed().objections(findings.all(), done),
                () -> "promises broken: " + findings.kinds());
        assertEquals(List.of(), tally.oftenExcused(LEAST_CASES), "excused in more than a tenth");
        assertTrue(done >= most, "only " + done + " transitions were carried out");
    }

    private int run(long seed) {
        var walk = new RandomSimulation(seed);
        findings.collect("walk-" + seed, () -> walk.run(TRANSITIONS_PER_WALK), walk::script);
        tally.add(walk.tally());
        walks.incrementAndGet();
        if (walk.isInstallation()) installations.incrementAndGet();
        if (walk.isNearlyFull()) nearlyFull.incrementAndGet();
        return walk.transitions();
    }
}
