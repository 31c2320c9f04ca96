package io.systole.control.status;

import io.systole.cib.status.ClusterShutdown;
import io.systole.control.view.Snapshot;
import io.systole.control.workflow.ShutdownSteps;
import io.systole.model.NameList;
import java.util.List;
import java.util.Optional;

/// Reports `systole shutdown` in the cluster's [Protection], and names it to an operator who has put all hosts on standby.
public final class ShutdownStatus {
    private ShutdownStatus() {}

    /// Returns the verdict while the shutdown is in force, or the first starts after it wait for a host.
    public static Optional<Protection> of(Snapshot cluster) {
        NextStep cancel = NextStep.Known.CANCEL_SHUTDOWN.with();
        if (!ClusterShutdown.isInForce(cluster.document()))
            return cluster.observe()
                    .hostWait()
                    .filter(_ -> cluster.cib().hasQuorum())
                    .map(it ->
                            Protection.atRisk(
                                    "after the shutdown, the VMs wait for " + it.describe(),
                                    "To fence what is missing, and start them now",
                                    cancel));
        List<String> running = ShutdownSteps.running(cluster);
        List<String> failed = ShutdownSteps.failedStops(cluster);
        String reason =
                (running.isEmpty()
                                ? "the cluster is shut down"
                                : "the cluster is being shut down, and has yet to stop "
                                        + NameList.and(running))
                        + (failed.isEmpty()
                                ? ""
                                : "; the stop of %s has failed".formatted(NameList.and(failed)));
        return Optional.of(
                Protection.of(
                                Protection.Level.IN_MAINTENANCE,
                                reason,
                                "What ran starts again when all hosts have rebooted, or after",
                                cancel)
                        .with(Protection.Urgency.REQUESTED));
    }

    static Optional<Protection> allOnStandby(Snapshot cluster) {
        return cluster.observe().isAllOnStandby() && !ShutdownSteps.running(cluster).isEmpty()
                ? Optional.of(
                        Protection.atRisk(
                                "all hosts are on standby, so no VM can move or start",
                                "To stop the whole cluster, undrain them and use",
                                NextStep.Known.SHUTDOWN_PLAN.with()))
                : Optional.empty();
    }
}
