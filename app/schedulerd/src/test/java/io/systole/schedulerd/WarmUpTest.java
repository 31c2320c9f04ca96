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
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmUpTest {
    @Test
    void itPractisesALossADrainAndACalmClusterUnderBothPolicies() {
        var plans = new ArrayList<String>();
        var warmUp =
                new WarmUp(
                        WarmUp.DIFFERENT_REQUESTS,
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
                        _ -> {
                            throw new IllegalStateException("a bug");
                        },
                        new PacemakerLog(Optional.of(log), "xen1"));
        warmUp.round();
        assertTrue(warmUp.isOver());
        assertTrue(Files.readString(log).contains("a bug"));
    }
}
