package io.systole.random;

import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.simulator.Modification;
import io.systole.simulator.Simulation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Finds the hosts that can be emptied without a piece of advice, and not with it. It looks at the status after the transitions.
final class DrainJudge {
    private final Schedule original;
    private final Map<NodeName, Boolean> emptiable = new HashMap<>();

    DrainJudge(Schedule original) {
        this.original = original;
    }

    /// A resource that runs only thanks to the advice may stay.
    List<NodeName> blockedBy(Schedule advised) {
        Schedule before = Transitions.from(original).getLast();
        Schedule after = Transitions.from(advised).getLast();
        var running = active(before, it -> !it.failed() && !it.nodes().isEmpty());
        return hosts(before).stream()
                .filter(host -> remaining(after, host).stream().anyMatch(running::contains))
                .filter(host ->
                        emptiable.computeIfAbsent(host, _ -> remaining(before, host).isEmpty()))
                .toList();
    }

    private static List<NodeName> hosts(Schedule plan) {
        return plan.explanation().observation().status().nodes().stream()
                .filter(it -> it.isOnline() && it.kind() != NodeStatus.Kind.GUEST)
                .map(NodeStatus::name)
                .toList();
    }

    private static List<String> remaining(Schedule cluster, NodeName host) {
        List<Modification> standby =
                hosts(cluster).stream()
                        .<Modification>map(it ->
                                new Modification.Standby(
                                        it.value(),
                                        it.equals(host)
                                                ? Modification.Switch.ON
                                                : Modification.Switch.OFF))
                        .toList();
        var input = cluster.input();
        Schedule drain =
                input.with(Simulation.modified(input.cib(), standby, input.now())).schedule();
        Schedule last = Transitions.from(drain).getLast();
        // With some very old histories a simulated stop is not recorded, and is planned again and
        // again.
        var stopping = AdviceJudge.subjects(last, Task.STOP);
        return active(last, it -> it.nodes().contains(host)).stream()
                .filter(it -> !stopping.contains(it))
                .toList();
    }

    private static List<String> active(Schedule plan, Predicate<PrimitiveState> which) {
        return plan.explanation().observation().primitives().stream()
                .filter(which)
                .map(PrimitiveState::id)
                .toList();
    }
}
