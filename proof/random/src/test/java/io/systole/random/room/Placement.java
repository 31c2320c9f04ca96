package io.systole.random.room;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.document.Element;
import io.systole.clusters.SmallCluster;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.random.Transitions;
import io.systole.random.continuity.Invariants;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Where the VMs of a [FullCluster] end up.
///
/// @param hosts     by VM; [#DOWN] for one that does not run
/// @param restarted the VMs that were healthy, and have been stopped and started again
record Placement(
        FullCluster cluster, List<Integer> hosts, Set<Integer> restarted, int migrationsForRoom) {
    static final int DOWN = -1;

    /// The kinds of loss, the worst first.
    enum Harm {
        STOPPED,
        RESTARTED,
        STAYS_DOWN,
        UNDRAINED
    }

    record LossClass(int priority, Harm harm) {}

    /// The greatest first. A drain that does not end counts least.
    static final List<LossClass> CLASSES =
            Stream.concat(
                            Stream.of(10, 5, 0)
                                    .flatMap(priority ->
                                            Stream.of(Harm.STOPPED, Harm.RESTARTED, Harm.STAYS_DOWN)
                                                    .map(it -> new LossClass(priority, it))),
                            Stream.of(new LossClass(0, Harm.UNDRAINED)))
                    .toList();

    /// Lets the scheduler work until the cluster is at rest.
    ///
    /// @throws AssertionError if it never is, or if a plan breaks a promise
    static Placement byScheduler(FullCluster cluster) {
        List<String> names = cluster.vms().stream().map(FullCluster.Vm::name).toList();
        var plans =
                Transitions.from(
                        Scheduler.schedule(cluster.cib(), SmallCluster.NOW, Policy.CONTINUITY));
        var stopped = new TreeSet<Integer>();
        int migrations = 0;
        for (Schedule plan : plans) {
            if (!plan.graph().hasWork()) break;
            assertEquals(
                    List.of(),
                    Invariants.check(plan.input().cib(), SmallCluster.NOW, plan).breaches());
            for (var it : plan.impact().live())
                if (!it.from().isSame(FullCluster.host(0))) migrations++;
            for (var it : plan.impact().outages())
                if (names.contains(it.resource())) stopped.add(names.indexOf(it.resource()));
        }
        assertFalse(plans.getLast().graph().hasWork(), "the cluster does not come to rest");
        Element end = plans.getLast().input().cib().root();
        var active = ActiveOnHost.in(end);
        List<Integer> hosts =
                names.stream()
                        .map(vm ->
                                IntStream.range(
                                                cluster.isDrained() ? 0 : 1,
                                                cluster.capacities().size())
                                        .filter(it ->
                                                active.on(new NodeName(FullCluster.host(it)))
                                                        .contains(vm))
                                        .findFirst()
                                        .orElse(DOWN))
                        .toList();
        return new Placement(cluster, hosts, stopped, migrations);
    }

    int count(LossClass loss) {
        return (int) IntStream.range(0, hosts.size()).filter(it -> has(it, loss)).count();
    }

    private boolean has(int vm, LossClass loss) {
        if (loss.harm == Harm.UNDRAINED) return hosts.get(vm) == 0;
        boolean wasLost = !cluster.isDrained() && cluster.vms().get(vm).home() == 0;
        boolean isDown = hosts.get(vm) == DOWN;
        return cluster.vms().get(vm).priority() == loss.priority
                && switch (loss.harm) {
                    case STOPPED -> isDown && !wasLost;
                    case RESTARTED -> !isDown && !wasLost && restarted.contains(vm);
                    case STAYS_DOWN, UNDRAINED -> isDown && wasLost;
                };
    }

    List<Integer> losses() {
        return CLASSES.stream().map(this::count).toList();
    }
}
