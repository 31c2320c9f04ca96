package io.systole.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.control.ClusterReply;
import io.systole.control.Fencer;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// No two commands contradict each other on any stored CIB.
class OneVerdictIT {
    private static final Path HOME = Path.of(System.getProperty("systole.home", "../.."));

    /// A saved CIB has no fencing history, and none of its hosts can be fenced.
    private static final class SavedFencer implements Fencer {
        @Override
        public ClusterReply fence(NodeName host, FenceAction action) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ClusterReply confirmOff(NodeName host) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Reported<List<PastFencing>> fencings() {
            return new Reported.Known<>(List.of());
        }
    }

    @Test
    void onTheCibsOfTheTests() throws IOException {
        assertNoContradiction(
                "examples",
                "app/cli/src/test/resources",
                "core/cib/src/test/resources",
                "proof/scenarios/src/test/resources");
    }

    /// `-Dsystole.verdict.directory=../shared/cts/xml` takes other CIBs.
    @Test
    void onTheReportedCibs() throws IOException {
        String directory = System.getProperty("systole.verdict.directory", "../shared/reports");
        assumeTrue(Files.isDirectory(HOME.resolve(directory)), "there is no " + directory);
        assertNoContradiction(directory);
    }

    @Test
    void theJudgeNoticesAStatusThatOverlooksADanger() throws IOException {
        Path reported = HOME.resolve("app/cli/src/test/resources/reported");
        VerdictJudge healthy = judge(reported.resolve("healthy-database.xml")).orElseThrow();
        VerdictJudge racing = judge(reported.resolve("gfs2-equal-delays.xml")).orElseThrow();
        var mixed =
                new VerdictJudge(
                        healthy.status(),
                        healthy.ofDoctor(),
                        racing.findings(),
                        racing.audit(),
                        List.of(),
                        true);
        String found = mixed.contradictions().toString();
        assertTrue(
                found.contains("doctor says n1 and n2 may fence")
                        && found.contains("audit says n1 and n2 may fence"),
                found);
    }

    private static void assertNoContradiction(String... directories) throws IOException {
        var found = new ArrayList<String>();
        var levels = new EnumMap<Protection.Level, Integer>(Protection.Level.class);
        for (String directory : directories)
            try (var files = Files.walk(HOME.resolve(directory))) {
                for (Path file :
                        files.filter(it -> it.toString().endsWith(".xml")).sorted().toList())
                    judge(file)
                            .ifPresent(judge -> {
                                levels.merge(judge.status().protection().level(), 1, Integer::sum);
                                judge.contradictions()
                                        .forEach(it -> found.add(file.getFileName() + ": " + it));
                            });
            }
        System.out.println("Verdicts: " + levels);
        assertEquals("", String.join("\n", found));
        assertTrue(
                levels.containsKey(Protection.Level.PROTECTED)
                        && levels.containsKey(Protection.Level.AT_RISK),
                levels::toString);
    }

    private static Optional<VerdictJudge> judge(Path file) throws IOException {
        return Documents.read(Files.readString(file))
                .map(cib -> {
                    Instant now = AnswerJudge.afterHistory(cib);
                    Policy policy = Scheduler.policyOf(cib, now).orElse(Policy.PACEMAKER);
                    return VerdictJudge.of(Snapshot.ofSaved(cib, now, policy), new SavedFencer());
                });
    }
}
