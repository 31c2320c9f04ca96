package io.systole.control.request;

import io.systole.cib.document.Element;
import io.systole.control.Drain;
import io.systole.control.HostState;
import io.systole.control.LiveReturn;
import io.systole.control.MaintenanceRun;
import io.systole.control.MaintenanceRun.State;
import io.systole.control.text.HostStateText;
import io.systole.control.text.MaintenanceText;
import io.systole.control.text.ShutdownText;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Starts and controls a maintenance run. Each method returns the reason if the request was refused.
public final class MaintenanceRequests {
    private final OperatedCluster cluster;

    private final Optional<String> reason;

    /// @param reason of what is requested, noted for each host until its turn is over
    public MaintenanceRequests(OperatedCluster cluster, Optional<String> reason) {
        this.cluster = cluster;
        this.reason = reason;
    }

    /// Empties these hosts one after the other, and refills each after the work on it.
    public Optional<String> run(List<NodeName> hosts) {
        if (MaintenanceRun.current(cluster.document()).isPresent())
            return Optional.of("Another maintenance run is under way.");
        return change(document -> because(MaintenanceRun.begin(document, hosts), hosts));
    }

    /// Why a run would get stuck at this host as things are now.
    ///
    /// @param drain the plan of its drain
    /// @param isForced the operator overrides the pre-flight checks
    public static Optional<String> obstacle(ChangePlan drain, NodeName host, boolean isForced) {
        return DrainOutlook.obstacles(drain, List.of(host))
                .or(() -> isForced ? Optional.empty() : drain.failedChecks())
                .or(() -> DrainOutlook.quorum(drain, List.of(host)).stream().findFirst());
    }

    private Element because(Element document, List<NodeName> hosts) {
        Element changed = document;
        if (reason.isPresent())
            for (NodeName host : hosts) changed = Drain.because(changed, host, reason.get());
        return changed;
    }

    public Optional<String> pause() {
        return changeRun(MaintenanceRun::paused);
    }

    public Optional<String> resume() {
        return changeRun(MaintenanceRun::resumed);
    }

    /// Leaves out the current host.
    public Optional<String> skip() {
        return changeRun(document ->
                LiveReturn.only(
                        cluster.snapshot().with(document),
                        MaintenanceRun.skipped(document, cluster.now())));
    }

    /// Leaves out all remaining hosts.
    public Optional<String> abort() {
        return changeRun(MaintenanceRun::aborted);
    }

    private Optional<String> changeRun(UnaryOperator<Element> request) {
        return MaintenanceRun.of(cluster.document()).isEmpty()
                ? Optional.of("No maintenance run is in progress.")
                : change(document -> because(request.apply(document), left(document)));
    }

    /// The hosts whose turn is not over.
    private static List<NodeName> left(Element document) {
        return MaintenanceRun.of(document).entrySet().stream()
                .filter(host -> !host.getValue().isOver())
                .map(Map.Entry::getKey)
                .toList();
    }

    private Optional<String> change(UnaryOperator<Element> request) {
        return cluster.change(request).map(refusal -> "Refused: " + refusal + ".");
    }

    /// The progress of the run, a line for each host.
    public List<String> status() {
        var run = MaintenanceRun.of(cluster.document());
        if (run.isEmpty()) return List.of("No maintenance run is in progress.");
        var lines = new ArrayList<String>();
        run.forEach((host, state) -> {
            lines.add(MaintenanceText.host(cluster.document(), host, state));
            if (state == State.DRAINING
                    && cluster.view().host(host) instanceof HostState.Blocked blocked)
                lines.add(HostStateText.blocked(host, blocked));
            if (!state.isOver()
                    && cluster.view().host(host) instanceof HostState.Empty
                    && !cluster.view().shutdown(host).isHarmless())
                lines.add(ShutdownText.ofEmpty(host, cluster.view().shutdown(host)));
        });
        MaintenanceText.next(cluster.document()).ifPresent(lines::add);
        return lines;
    }
}
