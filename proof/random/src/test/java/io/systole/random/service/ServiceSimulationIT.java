package io.systole.random.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.random.simulation.Progress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Runs many a [ServiceWalk]. `systole.services.transitions` is the total number of transitions, `systole.simulation.seed` the first seed,
/// `systole.simulation.threads` the number of parallel walks.
class ServiceSimulationIT {
    private static final int MOST_FINDINGS = 5;

    private final int most = Integer.getInteger("systole.services.transitions", 1000);
    private final AtomicLong seeds = new AtomicLong(Long.getLong("systole.simulation.seed", 1));
    private final Progress progress = new Progress(most);
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private final List<String> findings = new CopyOnWriteArrayList<>();

    @Test
    void eachFailureIsReportedInTimeAndNoHealthyGuestIsRestarted()
            throws InterruptedException, ExecutionException {
        System.out.println("services: walks from seed %s on".formatted(seeds));
        int threads = Integer.getInteger("systole.simulation.threads", 1);
        Callable<Object> walks = Executors.callable(this::walkUntilDone);
        try (var executor = Executors.newFixedThreadPool(threads)) {
            for (var result : executor.invokeAll(Collections.nCopies(threads, walks))) result.get();
        }
        System.out.println(progress.done() + " transitions carried out: " + counts);
        assertEquals(List.of(), findings);
        assertTrue(
                counts.containsKey(
                        ServiceWalk.ONLY_PORTS ? "VMs cut off by a migration" : "restarts"),
                counts::toString);
    }

    private void walkUntilDone() {
        while (progress.done() < most && findings.size() < MOST_FINDINGS) {
            long seed = seeds.getAndIncrement();
            try {
                progress.add(seed, new ServiceWalk(seed, counts).run());
            } catch (AssertionError finding) {
                System.out.println(finding.getMessage());
                findings.add(finding.toString().lines().limit(2).collect(Collectors.joining(", ")));
            } catch (RuntimeException crash) {
                throw new IllegalStateException("the walk of seed " + seed + " has crashed", crash);
            }
        }
    }
}
