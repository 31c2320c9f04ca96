package io.systole.control.cluster.report;

import io.systole.model.NodeName;
import java.util.List;

/// A domain that a failed migration has left in a hypervisor, or a guest that is paused. The cluster notices neither.
///
/// @param what    what is found, as a sentence
/// @param remedy  what helps; it leads up to the command, and has no full stop
public record LeftoverDomain(
        String resource, NodeName host, Kind kind, String what, String remedy, String command) {
    public enum Kind {
        /// A second domain of the VM.
        LEFTOVER,
        /// The VM itself is suspended or paused.
        SUSPENDED
    }

    /// Selects the leftovers whose resource or host has this name.
    public static List<LeftoverDomain> about(String name, List<LeftoverDomain> all) {
        return all.stream().filter(it -> it.resource.equals(name) || it.host.isSame(name)).toList();
    }

    public String advice() {
        return remedy + ": " + command;
    }

    public String sentence() {
        return what + " " + advice();
    }
}
