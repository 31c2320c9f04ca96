package io.systole.schedulerd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.CibReader;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Scheduler;
import io.systole.transition.xml.GraphXml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmUpTest {
    @Test
    void itPractisesALossADrainAndACalmClusterUnderBothPolicies() {
        var plans = new ArrayList<String>();
        var warmUp =
                new WarmUp(
                        WarmUp.DIFFERENT_REQUESTS,
                        InstantSource.system(),
                        request -> {
                            var cib = CibReader.fromTree(request.document());
                            var policy = Scheduler.policyOf(cib, Instant.now()).orElseThrow();
                            String graph =
                                    GraphXml.write(
                                            LiveScheduler.decide(
                                                            cib, Instant.now(), policy, 1, "3.20.5")
                                                    .graph());
                            plans.add(
                                    policy
                                            + (graph.contains("<downed")
                                                    ? " loss"
                                                    : graph.contains("migrate_to")
                                                            ? " drain"
                                                            : " calm"));
                            return graph;
                        },
                        new PacemakerLog(Optional.empty(), "xen1"));
        while (!warmUp.isOver()) warmUp.round();
        assertEquals(6, Set.copyOf(plans).size(), plans.toString());
    }

    @Test
    void aFailureEndsOnlyTheWarmUp(@TempDir Path directory) throws IOException {
        Path log = directory.resolve("log");
        var warmUp =
                new WarmUp(
                        5,
                        InstantSource.system(),
                        _ -> {
                            throw new IllegalStateException("a bug");
                        },
                        new PacemakerLog(Optional.of(log), "xen1"));
        warmUp.round();
        assertTrue(warmUp.isOver());
        assertTrue(Files.readString(log).contains("a bug"));
    }

    private int rounds;

    @ParameterizedTest
    @CsvSource({"0, 8", "5, 6"})
    void aSlowHostPractisesEachCaseOnlyOnce(int secondsOfARound, int expected) {
        var warmUp =
                new WarmUp(
                        8,
                        () -> Instant.ofEpochSecond((long) rounds * secondsOfARound),
                        _ -> {
                            rounds++;
                            return "<transition_graph/>";
                        },
                        new PacemakerLog(Optional.empty(), "xen1"));
        while (!warmUp.isOver()) warmUp.round();
        assertEquals(expected, rounds);
    }
}
