package io.systole.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildSummaryTest {
    private static final Instant STARTED = Instant.parse("2025-01-01T12:00:00Z");
    private static final Instant DURING = STARTED.plusSeconds(1);
    private static final Instant BEFORE = STARTED.minusSeconds(1);

    @TempDir Path project = Path.of("");

    @Test
    void testsThatLackTheSameThingShareAnEntry() throws IOException {
        for (String name : List.of("A", "B", "C", "D")) report(name, disabled("no root"), DURING);
        report("E", aborted("Assumption failed: there is no /a/../shared/cts/xml"), DURING);
        report("F", aborted("there is no ../shared/reports"), DURING);
        report("G", disabled("System property [systole.slow] does not exist"), DURING);
        report("Passed", "", DURING);
        write("app/packages/target/skipped.txt", "the RPM: no rpmbuild\n", DURING);
        assertEquals(
                List.of(
                        "This build skipped:",
                        "  * the RPM: no rpmbuild",
                        "  * no root",
                        "      4 tests in A, B, C and 1 more",
                        "  * " + TestResult.NOT_REQUESTED,
                        "      1 test in G",
                        "  * " + TestResult.NO_DATA,
                        "      2 tests in E, F"),
                BuildSummary.lines(BuildResults.read(project, "target", STARTED)));
    }

    @Test
    void whatAnEarlierBuildSkippedDoesNotCount() throws IOException {
        report("A", disabled("no root"), BEFORE);
        write("app/packages/target/skipped.txt", "the RPM: no rpmbuild\n", BEFORE);
        assertEquals(
                List.of("This build skipped nothing."),
                BuildSummary.lines(BuildResults.read(project, "target", STARTED)));
    }

    @Test
    void theCheckNamesExactlyTheLinesThatItsListLacks() throws IOException {
        report("A", disabled("no root"), DURING);
        report("B", disabled("no root"), DURING);
        report("C", aborted("Assumption failed: no browser"), DURING);
        report("D", "<skipped/>", DURING);
        write("app/packages/target/skipped.txt", "the RPM: no rpmbuild\n", DURING);
        String list = "# B: no root\nA: no root\nC: no root\n";
        String lacking = "B: no root\nC: no browser\nD: no reason is given\nthe RPM: no rpmbuild\n";

        assertEquals(new ProgramRun(1, lacking), check(list));
        assertEquals(new ProgramRun(0, ""), check(list + lacking));
    }

    @Test
    void aRequiredClassWithoutAResultOfThisBuildFailsTheCheck() throws IOException {
        report("A", "", DURING);
        report("B", "", BEFORE);
        assertEquals(new ProgramRun(0, ""), check("", "A"));
        assertEquals(new ProgramRun(1, "B: none of its tests was reported\n"), check("", "A", "B"));
    }

    /// From its source, as `.ci/run` starts it.
    private ProgramRun check(String list, String... required) throws IOException {
        write("list", list, BEFORE);
        var command =
                new ArrayList<>(
                        List.of(
                                System.getProperty("java.home") + "/bin/java",
                                System.getProperty("systole.home")
                                        + "/proof/summary/src/main/java/io/systole/summary/SkipCheck.java",
                                ".",
                                "target",
                                STARTED.toString(),
                                "list"));
        command.addAll(List.of(required));
        return ProgramRun.of(
                new ProcessBuilder(command)
                        .directory(project.toFile())
                        .redirectError(Redirect.INHERIT)
                        .start());
    }

    private static String disabled(String reason) {
        return "<skipped message='" + reason + "'/>";
    }

    private static String aborted(String reason) {
        return "<skipped>org.opentest4j.TestAbortedException: " + reason + "\n\tat x</skipped>";
    }

    /// The class `D` is an integration test.
    private void report(String testClass, String result, Instant time) throws IOException {
        write(
                "core/cib/target/%s-reports/TEST-%s.xml"
                        .formatted(testClass.equals("D") ? "failsafe" : "surefire", testClass),
                "<testsuite><testcase classname='io.%s'>%s</testcase></testsuite>"
                        .formatted(testClass, result),
                time);
    }

    private void write(String name, String text, Instant time) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, text), FileTime.from(time));
    }
}
