package io.systole.scheduler.facts.transfer;

import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import java.util.Map;

/// The mode in which libvirt migrates a VM, according to the agent's parameters `migrate_options` and `hypervisor`.
public enum TransferMode {
    /// `virsh` drives the migration, which ends when the agent is killed.
    MANAGED,
    /// `virsh` drives the migration, and Xen's driver does not notice when the agent is killed. It copies to the end, and then the
    /// guest stays suspended on the source and paused on the target.
    UNINTERRUPTIBLE,
    /// `--p2p`: the source's libvirtd drives it.
    PEER_TO_PEER,
    /// The guest may already run on the target while a part of its memory is still on the source.
    POST_COPY;

    public static TransferMode of(Map<String, String> parameters) {
        String options = parameters.getOrDefault("migrate_options", "");
        if (options.contains("--postcopy")) return POST_COPY;
        if (options.contains("--p2p")) return PEER_TO_PEER;
        // The capability says that a migration ends when the agent is killed at its timeout.
        return GuestKind.ofLibvirt(parameters.getOrDefault("hypervisor", ""))
                        .has(GuestCapability.TIMEOUT)
                ? MANAGED
                : UNINTERRUPTIBLE;
    }

    /// Whether the migration may continue after the agent has been killed at its timeout.
    public boolean outlivesAgent() {
        return this != MANAGED;
    }
}
