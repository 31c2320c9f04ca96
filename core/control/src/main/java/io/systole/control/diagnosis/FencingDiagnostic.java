package io.systole.control.diagnosis;

import io.systole.control.status.CommandAdvice;
import io.systole.control.status.HostFencing;
import io.systole.control.status.NextStep;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.List;
import java.util.function.Consumer;

/// Finds hosts whose fencing is untested or of unknown state. [ClusterStateDiagnostic] reports fencing that is known not to work.
final class FencingDiagnostic {
    private FencingDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        List<HostFencing> hosts = cluster.fencing();
        if (!cluster.snapshot().observe().isFencingEnabled()
                || hosts.stream().allMatch(it -> it.devices().isEmpty())) return;
        // Warn of each query of the fencer that has failed.
        hosts.stream()
                .flatMap(host -> host.unknown().stream())
                .distinct()
                .forEach(it ->
                        found.accept(
                                Finding.warning(
                                        it,
                                        "It is not known whether fencing works. "
                                                + ClusterStateDiagnostic.DOWN,
                                        NextStep.Known.FENCE_DEVICES.with())));
        // These hosts have no known problem, but the cluster remembers no successful fencing of
        // them.
        List<NodeName> unproven =
                hosts.stream()
                        .filter(host ->
                                host.trouble().isEmpty()
                                        && host.proof().isEmpty()
                                        && host.unknown().isEmpty())
                        .map(HostFencing::host)
                        .toList();
        if (!unproven.isEmpty())
            found.accept(
                    Finding.advice(
                            "Fencing of %s has not been tested since the cluster started."
                                    .formatted(NameList.and(unproven)),
                            ClusterStateDiagnostic.DOWN
                                    + " "
                                    + new CommandAdvice(cluster::snapshot)
                                            .toTestFencing(unproven.getFirst()),
                            NextStep.Known.DRAIN_PLAN.with(unproven.getFirst())));
    }
}
