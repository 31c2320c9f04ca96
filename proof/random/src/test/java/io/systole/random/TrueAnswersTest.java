package io.systole.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Every resource that is stopped, moved or not promoted has an answer, and advice does what it promises.
class TrueAnswersTest {
    /// `-Dsystole.advice.all=true` leaves no document out, and takes minutes.
    private static final boolean ALL = Boolean.getBoolean("systole.advice.all");

    /// Trials are costly, so advice is judged for one document of so many.
    private static final int EVERY = ALL ? 1 : 25;

    /// Documents with more primitives are left out, for time.
    private static final int LARGEST = ALL ? Integer.MAX_VALUE : 60;

    private final AnswerJudge judge = new AnswerJudge();

    @Test
    void inTheRecordedCases() throws IOException {
        Path folder =
                Path.of(System.getProperty("systole.home", "../..")).resolve("../shared/cts/xml");
        assumeTrue(Files.isDirectory(folder), "there is no " + folder);
        try (var files = Files.list(folder)) {
            int number = 0;
            for (Path file : files.sorted().toList())
                check(file.getFileName().toString(), Files.readString(file), number++);
        }
        assertNoFault();
    }

    @Test
    void inRandomClusters() {
        for (int seed = 1; seed <= Integer.getInteger("systole.advice.documents", 400); seed++)
            check("seed " + seed, cluster(seed), seed);
        assertNoFault();
    }

    @Test
    void twoAnonymousInstancesOnOneNodeCountOnce() {
        check("seed 191", cluster(191), 0);
        assertNoFault();
    }

    private static String cluster(int seed) {
        var numbers = new Random(seed).ints(600, 0, 1_000).boxed().toList();
        return Documents.text(new RandomCluster(new Choices(numbers)).document());
    }

    private void check(String name, String document, int number) {
        Documents.read(document)
                .filter(cib -> Scheduler.observe(cib, Instant.EPOCH).primitives().size() <= LARGEST)
                .ifPresent(cib -> {
                    for (Policy policy : Policy.values())
                        judge.judge(name, cib, policy, number % EVERY == 0);
                });
    }

    private void assertNoFault() {

        System.out.println(judge);
        assertEquals(0, judge.faults().size(), () -> String.join("\n", judge.faults()));
        assertTrue(judge.ways() > 0, "no advice was judged");
    }
}
