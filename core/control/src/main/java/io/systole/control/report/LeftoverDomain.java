package io.systole.control.report;

import io.systole.model.NodeName;
import java.util.List;

/// What a failed migration has left in the hypervisor of a host, unseen by the cluster.
///
/// @param what    what is found, as a sentence
/// @param remedy  what helps; it leads up to the command, and has no full stop
public record LeftoverDomain(
        String resource, NodeName host, Kind kind, String what, String remedy, String command) {
    public enum Kind {
        /// A second domain of the VM.
        LEFTOVER,
        /// The VM itself stands still.
        SUSPENDED
    }

    /// Those of a resource, or on a host.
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
