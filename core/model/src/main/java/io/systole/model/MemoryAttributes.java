package io.systole.model;

import java.util.List;

/// The utilization attributes that show memory, in MiB.
public final class MemoryAttributes {
    /// The first that is set counts. The agent VirtualDomain sets `hv_memory` and `host_memory` by itself.
    public static final List<String> NAMES = List.of("memory", "hv_memory", "ram", "host_memory");

    private MemoryAttributes() {}
}
