package io.systole.control;

import io.systole.model.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the hosts have found out about themselves. A host without a recent report is in neither part: nothing is known of it.
///
/// @param boots an id that changes with each boot, by host name
/// @param schedulers the hosts whose scheduler has reported that it is Systole
public record HostChecks(
        List<MigrationProblem> problems,
        Map<String, String> boots,
        List<NodeName> schedulers,
        List<LoadReport> loads) {
    public static final HostChecks NONE = new HostChecks(List.of(), Map.of(), List.of(), List.of());

    public Optional<String> boot(NodeName host) {
        return Optional.ofNullable(boots.get(host.value()));
    }
}
