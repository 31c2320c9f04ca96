package io.systole.random.walk;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.random.continuity.KnownBreaches;
import io.systole.random.walk.Walk.AgentFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs many small clusters through random events, each from its own seed, always the same ones.
///
/// `systole.walk.transitions` is the total number of transitions (`-Pwalk`: a million, which takes half an hour and
/// reports its progress), `systole.walk.seed` the first seed, `systole.walk.threads` the number of parallel walks. A walk ends at
/// its first broken promise and reports its seed; the document of the faulty plan is saved in `target/findings`.
class WalkTest {
    private static final Path HOME = Path.of(System.getProperty("systole.home", "../.."));
    private static final int TRANSITIONS_PER_WALK = 50;

    @Test
    void noPlanMakesAResourceWorseOffWhateverFails() throws IOException {
        int most = Integer.getInteger("systole.walk.transitions", 4000);
        long first = Long.getLong("systole.walk.seed", 1);
        var broken = new ConcurrentSkipListSet<String>();
        var progress = new Progress(most);
        try (var executor =
                Executors.newFixedThreadPool(Integer.getInteger("systole.walk.threads", 1))) {
            for (long seed = first;
                    seed < first + Math.ceilDiv(most, TRANSITIONS_PER_WALK);
                    seed++) {
                long own = seed;
                executor.execute(() -> {
                    if (progress.done() < most) progress.add(own, run(own, broken));
                });
            }
        }
        int done = progress.done();
        System.out.println(done + " transitions carried out");

        var open = KnownBreaches.of(HOME, "walks");
        assertEquals(List.of(), open.unlisted(broken), "promises broken");
        assertTrue(done >= most, "only " + done + " transitions were carried out");
    }

    /// Rare walks in each of which a fault was once found. They last as long as the walk draws its events alike.
    @ParameterizedTest
    @ValueSource(
            longs = {
                23, 127, 139, 472, 753, 967, 1445, 2242, 2626, 2837, 2955, 3641, 2803, 5254, 6032,
                6370, 6871, 8658, 11178, 14128, 14766, 15664, 17271
            })
    void aRareWalkKeepsAllPromises(long seed) {
        assertDoesNotThrow(() -> new Walk(seed, faultsOf(seed)).run(TRANSITIONS_PER_WALK));
    }

    private static int run(long seed, Set<String> broken) {
        try {
            return new Walk(seed, faultsOf(seed)).run(TRANSITIONS_PER_WALK);
        } catch (Walk.Broken wrong) {
            if (broken.add(wrong.kind())) {
                System.out.println(wrong.getMessage());
                save(seed, wrong);
            } else System.out.println("seed " + seed + ", again: " + wrong.kind());
            return wrong.transition();
        } catch (RuntimeException | AssertionError | StackOverflowError unexpected) {
            if (broken.add(unexpected.toString()))
                System.out.println("seed " + seed + ": " + unexpected);
            return 0;
        }
    }

    private static AgentFaults faultsOf(long seed) {
        if (seed % 2 == 0) return AgentFaults.FREQUENT;
        return seed % 8 == 1 ? AgentFaults.NONE : AgentFaults.MIGRATIONS;
    }

    private static void save(long seed, Walk.Broken wrong) {
        try {
            var folder = Path.of(System.getProperty("systole.random.findings", "target/findings"));
            Files.createDirectories(folder);
            Files.writeString(folder.resolve("walk-" + seed + ".xml"), wrong.document());
        } catch (IOException unable) {
            wrong.addSuppressed(unable);
        }
    }
}
