package io.systole.scheduler;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.vm;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Plans for a live cluster, whose transitions Pacemaker's own controller runs. `web` runs on xen1, which is drained.
class LiveSchedulerTest {
    private static final long NOW = SmallCluster.NOW.getEpochSecond();
    private static final long LONG_AGO = NOW - 5000;

    /// Histories of `web` by host, as Pacemaker writes them.
    private static final class Cluster {
        private final Map<String, Map<String, PastOperation>> histories = new TreeMap<>();
        private String standby = "on";
        private String probes = "true";
        private String[] meta = {"allow-migrate", "true"};
        private int calls;

        Cluster(String... hosts) {
            reports(hosts[0], "start", 0, LONG_AGO, 1);
            for (int i = 1; i < hosts.length; i++) reports(hosts[i], "monitor", 7, LONG_AGO, 1);
        }

        /// An operation replaces the last one of its kind. Starts, stops and probes are of one kind.
        Cluster reports(
                String host, String task, int exitCode, long time, int step, String... migration) {
            String key = step + ":7:0:00000000-0000-0000-0000-000000000000";
            boolean isArrivalCheck = AnnotatedStepNumber.noteIn(step) instanceof Note.ArrivalCheck;
            var operation =
                    op(task).call(++calls)
                            .rc(exitCode)
                            .at(time)
                            .with("transition-key", key)
                            .with("transition-magic", "0:%d;%s".formatted(exitCode, key))
                            .with("crm_feature_set", "3.16.1")
                            .with(
                                    "op-digest",
                                    isArrivalCheck
                                            ? "0123456789abcdef0123456789abcdef"
                                            : PastOperation.NO_PARAMETERS);
            if (migration.length > 0) operation.migrating(migration[0], migration[1]);
            var history = histories.computeIfAbsent(host, _ -> new LinkedHashMap<>());
            String kind = task.startsWith("migrate") ? task : "last";
            history.remove(kind);
            history.put(kind, operation);
            return this;
        }

        TransitionGraph decide() {
            var cluster =
                    new SmallCluster(histories.keySet().toArray(String[]::new))
                            .attribute("xen1", "standby", standby)
                            .option("enable-startup-probes", probes)
                            .resource(vm("web", meta));
            histories.forEach((host, history) ->
                    cluster.history(host, "web", history.values().toArray(PastOperation[]::new)));
            return LiveScheduler.decide(
                            cluster.cib(), SmallCluster.NOW, Policy.CONTINUITY, 42, "3.16.1")
                    .graph();
        }
    }

    private static List<String> steps(TransitionGraph graph) {
        var steps = new ArrayList<String>();
        for (Step step : graph.steps())
            if (step.kind() == Step.Kind.RESOURCE)
                steps.add(step.operation() + " on " + step.target().orElseThrow().name());
        return steps;
    }

    private static Step only(TransitionGraph graph, Task operation) {
        var found = graph.steps().stream().filter(it -> it.operation().equals(operation)).toList();
        assertEquals(1, found.size(), steps(graph).toString());
        return found.getFirst();
    }

    @Test
    void theSchedulerIsAskedAgainSoonAfterAPlanWithSteps() {
        var graph = new Cluster("xen1", "xen2").decide();
        assertEquals(Optional.of(Long.toString(NOW + 2)), graph.header("recheck-by"));
        assertEquals(Optional.of("42"), graph.header("transition_id"));
    }

    @Test
    void theSchedulerIsNotAskedAgainIfThereIsNothingToDo() {
        var cluster = new Cluster("xen1", "xen2");
        cluster.standby = "off";
        assertEquals(List.of(), cluster.decide().steps());
        assertEquals(Optional.empty(), cluster.decide().header("recheck-by"));
    }

    @Test
    void stepNumbersCountFailedMigrationsInARow() {
        Step first = only(new Cluster("xen1", "xen2").decide(), Task.MIGRATE_TO);
        assertEquals(new Note.MigrationFailures(1), AnnotatedStepNumber.noteIn(first.id()));
        assertEquals(Optional.of("60000"), first.meta("timeout"));

        var again =
                new Cluster("xen1", "xen2")
                        .reports("xen1", "migrate_to", 1, NOW - 100, first.id(), "xen1", "xen2")
                        .reports("xen1", "monitor", 0, NOW - 99, 1)
                        .reports("xen2", "monitor", 7, NOW - 99, 1)
                        .decide();
        Step second = only(again, Task.MIGRATE_TO);
        assertEquals(new Note.MigrationFailures(2), AnnotatedStepNumber.noteIn(second.id()));
        assertEquals(Optional.of("120000"), second.meta("timeout"), "it gets more time");
    }

    @Test
    void afterEachFailureATargetIsAvoidedTwiceAsLong() {
        var noted = new AnnotatedStepNumber(5, new Note.MigrationFailures(3)).encoded();
        for (int seconds : new int[] {39, 41}) {
            var graph =
                    new Cluster("xen1", "xen2")
                            .reports("xen1", "migrate_to", 1, NOW - seconds, noted, "xen1", "xen2")
                            .reports("xen1", "monitor", 0, NOW - seconds + 1, 1)
                            .reports("xen2", "monitor", 7, NOW - seconds + 1, 1)
                            .decide();
            assertEquals(
                    seconds > 40,
                    steps(graph).contains("migrate_to on xen1"),
                    seconds + " s after the third failure");
        }
    }

