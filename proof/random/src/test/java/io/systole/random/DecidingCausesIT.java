package io.systole.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The cause that an answer names first decides the result.
@Tag("full")
class DecidingCausesIT {
    /// Documents with more primitives are left out, for time.
    private static final int LARGEST = 30;

    private static final Path HOME = Path.of(System.getProperty("systole.home", "../.."));

    private final ReasonJudge judge = new ReasonJudge();

    @Test
    void inTheRecordedCases() throws IOException {
        Path directory = HOME.resolve("../shared/cts/xml");
        assumeTrue(Files.isDirectory(directory), "there is no " + directory);
        try (var files = Files.list(directory)) {
            for (Path file : files.sorted().toList())
                check(file.getFileName().toString(), Files.readString(file));
        }
        assertOnlyKnownOnesFail(/* isRandom= */ false);
    }

    @Test
    void inRandomClusters() throws IOException {
        for (int seed = 1; seed <= 300; seed++) {
            var numbers = new Random(seed).ints(600, 0, 1_000).boxed().toList();
            check(
                    "seed " + seed,
                    Documents.text(new RandomCluster(new Choices(numbers)).document()));
        }
        assertOnlyKnownOnesFail(/* isRandom= */ true);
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
    private void assertOnlyKnownOnesFail(boolean isRandom) throws IOException {
        System.out.println(judge);
        assertTrue(judge.judged() > 500, "too few answers were judged");
        List<String> known =
                Files.readAllLines(
                                HOME.resolve(
                                        "proof/random/src/test/resources/undecisive-causes.txt"))
                        .stream()
                        .filter(it -> !it.startsWith("#") && it.startsWith("seed ") == isRandom)
                        .toList();
        assertEquals(known, List.copyOf(judge.faults().keySet()), judge.faults()::toString);
    }
}
