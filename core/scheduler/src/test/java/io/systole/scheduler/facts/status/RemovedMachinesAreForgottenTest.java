package io.systole.scheduler.facts.status;

import static io.systole.clusters.PastOperation.op;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.Stages;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import io.systole.transition.TransitionRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// A VM was migrating from xen1 to xen2 at some time, and was then removed from the configuration. Whatever the two
/// hosts have recorded, and whichever step of a plan is completed before the next plan is made: it is stopped, its
/// histories are deleted, and it is never probed, because each probe would write a new history.
class RemovedMachinesAreForgottenTest {
    private static final int MOST_PLANS = 6;

    private static final Map<String, List<PastOperation>> ON_XEN1 = new TreeMap<>();
    private static final Map<String, List<PastOperation>> ON_XEN2 = new TreeMap<>();

    static {
        var start = on("start", 1);
        var stop = on("stop", 9);
        var left = moving("migrate_to", 5);
        var failedToLeave = moving("migrate_to", 5).rc(1, 0);
        ON_XEN1.put("nothing", List.of());
        ON_XEN1.put("a start", List.of(start));
        ON_XEN1.put("a departure", List.of(start, left));
        ON_XEN1.put("a departure and a stop", List.of(left, stop));
        ON_XEN1.put("a failed departure", List.of(start, failedToLeave));
        ON_XEN1.put("a failed departure and a stop", List.of(failedToLeave, stop));

        var absent = on("monitor", 1).rc(7);
        var arrived = moving("migrate_from", 6);
        var failedToArrive = moving("migrate_from", 6).rc(1, 0);
        ON_XEN2.put("nothing", List.of());
        ON_XEN2.put("its absence", List.of(absent));
        ON_XEN2.put("an arrival", List.of(absent, arrived));
        ON_XEN2.put("an arrival and a stop", List.of(arrived, stop));
        ON_XEN2.put("a failed arrival", List.of(absent, failedToArrive));
        ON_XEN2.put("a failed arrival and a stop", List.of(failedToArrive, stop));
    }

    /// @param time number of the call, also used as its time
    private static PastOperation on(String task, int time) {
        return op(task).call(time).at(1_000 + time);
    }

    private static PastOperation moving(String task, int time) {
        return on(task, time).migrating("xen1", "xen2");
    }

    @TestFactory
    Stream<DynamicTest> aRemovedResourceIsStoppedAndForgottenWithoutAProbe() {
        return ON_XEN1.entrySet().stream()
                .flatMap(source ->
                        ON_XEN2.entrySet().stream()
                                .map(target ->
                                        dynamicTest(
                                                "xen1 remembers "
                                                        + source.getKey()
                                                        + ", xen2 "
                                                        + target.getKey(),
                                                () ->
                                                        settle(
                                                                source.getValue(),
                                                                target.getValue(),
                                                                List.of()))));
    }

    /// Executes one step of the plan, and then makes a new plan. Tries every step that could be the first.
    private static void settle(
            List<PastOperation> onXen1, List<PastOperation> onXen2, List<String> done) {
        for (Step step : firstSteps(plan(onXen1, onXen2))) {
            String host = step.target().orElseThrow().name();
            var now = new ArrayList<>(done);
            now.add(step.operation() + " on " + host);
            assertTrue(now.size() <= MOST_PLANS, () -> "no end: " + now);
            assertTrue(!step.operation().equals(Task.MONITOR), () -> "probed:  " + now);
            var after = new ArrayList<PastOperation>();
            if (!step.operation().equals(Task.DELETE)) {
                after.addAll(host.equals("xen1") ? onXen1 : onXen2);
                after.add(on(step.operation().toString(), 100 + now.size()));
            }
            settle(host.equals("xen1") ? after : onXen1, host.equals("xen1") ? onXen2 : after, now);
        }
    }

    private static TransitionGraph plan(List<PastOperation> onXen1, List<PastOperation> onXen2) {
        var cluster = new SmallCluster("xen1", "xen2");
        if (!onXen1.isEmpty()) cluster.history("xen1", "vm", onXen1.toArray(PastOperation[]::new));
        if (!onXen2.isEmpty()) cluster.history("xen2", "vm", onXen2.toArray(PastOperation[]::new));
        return Stages.schedule(cluster, Policy.CONTINUITY).graph();
    }

    private static List<Step> firstSteps(TransitionGraph graph) {
        var run = TransitionRun.of(graph);
        var first = new ArrayList<Step>();
        for (var ready = run.ready(); !ready.isEmpty(); ready = run.ready()) {
            for (Step step : ready) {
                if (step.kind() == Step.Kind.PSEUDO) run.confirm(step.id());
                else first.add(step);
            }
        }
        return first;
    }
}
