package io.systole.scenarios;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.model.Policy;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Runs every file of `scenarios/`. `-Drewrite=true` writes the actual plans into the files; review the changes before you
/// keep them.
class ScenarioTest {
    private static final Instant NOW = Instant.parse("2026-07-01T12:00:00Z");

    @TestFactory
    Stream<DynamicTest> everyScenarioYieldsItsExpectedPlan() throws IOException {
        return files().stream()
                .map(file ->
                        dynamicTest(file.getFileName().toString(), file.toUri(), () -> play(file)));
    }

    static Path directory() {
        return ProjectDirectory.path().resolve("proof/scenarios/src/test/resources/scenarios");
    }

    private static List<Path> files() throws IOException {
        try (var found = Files.list(directory())) {
            return found.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
        }
    }

    /// Ends with the first that doesn't.
    static boolean allComeOutAsWritten() throws IOException {
        for (Path file : files()) {
            var scenario = Scenario.read(file);
            if (!scenario.expected().equals(planOf(scenario))) return false;
        }
        return true;
    }

    private static void play(Path file) throws IOException {
        var scenario = Scenario.read(file);
        String plan = planOf(scenario);
        if (ProjectDirectory.rewrites()) scenario.rewrite(plan);
        else assertEquals(scenario.expected(), plan, scenario::name);
    }

    private static String planOf(Scenario scenario) {
        return planOf(scenario, UnaryOperator.identity());
    }

    /// @param change makes the policy to use from that of the scenario
    static String planOf(Scenario scenario, UnaryOperator<Policy> change) {
        var cluster = ScenarioCluster.of(scenario.statements());
        Policy policy = change.apply(cluster.policy());
        return switch (CibReader.read(cluster.document(), scenario.name())) {
            case ReadResult.Refused(var problems) -> throw new AssertionError(problems.toString());
            case ReadResult.Read(var cib) when cluster.isLive -> {
                var decision = LiveScheduler.decide(cib, NOW, policy, 1, "3.20.5");
                var prevented =
                        decision.prevented().stream().map(it -> "\nprevented: " + it.words());
                yield PlanText.of(decision.schedule(), decision.graph(), cluster.shown)
                        + prevented.collect(joining());
            }
            case ReadResult.Read(var cib) -> {
                var schedule = Scheduler.schedule(cib, NOW, policy);
                var harm = schedule.violations().stream().map(it -> "\nharm: " + it.words());
                var warning = schedule.warning().map("\nwarning: "::concat).orElse("");
                yield PlanText.of(schedule, schedule.graph(), cluster.shown)
                        + harm.collect(joining())
                        + warning;
            }
        };
    }
}
