package io.systole.control.checkup;

import io.systole.control.status.HostStatus;
import io.systole.control.status.MemoryShortage;
import io.systole.control.status.PlacedResource;
import java.util.List;
import java.util.function.Consumer;

/// Whether the other hosts have the memory for the VMs of each host.
final class RoomCheck {
    private RoomCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        List<HostStatus> hosts = cluster.status().hosts();
        List<PlacedResource> machines = cluster.status().machines();
        // If the scheduler counts memory, the loss of a host has been tried with it.
        if (MemoryShortage.isPrevented(cluster.snapshot()) || machines.isEmpty()) return;
        if (!MemoryShortage.isKnown(hosts, machines)) {
            found.accept(
                    Finding.advice(
                            "The cluster does not know how much memory its hosts and VMs have.",
                            "After the loss of a host it may start more VMs on another than fit there. Each host and each VM needs the setting.",
                            "crm_attribute --node %s --utilization --name memory --update MEGABYTES"
                                    .formatted(hosts.getFirst().name())));
            return;
        }
        for (MemoryShortage shortage : MemoryShortage.of(cluster.snapshot(), hosts, machines)) {
            found.accept(
                    Finding.danger(
                            "The VMs of %s need %d MB, and the other hosts have %d MB free."
                                    .formatted(shortage.host(), shortage.wanted(), shortage.free()),
                            "If %s is lost or drained, they don't fit elsewhere. A placement strategy keeps hosts from being overfilled."
                                    .formatted(shortage.host()),
                            "crm_attribute --type crm_config --name placement-strategy --update balanced"));
        }
    }
}
