package io.systole.cli.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import io.systole.cli.command.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The command on a small directory laid out like Pacemaker's repository. The expected files are Systole's own
/// results: these tests are about finding and reporting cases, not about the scheduler.
class ConformanceTest {
    private static final String HEADER =
            "name\tgroup\tgroup_description\ttest_description\textra_args\n";
    private static final String CIB =
            """
            <cib validate-with="pacemaker-3.10" crm_feature_set="3.20.5" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
              <configuration>
                <crm_config>
                  <cluster_property_set id="options">
                    <nvpair id="fencing" name="stonith-enabled" value="false"/>
                  </cluster_property_set>
                </crm_config>
                <nodes><node id="1" uname="kvm1"/></nodes>
                <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>
                <constraints>%s</constraints>
              </configuration>
              <status><node_state id="1" uname="kvm1" in_ccm="true" crmd="online" join="member" expected="member"/></status>
            </cib>
            """;
    private static final String BANNED_BEFORE_2002 =
            """
            <rsc_location id="ban" rsc="web">
              <rule id="early" score="-INFINITY"><date_expression id="until" operation="lt" end="2002-01-01"/></rule>
            </rsc_location>
            """;
    private static final String TIME = "dated=2001-03-04 05:06:07";

    private record Answer(int exitCode, String out, String err) {
        List<String> differences() {
            return out.lines().filter(line -> line.startsWith("differs: ")).toList();
        }
    }

    private Path top;
    private Path cases;

    @BeforeEach
    void recordTwoCases(@TempDir Path directory) throws IOException {
        top = directory;
        cases = top.resolve("cts/scheduler");
        write("xml/plain.xml", CIB.formatted(""));
        write("xml/dated.xml", CIB.formatted(BANNED_BEFORE_2002));
        write("cases.tsv", HEADER + "plain\t1\t\t\t\ndated\t1\t\t\t-t '2001-03-04 05:06:07'\n");
        run(cases, "--out", cases.toString());
        Files.delete(cases.resolve("cases.tsv"));
    }

    @Test
    void eachXmlFileIsACaseAndOtherFilesAreIgnored() throws IOException {
        for (String other :
                List.of(
                        "Makefile.am",
                        "xml/Makefile.am",
                        "xml/plain.xml~",
                        "xml/._plain.xml",
                        "xml/old.xml/a.xml",
                        "exp/gone.exp")) write(other, "not a case");
        var answer = run(cases, "-t", TIME);
        assertEquals(0, answer.exitCode(), answer.toString());
        assertTrue(answer.out().endsWith("2 passed, 0 failed\n"), answer.out());
    }

    @Test
    void aCaseWithoutItsTimeIsListedWithTheOptionToAdd() {
        var answer = run(cases);
        assertEquals(1, answer.exitCode());
        assertEquals(List.of("differs: dated (summary, graph, dot, scores)"), answer.differences());
        assertTrue(answer.out().contains("add -t '" + TIME + "'\n"), answer.out());
        assertTrue(answer.out().endsWith("1 passed, 1 failed\n"), answer.out());
    }

    @Test
    void aTimeThatIsGivenAlreadyIsNotSuggested() throws IOException {
        write("scores/dated.scores", "stale");
        String out = run(cases, "-t", TIME).out();
        assertTrue(out.endsWith("differs: dated (scores)\n1 passed, 1 failed\n"), out);
    }

    @Test
    void onlyOneCaseRunsEvenIfAnotherIsGivenATime() {
        assertTrue(
                run(cases, "--only", "plain", "-t", TIME).out().endsWith("1 passed, 0 failed\n"));
    }

    @Test
    void casesTsvChoosesTheCasesAndTheCommandLineOverridesItsTimes() throws IOException {
        write("cases.tsv", HEADER + "dated\t1\t\t\t-t 2003-01-01\n");
        var unlisted = run(cases);
        assertEquals(List.of(), unlisted.differences());
        assertTrue(unlisted.out().endsWith("0 passed, 1 failed\n"), unlisted.out());
        assertEquals(1, run(cases, "--list").differences().size());
        assertEquals(0, run(cases, "-t", TIME).exitCode());
    }

