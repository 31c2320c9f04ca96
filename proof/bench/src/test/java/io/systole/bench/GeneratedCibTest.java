package io.systole.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.bench.ClusterShape.History;
import io.systole.model.Task;
import io.systole.simulator.SimulationReport;
import io.systole.simulator.SimulationRequest.Depth;
import io.systole.transition.Step;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GeneratedCibTest {
    @Test
    void theSameShapeGivesTheSameDocument() {
        var shape = new ClusterShape(4, 30, 7, History.PROBED);
        assertEquals(GeneratedCib.text(shape), GeneratedCib.text(shape));
        assertNotEquals(
                GeneratedCib.text(shape),
                GeneratedCib.text(new ClusterShape(4, 30, 8, History.PROBED)));
    }

    @Test
    void vmsMigrateOffTheDrainedHost() {
        var steps =
                play(new ClusterShape(4, 30, 1, History.PROBED))
                        .schedule()
                        .orElseThrow()
                        .graph()
                        .steps();
        assertEquals(Set.of("xen4"), nodesOf(steps, Task.MIGRATE_TO));
        assertFalse(nodesOf(steps, Task.MIGRATE_FROM).contains("xen4"));
    }

    @Test
    void aRunningClusterNeedsNoProbesOrStarts() {
        for (History history : Set.of(History.PROBED, History.SPARSE)) {
            var steps =
                    play(new ClusterShape(4, 30, 1, history))
                            .schedule()
                            .orElseThrow()
                            .graph()
                            .steps();
            assertTrue(
                    steps.stream()
                            .noneMatch(step ->
                                    isProbe(step)
                                            || (step.operation().equals(Task.START)
                                                    && step.kind() == Step.Kind.RESOURCE)));
        }
    }

    @Test
    void aFreshClusterIsProbedAndStarted() {
        var report = play(new ClusterShape(4, 30, 1, History.NONE));
        assertFalse(report.isInvalid());
        var steps = report.schedule().orElseThrow().graph().steps();
        assertTrue(steps.stream().anyMatch(GeneratedCibTest::isProbe));
        assertTrue(nodesOf(steps, Task.START).containsAll(Set.of("xen1", "xen2", "xen3")));
    }

    private static boolean isProbe(Step step) {
        return step.operation().equals(Task.MONITOR) && step.intervalMillis() == 0;
    }

    private static Set<String> nodesOf(List<Step> steps, Task operation) {
        return steps.stream()
                .filter(step ->
                        step.kind() == Step.Kind.RESOURCE && step.operation().equals(operation))
                .flatMap(step -> step.target().stream())
                .map(Step.Target::name)
                .collect(Collectors.toSet());
    }

    private static SimulationReport play(ClusterShape shape) {
        var run = new BenchmarkRun(GeneratedCib.text(shape).getBytes(StandardCharsets.UTF_8));
        return run.simulate(run.read(), Depth.EXECUTION);
    }
}
