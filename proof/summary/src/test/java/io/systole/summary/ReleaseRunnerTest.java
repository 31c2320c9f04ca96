package io.systole.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// `.ci/run release` in a repository with the steps a, b and c. Each test decides what b does.
@EnabledOnOs(OS.LINUX)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleaseRunnerTest {
    private static final String COMMIT =
            "git add . && git -c user.name=t -c user.email=t@example.org commit -q --allow-empty -m next";

    @TempDir Path clone = Path.of("");

    @BeforeEach
    void makeRepository() throws IOException {
        assumeTrue(
                ProgramRun.of(start("git --version")).exitCode() == 0,
                "git is not installed: apt install git");
        shell(0, "git init -q && mkdir .ci && cp \"$PROJECT\"/.ci/{run,release} .ci");
        Files.writeString(
                clone.resolve(".ci/release-steps"), "# steps\na  cat\n\nb  . .git/b\nc  true");
        shell(0, COMMIT);
        stepB("true");
    }

    @Test
    void aFailureStopsNoOtherStepAndOnlyItIsRepeated() throws IOException {
        stepB("echo broken; false | cat; true");
        assertEquals("abc", release(1, ""));
        assertShown(1, "b +failed");
        assertEquals("broken\n", shell(0, "cat .git/release/b-*.log"));

        stepB("sleep 1");
        assertEquals("b", release(0, ""));
        String commit = shell(0, "git rev-parse HEAD").substring(0, 8);
        assertShown(0, "b +passed +" + commit + " +\\S+Z +0:(?!00:00)\\S+ +2$");
        assertEquals("", release(0, ""));
    }

    @Test
    void aNamedStepIsRepeatedAndItsLastResultCounts() throws IOException {
        assertEquals("cb", release(0, "c b"));
        assertShown(1, "a +not run");
        stepB("false");
        assertEquals("b", release(1, "b"));
        assertEquals("ab", release(1, ""));
    }

    @Test
    void aChangeOfAnyFileButMarkdownNeedsAllStepsAgain() throws IOException {
        release(0, "");
        for (String change : List.of("touch a.md.sh", "echo 1 >a.md.sh", "chmod +x a.md.sh")) {
            shell(0, change + " && " + COMMIT);
            assertShown(1, "a +\\(passed\\)");
            assertEquals("abc", release(0, ""));
        }
    }

    @Test
    void aChangeOfMarkdownNeedsOnlyTheBuildAgain() throws IOException {
        shell(0, "printf '\\nbuild true\\n' >>.ci/release-steps && " + COMMIT);
        release(0, "");
        shell(0, "mkdir docs && echo passed >'docs/the évidence.md' && " + COMMIT);
        assertShown(1, "a +passed");
        assertEquals("build", release(0, ""));
        shell(0, COMMIT);
        assertEquals("", release(0, ""));
    }

    @Test
    void anInterruptionEndsTheStepAndTheNextRunBeginsWithIt() throws IOException {
        Process runner = startUntilStepB("");
        assertEquals("", release(2, "c"), "a second runner");
        runner.toHandle().destroy();
        assertEquals(130, runner.onExit().join().exitValue());
        assertShown(1, "b +interrupted");
        assertResumedWith("bc");
    }

    @Test
    void aKilledRepetitionIsNoPass() throws IOException {
        release(0, "");
        Process runner = startUntilStepB("b");
        List<ProcessHandle> step = runner.descendants().toList();
        runner.destroyForcibly().onExit().join();
        step.forEach(ProcessHandle::destroyForcibly);
        assertShown(1, "b +unfinished");
        assertResumedWith("b");
    }

    @Test
    void aResultCountsOnlyForAnUnchangedTree() throws IOException {
        stepB("touch new");
        assertEquals("ab", release(1, ""));
        assertShown(1, "b +tree-changed");
        assertEquals("", release(2, ""));

        shell(0, "rm new");
        stepB(COMMIT);
        assertEquals("b", release(1, ""));
    }

    @Test
    void nothingRunsWithAWrongArgumentOrAStepWithoutACommand() throws IOException {
        for (String arguments : List.of("a typo", "''", "--show a", "--all"))
            assertEquals("", release(2, arguments));
        shell(0, "printf '\\nd\\n' >>.ci/release-steps && " + COMMIT);
        assertEquals("", release(2, ""));
    }

    private Process startUntilStepB(String arguments) throws IOException {
        stepB("sleep 300 & touch .git/begun; wait");
        Process runner = start("exec .ci/run release " + arguments);
        shell(0, "timeout 60 sh -c 'until test -e .git/begun; do sleep 0.1; done'");
        return runner;
    }

    /// The lock is free as soon as all processes of the step have ended.
    private void assertResumedWith(String steps) throws IOException {
        shell(0, "flock --wait 60 .git/release/lock true");
        stepB("true");
        assertEquals(steps, release(0, ""));
    }

    private void stepB(String bash) throws IOException {
        Files.writeString(clone.resolve(".git/b"), bash);
    }

    /// Returns the names of the steps that it has begun.
    private String release(int exitCode, String arguments) throws IOException {
        return shell(exitCode, ".ci/run release " + arguments)
                .lines()
                .filter(line -> line.startsWith("=== "))
                .map(line -> line.substring(4, line.indexOf(':')))
                .reduce("", String::concat);
    }

    private void assertShown(int exitCode, String row) throws IOException {
        String shown = shell(exitCode, ".ci/run release --show");
        assertTrue(Pattern.compile("(?m)^" + row).matcher(shown).find(), shown);
    }

    private String shell(int exitCode, String line) throws IOException {
        ProgramRun run = ProgramRun.of(start(line));
        assertEquals(exitCode, run.exitCode(), run.output());
        return run.output();
    }

    /// Without the user's settings for git.
    private Process start(String line) throws IOException {
        var shell = new ProcessBuilder("bash", "-c", line).directory(clone.toFile());
        shell.environment().keySet().removeIf(name -> !name.equals("PATH"));
        shell.environment().put("PROJECT", System.getProperty("systole.home"));
        return shell.redirectErrorStream(true).start();
    }
}
