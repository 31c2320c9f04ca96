package io.systole.model;

import java.util.List;
import java.util.Optional;

/// The names of the utilization attributes that give an amount of memory, in MiB.
public final class MemoryAttributes {
    /// The first of these that is set counts. The agent VirtualDomain sets `hv_memory` and `host_memory` by itself.
    public static final List<String> NAMES = List.of("memory", "hv_memory", "ram", "host_memory");

    /// The cluster option by which the measured memory of each host is multiplied.
    public static final String OVERCOMMIT = "memory-overcommit";

    private MemoryAttributes() {}

    /// Parses [#OVERCOMMIT], a factor from 0.5 to 10.
    public static Optional<Double> overcommit(String value) {
        return Optional.of(value.strip())
                .filter(it -> it.matches("\\d{1,2}(\\.\\d{1,9})?"))
                .map(Double::valueOf)
                .filter(it -> it >= 0.5 && it <= 10);
    }

    /// Formats an amount of any utilization attribute: `4096 MB of hv_memory`, `2 of cpu`.
    public static String amount(String name, long amount) {
        return amount + (NAMES.contains(name) ? " MB of " : " of ") + name;
    }
}
