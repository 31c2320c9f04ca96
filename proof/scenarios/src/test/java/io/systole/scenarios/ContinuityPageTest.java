package io.systole.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.text.format.Display;
import io.systole.control.text.format.ImpactText;
import io.systole.model.Policy;
import io.systole.model.Tool;
import io.systole.simulator.Simulation;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.SimulationRequest;
import io.systole.simulator.remedy.AdvisedImpact;
import io.systole.simulator.remedy.Advisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Compares the texts in `examples/continuity`, which show what either policy does with small clusters, with the scheduler's answers.
///
/// Each document of `examples/continuity` begins with the scenario statements it is generated from. `-Drewrite=true` writes
/// the documents and the answers again; review the changes before you keep them.
class ContinuityPageTest {
    private static final Instant NOW = Instant.parse("2026-07-01T12:00:00Z");

    private static Path page() {
        return ProjectDirectory.path().resolve("examples/continuity/README.md");
    }

    private static Path directory() {
        return ProjectDirectory.path().resolve("examples/continuity");
    }

    private static void checkAnswers(Path document) throws IOException {
        Path file = Path.of(document.toString().replaceFirst("xml$", "txt"));
        String written = Files.readString(file);
        var fresh = new StringBuilder(written.substring(0, written.indexOf("\n---- ")));
        for (Policy policy : List.of(Policy.PACEMAKER, Policy.CONTINUITY))
            fresh.append("\n---- %s\n%s".formatted(policy, answer(document, policy)));
        if (ProjectDirectory.rewrites()) Files.writeString(file, fresh);
        else assertEquals(written, fresh.toString());
    }

    @TestFactory
    Stream<DynamicTest> everyDocumentMatchesItsStatementsAndGetsItsAnswers() throws IOException {
        try (var files = Files.list(directory())) {
            return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList().stream()
                    .map(file ->
                            dynamicTest(
                                    file.getFileName().toString(),
                                    () -> {
                                        checkDocument(file);
                                        checkAnswers(file);
                                    }));
        }
    }

    @Test
    void everyDocumentIsOnThePage() throws IOException {
        String page = Files.readString(page());
        try (var files = Files.list(directory())) {
            var missing =
                    files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".xml"))
                            .filter(name -> !page.contains("(" + name.replace(".xml", ".txt)")))
                            .sorted()
                            .toList();
            assertEquals(List.of(), missing);
        }
    }

    private static void checkDocument(Path file) throws IOException {
        String written = Files.readString(file);
        int end = written.indexOf("-->");
        var cluster = ScenarioCluster.of(written.substring(4, end).strip().lines().toList());
        String fresh =
                "<!--\n" + written.substring(4, end).strip() + "\n-->\n" + cluster.document();
        if (ProjectDirectory.rewrites()) Files.writeString(file, fresh);
        else assertEquals(fresh, written);
    }

    private static String answer(Path document, Policy policy) {
        var report = simulate(document, policy);
        var schedule = report.schedule().orElseThrow();
        var text = new StringBuilder();
        if (policy == Policy.CONTINUITY) {
            var display =
                    new Display(Display.DEFAULT_WIDTH, Tool.PCS, true, false, Optional.empty());
            var forecast =
                    Snapshot.ofSaved(report.input(), schedule.input().now(), policy)
                            .forecast(schedule, report::before);
            text.append(ImpactText.render(forecast.impact(), display));
            text.append(
                    ImpactText.fixes(
                            AdvisedImpact.of(forecast.impact(), Advisor.of(forecast)), display));
        }
        var changes = schedule.explanation().summary().lines();
        for (String change : changes) text.append("* ").append(change).append('\n');
        // Probes are not listed as changes, but they happen.
        if (changes.isEmpty())
            resourceActions(report).forEach(line -> text.append("* ").append(line).append('\n'));
        return text.isEmpty() ? "nothing\n" : text.toString();
    }

    private static List<String> resourceActions(SimulationReport report) {
        return report.execution().orElseThrow().lines().stream()
                .map(line -> line.text())
                .filter(line -> line.startsWith("Resource action"))
                .toList();
    }

    private static SimulationReport simulate(Path file, Policy policy) {
        return switch (CibReader.read(text(file), file.getFileName().toString())) {
            case ReadResult.Refused(var problems) -> throw new AssertionError(problems.toString());
            case ReadResult.Read(var cib) ->
                    Simulation.run(
                            new SimulationRequest(
                                    cib,
                                    SimulationRequest.Depth.EXECUTION,
                                    new SimulationRequest.EffectiveTime.OfDocument(),
                                    List.of(),
                                    List.of(),
                                    policy,
                                    NOW));
        };
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new AssertionError(file + " is on the page and can't be read", failure);
        }
    }
}
