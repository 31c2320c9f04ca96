package io.systole.control.text.format;

import io.systole.control.assessment.status.MaintenanceAdvice;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.Remark;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Describes the state of a maintenance run in sentences. A [Remark] is something
/// unusual about a host's turn, such as failed work or an abort.
public final class MaintenanceText {
    private MaintenanceText() {}

    /// Returns a line such as `xen2: failed`.
    public static String host(Snapshot cluster, NodeName host, State state) {
        List<Remark> remarks = MaintenanceRun.remarks(cluster, host);
        String label =
                remarks.stream()
                        .filter(it -> it != Remark.ABORTED)
                        .findFirst()
                        .map(Remark::toString)
                        .orElse(state.toString());
        return host
                + ": "
                + reboot(cluster, host).orElse(label)
                + (remarks.contains(Remark.ABORTED) ? ", the run was aborted" : "");
    }

    /// Returns a phrase such as `waiting for its reboot for 3 min`.
    public static Optional<String> reboot(Snapshot cluster, NodeName host) {
        return MaintenanceRun.formerBoot(cluster.document(), host)
                .map(_ -> MaintenanceAdvice.lasting(MaintenanceAdvice.waited(cluster, host)))
                .map("waiting for its reboot"::concat);
    }

    /// Summarizes the run, or returns empty if it is over.
    public static Optional<String> summary(Snapshot cluster) {
        var run = MaintenanceRun.of(cluster.document());
        if (run.values().stream().allMatch(State::isOver)) return Optional.empty();
        return Optional.of(
                run.entrySet().stream()
                        .map(it -> host(cluster, it.getKey(), it.getValue()))
                        .collect(Collectors.joining("; ", "A maintenance run is open (", ").")));
    }
}
