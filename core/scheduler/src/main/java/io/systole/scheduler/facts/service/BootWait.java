package io.systole.scheduler.facts.service;

import io.systole.model.NameList;
import io.systole.scheduler.facts.inventory.Inventory;
import java.util.List;

/// The wait of a VM for its turn to boot, because `start-limit` is reached.
///
/// @param booting the VMs that boot before it
public record BootWait(List<String> booting, int limit) {
    /// The name of the cluster option and of the node attribute.
    public static final String LIMIT = "start-limit";

    public static boolean isPossibleIn(Inventory inventory) {
        return inventory.options().raw(LIMIT).isPresent()
                || inventory.nodes().stream().anyMatch(it -> it.attribute(LIMIT).isPresent());
    }

    /// Returns a phrase such as `the boot of db and dns (start-limit=2)`.
    public String describe() {
        return "the boot of %s (start-limit=%d)".formatted(NameList.and(booting), limit);
    }
}