    /// The history of the source keeps the last `migrate_to` only.
    @Test
    void aFailureIsRememberedWhenAnotherTargetHasBeenTried() {
        var failed = new AnnotatedStepNumber(5, new Note.MigrationFailures(1)).encoded();
        var graph =
                new Cluster("xen1", "xen2", "xen3")
                        .reports("xen2", "monitor", 7, NOW - 4, failed)
                        .reports("xen1", "migrate_to", 1, NOW - 3, failed, "xen1", "xen3")
                        .reports("xen1", "monitor", 0, NOW - 2, 1)
                        .reports("xen3", "monitor", 7, NOW - 2, failed)
                        .decide();
        assertEquals(List.of(), steps(graph), "both are avoided");
    }

    @Test
    void historiesOfSettledMigrationsAreDeletedOnAllHostsTogether() {
        var cluster =
                new Cluster("xen1", "xen2", "xen3")
                        .reports("xen1", "migrate_to", 0, NOW - 1000, 5, "xen1", "xen2")
                        .reports("xen2", "migrate_from", 0, NOW - 999, 6, "xen1", "xen2")
                        .reports("xen1", "monitor", 7, NOW - 900, 7);
        assertEquals(List.of("delete on xen1", "delete on xen2"), steps(cluster.decide()));
    }

    @Test
    void noHistoryIsDeletedWhereNoProbeWouldFollow() {
        var cluster =
                new Cluster("xen1", "xen2", "xen3")
                        .reports("xen1", "migrate_to", 0, NOW - 1000, 5, "xen1", "xen2")
                        .reports("xen2", "migrate_from", 1, NOW - 999, 6, "xen1", "xen2")
                        .reports("xen2", "monitor", 0, NOW - 900, 7)
                        .reports("xen1", "stop", 0, NOW - 890, 8);
        assertEquals(List.of("delete on xen1", "delete on xen2"), steps(cluster.decide()));
        cluster.probes = "false";
        assertEquals(List.of(), steps(cluster.decide()));
    }

    /// The target's controller has failed since, and its histories are lost. Pacemaker's own scheduler would restart
    /// the VM.
    @Test
    void aMigrateToWithoutAMigrateFromIsDeletedToo() {
        var cluster =
                new Cluster("xen1", "xen2")
                        .reports("xen1", "migrate_to", 0, LONG_AGO + 10, 1, "xen1", "xen2")
                        .reports("xen1", "stop", 0, LONG_AGO + 20, 1)
                        .reports("xen2", "monitor", 0, LONG_AGO + 30, 1);
        assertEquals(List.of("delete on xen1"), steps(cluster.decide()));
    }

    @Test
    void historiesOfSuccessfulMigrationsAreKept() {
        var cluster =
                new Cluster("xen1", "xen2")
                        .reports("xen1", "migrate_to", 0, NOW - 1000, 5, "xen1", "xen2")
                        .reports("xen2", "migrate_from", 0, NOW - 999, 6, "xen1", "xen2")
                        .reports("xen1", "stop", 0, NOW - 998, 7);
        assertEquals(List.of(), steps(cluster.decide()));
    }

    /// The source has lost its histories while the VM was leaving it. A second start would run it twice.
    @Test
    void aResourceThatMayHaveArrivedIsProbedBeforeItIsStarted() {
        var cluster =
                new Cluster("xen1", "xen2", "xen3")
                        .reports("xen2", "stop", 0, LONG_AGO, 1)
                        .reports("xen1", "monitor", 7, NOW - 5, 1);
        cluster.standby = "off";
        var steps = steps(cluster.decide());
        assertTrue(steps.contains("monitor on xen2"), steps.toString());
        assertTrue(steps.contains("monitor on xen3"), steps.toString());

        cluster.reports("xen2", "monitor", 7, NOW - 4, 2).reports("xen3", "monitor", 7, NOW - 4, 2);
        assertTrue(steps(cluster.decide()).getFirst().startsWith("start"), "once is enough");
    }

    @Test
    void aMigrationCheckIsNotTakenForAProbe() {
        var cluster = new Cluster("xen1", "xen2");
        cluster.meta = new String[] {"allow-migrate", "true", "migration-check", "10"};
        Step check = only(cluster.decide(), Task.MONITOR);
        assertEquals(new Note.ArrivalCheck(10), AnnotatedStepNumber.noteIn(check.id()));
        cluster.reports("xen1", "migrate_to", 0, NOW - 100, 5, "xen1", "xen2")
                .reports("xen2", "migrate_from", 0, NOW - 99, 6, "xen1", "xen2")
                .reports("xen1", "stop", 0, NOW - 98, 7);
        assertNotEquals(List.of(), steps(cluster.decide()), "it is still owed");
        cluster.reports("xen2", "monitor", 1, NOW - 97, check.id());
        assertEquals(List.of(), steps(cluster.decide()), "a failure is told, and stops nothing");
    }
}
