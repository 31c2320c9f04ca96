package io.systole.scheduler.transfer;

import java.util.Map;

/// The mode in which libvirt migrates a VM, according to the agent's parameter `migrate_options`.
public enum TransferMode {
    /// `virsh` drives the migration, which ends when the agent is killed.
    MANAGED,
    /// `--p2p`: the source's libvirtd drives it.
    PEER_TO_PEER,
    /// The guest may already run on the target while a part of its memory is still on the source.
    POST_COPY;

    public static TransferMode of(Map<String, String> parameters) {
        String options = parameters.getOrDefault("migrate_options", "");
        if (options.contains("--postcopy")) return POST_COPY;
        return options.contains("--p2p") ? PEER_TO_PEER : MANAGED;
    }

    public boolean outlivesAgent() {
        return this != MANAGED;
    }
}
