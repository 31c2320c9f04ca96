package io.systole.schedulerd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmUpTest {
    @Test
    void eachEventAndPolicyChangesTheExample() {
        var questions = IntStream.range(0, WarmUp.DIFFERENT_QUESTIONS).mapToObj(WarmUp::question);
        assertEquals(WarmUp.DIFFERENT_QUESTIONS, questions.distinct().count());
    }

    @Test
    void aFailureEndsOnlyTheWarmUp(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("log");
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
