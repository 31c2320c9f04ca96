package io.systole.control.checkup;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibDocument;
import io.systole.control.status.HostStatus;
import io.systole.control.status.MemoryShortage;
import io.systole.control.status.PlacedResource;
import io.systole.control.view.Snapshot;
import io.systole.model.Commands;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Whether the other hosts have the memory for the VMs of each host.
final class RoomCheck {
    private RoomCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        List<HostStatus> hosts = cluster.status().hosts();
        List<PlacedResource> machines = cluster.status().machines();
        // If the scheduler counts memory, the loss of a host has been tried with it.
        if (MemoryShortage.isPrevented(cluster.snapshot()) || machines.isEmpty()) return;
        var needs = needs(cluster);
        List<Commands> missing = missingCapacities(cluster, needs);
        List<Commands> next = missing.isEmpty() ? enable(cluster) : missing;
        String how =
                missing.isEmpty()
                        ? (next.isEmpty()
                                ? " Don't set it yet: the VMs would not fit the configured capacities."
                                : "")
                        : " First give each host its capacity (%s), then set placement-strategy=balanced."
                                .formatted(String.join(", ", needs));
        List<MemoryShortage> shortages = MemoryShortage.of(cluster.snapshot(), hosts, machines);
        for (MemoryShortage shortage : shortages)
            found.accept(
                    Finding.of(
                            Finding.Severity.DANGER,
                            "The VMs of %s need %d MB, and the other hosts have %d MB free."
                                    .formatted(shortage.host(), shortage.wanted(), shortage.free()),
                            "If %s is lost or drained, they don't fit elsewhere. Without placement-strategy the scheduler overfills hosts.%s"
                                    .formatted(shortage.host(), how),
                            next));
        if (!shortages.isEmpty()) return;
        if (hosts.stream().anyMatch(it -> it.memory().isPresent()))
            found.accept(
                    Finding.of(
                            Finding.Severity.WARNING,
                            "Utilization is configured, but has no effect without placement-strategy.",
                            "The scheduler may start more VMs on a host than fit there." + how,
                            next));
        else
            found.accept(
                    Finding.of(
                            Finding.Severity.ADVICE,
                            "The cluster does not know how much memory its hosts have.",
                            "After a host failure it may start more VMs on another host than fit there. Each VM needs a utilization, too; VirtualDomain sets hv_memory itself."
                                    + how,
                            next));
    }

    /// The utilization attributes of the resources. With a placement strategy, a host that lacks one can't run them.
    private static List<String> needs(Examined cluster) {
        var names =
                CibDocument.entries(cluster.document(), "resources")
                        .flatMap(RoomCheck::utilization)
                        .distinct()
                        .sorted()
                        .toList();
        return names.isEmpty() ? List.of("hv_memory") : names;
    }

    private static Stream<String> utilization(Element owner) {
        return owner.everything()
                .filter(it -> it.is("utilization"))
                .flatMap(it -> it.children("nvpair"))
                .map(it -> it.attribute("name", ""));
    }

    /// For the first host that lacks any.
    private static List<Commands> missingCapacities(Examined cluster, List<String> needs) {
        for (HostStatus host : cluster.status().hosts()) {
            var has =
                    CibDocument.entries(cluster.document(), "nodes")
                            .filter(it -> host.name().isSame(it.attribute("uname", it.id())))
                            .flatMap(RoomCheck::utilization)
                            .toList();
            var missing =
                    needs.stream()
                            .filter(it -> !has.contains(it))
                            .map(it ->
                                    Commands.capacity(
                                            host.name(),
                                            it,
                                            it.contains("memory") ? "MEGABYTES" : "NUMBER"))
                            .toList();
            if (!missing.isEmpty()) return missing;
        }
        return List.of();
    }

    /// Only if a simulation shows that it interrupts nothing.
    private static List<Commands> enable(Examined cluster) {
        Snapshot trial =
                cluster.snapshot()
                        .with(
                                CibDocument.withOption(
                                        cluster.document(), "placement-strategy", "balanced"));
        return trial.schedule().impact().planned().isEmpty()
                ? List.of(Commands.clusterOption("placement-strategy", "balanced"))
                : List.of();
    }
}