    @Test
    void aMissingExpectedFileFailsItsCaseAndIsNamed() throws IOException {
        Path missing = cases.resolve("dot/plain.dot");
        Files.delete(missing);
        var answer = run(cases, "-t", TIME);
        assertEquals(1, answer.exitCode());
        assertTrue(
                answer.out().contains("differs: plain (dot)\n  " + missing + ": no such file\n"),
                answer.out());
    }

    @Test
    void badCasesAreExplainedAndTheOthersStillRun() throws IOException {
        write("xml/broken.xml", "<cib");
        write("cases.tsv", HEADER + "broken\ngone\ndated\t1\t\t\t--quorum no\nplain\n");
        String out = run(cases, "--list").out();
        assertTrue(out.contains("  broken.xml"), out);
        assertTrue(out.contains("gone.xml: no such file"), out);
        assertTrue(out.contains("can't use the arguments '--quorum no'"), out);
        assertFalse(out.contains("Exception"), out);
        assertTrue(out.endsWith("1 passed, 3 failed\n"), out);
    }

    @Test
    void savingOverTheExpectedFilesDoesNotHideADifference() throws IOException {
        write("scores/plain.scores", "stale");
        assertEquals(
                List.of("differs: plain (scores)"),
                run(cases, "-t", TIME, "--out", cases.toString()).differences());
    }

    @Test
    void aDirectoryNearTheCasesPointsToThem() throws IOException {
        Files.writeString(Files.createDirectory(top.resolve("xml")).resolve("schema.xml"), "<a/>");
        for (Path near : List.of(top, top.resolve("cts"), cases.resolve("xml")))
            assertRefused(66, "Use this directory instead: " + cases + "\n", run(near));
    }

    @Test
    void aDirectoryWithoutCasesIsRefused() throws IOException {
        assertRefused(66, "no such directory", run(top.resolve("gone")));
        assertRefused(66, "not a directory", run(cases.resolve("xml/plain.xml")));
        Files.delete(cases.resolve("xml/plain.xml"));
        Files.delete(cases.resolve("xml/dated.xml"));
        assertRefused(66, "has no file NAME.xml", run(cases));
    }

    @Test
    void anUnusableCasesTsvIsRefused() throws IOException {
        Files.write(cases.resolve("cases.tsv"), new byte[] {-1, -2});
        assertRefused(66, "cases.tsv: not UTF-8 text", run(cases));
        write("cases.tsv", HEADER + "a\0b\n");
        assertRefused(66, "not a valid file name", run(cases));
    }

    @Test
    void aBadTimeIsWrongUsage() {
        assertRefused(64, "expected NAME=DATETIME", run(cases, "-t", "2001-03-04"));
        assertRefused(64, "'soon' is not an ISO 8601 date", run(cases, "-t", "dated=soon"));
        assertRefused(64, "there is no case 'datde'", run(cases, "-t", "datde=2001-03-04"));
    }

    @Test
    void anUnwritableOutputDirectoryIsReported() throws IOException {
        write("file", "");
        assertRefused(
                74,
                "Give --out a writable directory.",
                run(cases, "--out", cases.resolve("file").toString()));
    }

    private static void assertRefused(int exitCode, String message, Answer answer) {
        assertEquals(exitCode, answer.exitCode(), answer.toString());
        assertTrue(Output.shows(answer.err(), message), answer.err());
    }

    private void write(String name, String text) throws IOException {
        Path file = cases.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static Answer run(Path directory, String... options) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exitCode =
                CommandLines.configure(new CommandLine(new Conformance().command()))
                        .setOut(new PrintWriter(out, true))
                        .setErr(new PrintWriter(err, true))
                        .execute(
                                Stream.concat(Stream.of(directory.toString()), Stream.of(options))
                                        .toArray(String[]::new));
        return new Answer(exitCode, out.toString(), err.toString());
    }
}
