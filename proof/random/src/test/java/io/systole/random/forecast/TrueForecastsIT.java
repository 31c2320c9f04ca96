package io.systole.random.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What Systole says will happen is what happens. Each [ForecastStory] has a cluster of its own.
///
/// `systole.forecast.clusters` is the number of generated clusters (`-Pfull`: 2,000), and `systole.forecast.seed` the first seed.
class TrueForecastsIT {
    private static final double LEAST_AGREEMENT = 0.99;

    private final Comparisons results = new Comparisons();

    @Test
    void inGeneratedClusters() {
        long first = Long.getLong("systole.forecast.seed", 1);
        LongStream.range(first, first + Integer.getInteger("systole.forecast.clusters", 100))
                .parallel()
                .forEach(seed -> {
                    var random = new Random(new SplittableRandom(seed).nextLong());
                    play("story-" + seed, OrdinaryCluster.of(random), random);
                });
        assertTrueForecasts();
        for (String kind :
                List.of("plan", "json", "api", "status", "audit", "fixes", "busy", "degraded"))
            assertTrue(results.countOf(kind) > 0, "none of: " + kind);
    }

    @Test
    @Tag("full")
    void inTheRecordedConfigurationsWithVms() throws IOException {
        Path directory =
                Path.of(System.getProperty("systole.home", "../..")).resolve("../shared/cts/xml");
        assumeTrue(Files.isDirectory(directory), "there is no " + directory);
        try (var files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                String text = Files.readString(file);
                String name = file.getFileName().toString().replace(".xml", "");
                if (text.matches("(?s).*type=\"(VirtualDomain|Xen)\".*")
                        && CibReader.read(text, name) instanceof ReadResult.Read(var cib))
                    play(name, cib.root().without("execution-date"), new Random(name.hashCode()));
            }
        }
        assertTrueForecasts();
    }

    private void play(String name, Element configuration, Random random) {
        try {
            new ForecastStory(name, configuration, random, results).play();
        } catch (IOException
                | InterruptedException
                | RuntimeException
                | AssertionError unexpected) {
            var trace = new StringWriter();
            unexpected.printStackTrace(new PrintWriter(trace));
            results.fault(name + ": " + trace);
        }
    }

    private void assertTrueForecasts() {
        System.out.println(results);
        assertEquals(List.of(), results.faults());
        assertTrue(results.agreement() >= LEAST_AGREEMENT, results::toString);
    }
}
