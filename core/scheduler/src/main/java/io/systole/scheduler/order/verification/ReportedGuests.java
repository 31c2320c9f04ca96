package io.systole.scheduler.order.verification;

import io.systole.cib.status.HostFact;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.cib.status.OperationHistories;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.TransferMode;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Verifies a transition graph against the guests that the hypervisors report as running. It reads the reports from the CIB
/// by itself, so it also finds the steps of a planner that has mistaken where a VM runs.
final class ReportedGuests {
    private ReportedGuests() {}

    static List<PlanViolation> violations(
            Situation situation, ResourceCopies copies, StepOrder order, TransitionGraph graph) {
        Map<String, List<Node>> guests = read(situation);
        if (guests.isEmpty()) return List.of();
        var violations = new ArrayList<PlanViolation>();
        for (Step step : graph.steps()) {
            Primitive vm = copies.resourceOf(step).filter(Primitive::isUnique).orElse(null);
            if (vm == null) continue;
            List<Node> hosts = guests.getOrDefault(vm.id(), List.of());
            for (Node host : hosts) {
                if (isOn(step, host)) {
                    if (step.operation().equals(Task.STOP)
                            && hosts.size() == 1
                            && isTakenForLeftover(situation, vm, host))
                        violations.add(new PlanViolation.GuestTakenForLeftover(step));
                } else if (step.operation().equals(Task.START)
                        && graph.steps().stream()
                                .filter(it ->
                                        isOn(it, host) && it.resource().equals(step.resource()))
                                .noneMatch(it -> order.precedes(Optional.of(it), step)))
                    // A stop or a probe on that host would have to succeed first.
                    violations.add(new PlanViolation.ActiveTwice(step, host.name()));
            }
        }
        return List.copyOf(violations);
    }

    /// Returns the hosts on which each VM runs by a current report.
    private static Map<String, List<Node>> read(Situation situation) {
        var guests = new HashMap<String, List<Node>>();
        OperationHistories histories = null;
        for (Node host : situation.nodes()) {
            if (!situation.of(host).isClean()) continue;
            for (HostFact fact :
                    host.attribute(HostFact.ATTRIBUTE).map(HostFact::parse).orElse(List.of())) {
                if (!(fact instanceof HostFact.Domain it) || it.state() != DomainState.RUNNING)
                    continue;
                if (histories == null)
                    histories = new OperationHistories(situation.inventory().cib().status());
                if (it.isCurrent(histories))
                    guests.computeIfAbsent(it.resource(), _ -> new ArrayList<>()).add(host);
            }
        }
        return guests;
    }

    /// Whether the planner does not count the VM as running on the host, and has no other reason to stop it. After post-copy
    /// a guest may run without all of its memory.
    private static boolean isTakenForLeftover(Situation situation, Primitive vm, Node host) {
        var activity = situation.of(vm);
        return !activity.active().contains(host)
                && activity.requestedRole() != Role.STOPPED
                && !vm.isRemoved()
                && TransferMode.of(situation.parameters(vm, Optional.of(host)))
                        != TransferMode.POST_COPY;
    }

    private static boolean isOn(Step step, Node host) {
        return step.target().filter(it -> host.name().isSame(it.name())).isPresent();
    }
}
