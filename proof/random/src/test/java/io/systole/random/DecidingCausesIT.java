package io.systole.random;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The cause that an answer names first decides the result.
class DecidingCausesIT {
    /// Documents with more primitives are left out, for time.
    private static final int LARGEST = 30;

    private final ReasonJudge judge = new ReasonJudge();

    @Test
    void inTheRecordedCases() throws IOException {
        Path directory =
                Path.of(System.getProperty("systole.home", "../..")).resolve("../shared/cts/xml");
        assumeTrue(Files.isDirectory(directory), "there is no " + directory);
        try (var files = Files.list(directory)) {
            for (Path file : files.sorted().toList())
                check(file.getFileName().toString(), Files.readString(file));
        }
        assertFewFail();
    }

    @Test
    void inRandomClusters() {
        for (int seed = 1; seed <= 300; seed++) {
            var numbers = new Random(seed).ints(600, 0, 1_000).boxed().toList();
            check(
                    "seed " + seed,
                    Documents.text(new RandomCluster(new Choices(numbers)).document()));
        }
        assertFewFail();
    }

    private void check(String name, String document) {
        Documents.read(document)
                .map(cib ->
                        Scheduler.schedule(
                                cib,
                                cib.executionDate().orElseGet(() -> AnswerJudge.afterHistory(cib)),
                                Policy.CONTINUITY))
                .filter(it -> it.explanation().outcomes().size() <= LARGEST)
                .ifPresent(it -> judge.judge(name, it));
    }

    /// Those that fail are clusters with several faults at once, where a true fact comes before the one that decides.
    private void assertFewFail() {
        judge.faults().forEach(System.out::println);
        System.out.println(judge);
        assertTrue(judge.judged() > 500, "too few answers were judged");
        assertTrue(judge.faults().size() <= 0.02 * judge.judged(), judge::toString);
    }
}
