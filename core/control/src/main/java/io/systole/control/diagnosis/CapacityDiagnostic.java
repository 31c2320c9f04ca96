package io.systole.control.diagnosis;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.status.HostStatus;
import io.systole.control.status.MemoryShortage;
import io.systole.control.status.NextStep;
import io.systole.control.status.PlacedResource;
import io.systole.scheduler.hostfact.MemoryShortfall;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.remedy.Fix;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Checks for `systole doctor` whether the VMs of each host would fit into the memory of the other hosts.
final class CapacityDiagnostic {
    private CapacityDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        List<HostStatus> hosts = cluster.status().hosts();
        List<PlacedResource> vms = cluster.status().vms();
        if (cluster.snapshot().observe().memory().counts()) {
            examineMeasured(cluster, found);
            return;
        }
        // If the scheduler counts memory, the simulated host losses cover this.
        if (MemoryShortage.isPrevented(cluster.snapshot()) || vms.isEmpty()) return;
        var needs = neededAttributes(cluster);
        boolean hasCapacities =
                hosts.stream().allMatch(it -> capacities(cluster, it).containsAll(needs));
        // A placement strategy is advised only if a simulation shows that it interrupts nothing.
        Optional<Fix> fix =
                hasCapacities
                        ? cluster.advisor()
                                .confirm(it -> it.option("placement-strategy", "balanced"))
                                .filter(it -> it.consequences().interruptions().isEmpty())
                        : Optional.empty();
        NextStep next = NextStep.of(fix);
        String fixAdvice = "";
        if (!hasCapacities)
            fixAdvice =
                    " First give each host its capacity (the utilization %s), then set placement-strategy=balanced."
                            .formatted(String.join(", ", needs));
        else if (fix.isEmpty())
            fixAdvice =
                    " Don't set it yet: the VMs would not fit the configured capacities, now or in a drain.";
        List<MemoryShortage> shortages = MemoryShortage.of(cluster.snapshot(), hosts, vms);
        for (MemoryShortage shortage : shortages)
            found.accept(
                    new Finding(
                            Finding.Severity.DANGER,
                            "The VMs of %s need %d MB, and the other hosts have %d MB free."
                                    .formatted(shortage.host(), shortage.wanted(), shortage.free()),
                            "If %s is lost or drained, they don't fit elsewhere. Without placement-strategy the scheduler overfills hosts.%s"
                                    .formatted(shortage.host(), fixAdvice),
                            next));
        if (!shortages.isEmpty()) return;
        if (hosts.stream().anyMatch(it -> it.memory().isPresent()))
            found.accept(
                    new Finding(
                            Finding.Severity.WARNING,
                            "Utilization is configured, but has no effect without placement-strategy.",
                            "The scheduler may start more VMs on a host than fit there."
                                    + fixAdvice,
                            next));
        else
            found.accept(
                    new Finding(
                            Finding.Severity.ADVICE,
                            "The cluster does not know how much memory its hosts have.",
                            "After a host failure it may start more VMs on another host than fit there. Under the policy continuity, systoled measures it. To declare it yourself, each VM needs a utilization, too; VirtualDomain sets hv_memory itself."
                                    + fixAdvice,
                            next));
    }

    /// The simulated losses show whether the VMs fit. If they don't, declared capacities are the way to choose which of them run.
    private static void examineMeasured(DiagnosisContext cluster, Consumer<Finding> found) {
        var overfilled = cluster.snapshot().observe().memory().overfilled();
        overfilled.forEach((host, excess) ->
                found.accept(
                        new Finding(
                                Finding.Severity.WARNING,
                                "The VMs on %s may use %d MB more than it has for guests."
                                        .formatted(host, excess),
                                "If they do, guests are killed. " + MemoryShortfall.REMEDY)));
        if (overfilled.isEmpty()
                && cluster.audit().stream()
                        .flatMap(it -> it.findings().stream())
                        .anyMatch(it -> it.effect() == AuditFinding.Effect.OVERFILL))
            found.accept(
                    Finding.advice(
                            "After a host failure, VMs start even where they don't fit.",
                            "With declared capacities, those of the lowest priority would stay down instead.",
                            NextStep.Known.CAPACITY_PLAN.with()));
    }

    /// Returns the names of the resources' utilization attributes. With a placement strategy, a host that lacks such an attribute
    /// can't run the resources that have it. If there are none yet, `hv_memory` is assumed, which `VirtualDomain` sets.
    private static List<String> neededAttributes(DiagnosisContext cluster) {
        var names =
                CibValues.entries(cluster.document(), "resources")
                        .flatMap(CapacityDiagnostic::utilization)
                        .distinct()
                        .sorted()
                        .toList();
        return names.isEmpty() ? List.of("hv_memory") : names;
    }

    private static Stream<String> utilization(Element owner) {
        return owner.selfAndDescendants()
                .filter(it -> it.is("utilization"))
                .flatMap(it -> it.children("nvpair"))
                .map(it -> it.attribute("name", ""));
    }

    private static List<String> capacities(DiagnosisContext cluster, HostStatus host) {
        return CibValues.entries(cluster.document(), "nodes")
                .filter(it -> host.name().isSame(it.attribute("uname", it.id())))
                .flatMap(CapacityDiagnostic::utilization)
                .toList();
    }
}
