package io.systole.model;

import java.util.List;

/// The utilization attributes that show memory, in MiB.
public final class MemoryAttributes {
    /// The first that is set counts. The agent VirtualDomain sets `hv_memory` and `host_memory` by itself.
    public static final List<String> NAMES = List.of("memory", "hv_memory", "ram", "host_memory");

    private MemoryAttributes() {}

    /// An amount of any utilization attribute: `4096 MB of hv_memory`, `2 of cpu`.
    public static String amount(String name, long amount) {
        return amount + (NAMES.contains(name) ? " MB of " : " of ") + name;
    }
}
