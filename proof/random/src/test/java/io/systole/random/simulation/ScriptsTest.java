package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plays each [Script] in `src/test/resources/scripts` and `known-failures` before the judges of the random walk.
@Execution(ExecutionMode.CONCURRENT)
@Tag("ci")
class ScriptsTest {
    static final Path SCRIPTS =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("proof/random/src/test/resources/scripts");

    @TestFactory
    List<DynamicTest> eachScriptKeepsAllPromises() throws IOException {
        try (var files = Files.list(SCRIPTS)) {
            return files.sorted()
                    .map(file -> dynamicTest(file.getFileName().toString(), () -> play(file)))
                    .toList();
        }
    }

    /// The first line of such a script is `# ` and the kind of its finding.
    @TestFactory
    List<DynamicTest> eachKnownFailureStillFails() throws IOException {
        Path known = SCRIPTS.resolveSibling("known-failures");
        if (Files.notExists(known)) return List.of();
        try (var files = Files.list(known)) {
            return files.sorted()
                    .map(file -> dynamicTest(file.getFileName().toString(), () -> fail(file)))
                    .toList();
        }
    }

    @Test
    void theJudgeOfForeignGuestsCatchesAMissingReport() throws IOException {
        String script =
                Files.readString(SCRIPTS.resolve("drain-keeps-the-storage-of-a-foreign-guest.txt"));
        var planted =
                Script.parse(
                        script.replace(
                                "start-foreign-guest n1 nfs\n",
                                "start-foreign-guest n1 nfs unreported\n"));
        assertEquals(
                "stop of nfs beneath a foreign guest on N",
                assertThrows(Finding.class, planted::play).kind());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    RESTART_AFTER_BOOT          | dependant-restarts-after-a-lost-migration | db has booted anew, but its dependant app has not
                    RECOVER_BEFORE_MIGRATING    | recovery-comes-before-a-requested-migration | s longer than in an idle cluster
                    CHECK_ABSENT_GUESTS         | crash-is-noticed-at-once | the crash of db waits for its monitor
                    CHECK_ABSENT_GUESTS         | reported-crash-aborts-a-migration | s longer than in an idle cluster
                    TRY_TARGETS_IN_TURN         | drain-tries-each-target | web could leave its drained host, but stays
                    AWAIT_STORAGE               | storage-is-awaited-despite-a-clean-up-and-a-drain | nfs:#: is stopped
                    TIE_TO_STORAGE              | drain-keeps-a-vm-with-untied-storage | stop of disk beneath web
                    KEEP_LAST_COPY              | no-migration-to-a-disconnected-primary | web migrates to old data
                    KEEP_LAST_COPY              | no-start-on-a-disconnected-primary | web starts on old data
                    KEEP_LAST_COPY              | no-restart-in-place-on-a-disconnected-copy | starts on old data
                    KEEP_LAST_COPY              | drain-waits-for-a-resync | the only current copy of r# is stopped
                    AWAIT_SERVICE_IN_BACKGROUND | recovery-does-not-wait-for-a-service | the start of db blocks the cluster
                    """)
    void eachJudgeOfWhatMustHappenCatchesAPlantedDefect(
            String behavior, String script, String finding) throws IOException {
        var planted =
                Script.parse(
                        "without "
                                + behavior
                                + "\n"
                                + Files.readString(SCRIPTS.resolve(script + ".txt")));
        String kind = assertThrows(Finding.class, planted::play).kind();
        assertTrue(kind.contains(finding), kind);
    }

    private static void fail(Path file) throws IOException {
        String text = Files.readString(file);
        Finding finding =
                assertThrows(
                        Finding.class,
                        Script.parse(text)::judge,
                        file + " passes. If its cause is fixed, move it to scripts");
        assertEquals(text.lines().findFirst().orElseThrow(), "# " + finding.kind());
        // Each other known failure is minor. A release fails if it meets a needless stop.
        assertEquals(
                !finding.what().contains(": stopped as "),
                FindingLimit.isMinor(finding.what()),
                finding.what());
    }

    private static void play(Path file) throws IOException {
        assertDoesNotThrow(Script.parse(Files.readString(file))::judge, file.toString());
    }
}
