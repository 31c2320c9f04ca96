package io.systole.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.cli.conformance.CaseDirectory;
import io.systole.cli.conformance.CaseResult;
import io.systole.cli.conformance.ConformanceRun;
import io.systole.model.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares our answers with recorded decisions of Pacemaker's scheduler.
///
/// `passing/NAME.txt` lists the cases of `../shared/NAME` that we answer alike. Listed cases must keep passing;
/// `-Drewrite=true` adds those that pass now. Without the recordings the test is skipped.
class RecordedCasesIT {
    private static final Instant PRESENT = Instant.parse("2026-07-01T12:00:00Z");

    @ParameterizedTest
    @ValueSource(strings = {"cts", "continuity", "fuzz", "fuzz-findings"})
    void casesThatPassedOnceStillPass(String name) throws IOException {
        var directory = ProjectDirectory.path().resolveSibling("shared").resolve(name);
        boolean isRecorded = Files.exists(directory.resolve("cases.tsv"));
        if (!isRecorded)
            System.out.println(
                    "skipped: the recorded cases of '" + name + "': there is no " + directory);
        assumeTrue(isRecorded, "there is no " + directory);
        var cases = new CaseDirectory(directory);
        var passing = new TreeSet<String>();
        var conformance = new ConformanceRun(cases, Policy.PACEMAKER, PRESENT, Optional.empty());
        conformance.judge(cases.cases()).stream()
                .filter(CaseResult::passes)
                .map(result -> result.about().name())
                .forEach(passing::add);

        var listed =
                ProjectDirectory.path()
                        .resolve("proof/scenarios/src/test/resources/passing/" + name + ".txt");
        var expected = Files.exists(listed) ? Files.readAllLines(listed) : List.<String>of();
        var broken = expected.stream().filter(one -> !passing.contains(one)).toList();
        passing.removeAll(expected);
        if (!passing.isEmpty()) {
            if (ProjectDirectory.rewrites()) {
                Files.write(
                        listed,
                        Stream.concat(expected.stream(), passing.stream()).sorted().toList());
            } else {
                System.out.println(
                        name
                                + ": "
                                + passing.size()
                                + " more pass and may join the list: "
                                + passing);
            }
        }
        assertEquals(
                List.of(),
                broken,
                () -> "cases of " + directory + " that used to pass and fail now");
    }
}
