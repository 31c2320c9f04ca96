package io.systole.model;

import java.util.List;

/// The names of the utilization attributes that give an amount of memory, in MiB.
public final class MemoryAttributes {
    /// The first of these that is set counts. The agent VirtualDomain sets `hv_memory` and `host_memory` by itself.
    public static final List<String> NAMES = List.of("memory", "hv_memory", "ram", "host_memory");

    private MemoryAttributes() {}

    /// Formats an amount of any utilization attribute: `4096 MB of hv_memory`, `2 of cpu`.
    public static String amount(String name, long amount) {
        return amount + (NAMES.contains(name) ? " MB of " : " of ") + name;
    }
}
