package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.view.Snapshot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Detects whether `systole cleanup` would erase the operation histories of a VM in doubt ([UncertainVm]), or probe on
/// storage that hangs. Such a cleanup needs the operator's consent.
public final class CleanUpRisk {
    private CleanUpRisk() {}

    /// Returns the risk and what to do first, as sentences.
    public static Optional<String> of(Snapshot cluster, String resource) {
        Element document = cluster.document();
        // Pacemaker cleans up the whole group or clone of a member.
        List<String> erased =
                NameLookup.startable(document).stream()
                        .map(it -> NameLookup.parts(document, it))
                        .filter(it -> it.contains(resource))
                        .flatMap(List::stream)
                        .toList();
        List<String> parts = NameLookup.parts(document, resource);
        String risks =
                cluster.observe().primitives().stream()
                        .filter(it -> parts.contains(it.id()) || erased.contains(it.id()))
                        .flatMap(it -> it.doubt().stream())
                        .flatMap(it -> it.cleanUpRisk().stream())
                        .collect(Collectors.joining(" "));
        return Optional.of(risks)
                .filter(it -> !it.isEmpty())
                .or(() ->
                        cluster.observe().storageOutages().stream()
                                .filter(it ->
                                        parts.contains(it.storage())
                                                || !Collections.disjoint(parts, it.users()))
                                .findFirst()
                                .map(it ->
                                        "%s does not answer, so the probes after a clean-up may hang, and get VMs restarted. Bring it back instead: the failures are then cleared."
                                                .formatted(it.storage())));
    }
}
