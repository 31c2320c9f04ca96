package io.systole.control.text.output;

import io.systole.control.assessment.status.MaintenanceAdvice;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.MaintenanceRun;
import io.systole.control.cluster.workflow.MaintenanceRun.State;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.DrainStage;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.execution.MaintenanceRequests;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.format.HostStateText;
import io.systole.control.text.format.MaintenanceText;
import io.systole.control.text.format.ShutdownText;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;

/// Describes how far a request or a maintenance run has come.
public final class ProgressText {
    private ProgressText() {}

    /// Returns the request's progress. That of a drain describes the hosts that hold it up, or all when they are empty.
    public static Progress of(Request request, ClusterView view) {
        if (!(request instanceof DrainHosts(var hosts, _, _))) return request.progress(view);
        DrainStage stage = DrainStage.of(view, hosts);
        boolean isEmpty = stage == DrainStage.DONE || stage == DrainStage.MUST_STAY_ON;
        var lines = new ArrayList<String>();
        for (NodeName host : hosts)
            if (isEmpty || DrainStage.of(view, host) == stage) lines.add(drained(view, host));
        var undrain = new UndrainHosts(hosts, /* isAlone= */ false);
        if (isEmpty) lines.add("Next, after the work: " + undrain.command());
        return stage.progress(String.join("\n", lines));
    }

    private static String drained(ClusterView view, NodeName host) {
        return switch (view.host(host)) {
            case HostState.Off() when view.snapshot().fencing(host).isPresent() ->
                    HostStateText.why(view, host);
            case HostState.Off() when view.shutdown(host).isHarmless() ->
                    host + " is safe to power off.";
            case HostState.Empty(), HostState.Off() ->
                    ShutdownText.ofEmpty(host, view.shutdown(host));
            case HostState.Draining _, HostState.ShuttingDown _ -> "";
            case HostState.Blocked it ->
                    HostStateText.blocked(host, it) + (it.isInDoubt() ? "" : recheckNote(it));
            case HostState.Lost() -> HostStateText.why(view, host);
            case HostState.Active(), HostState.Refilling _ ->
                    host + " is in service: its drain was ended meanwhile.";
        };
    }

    /// Announces the scheduler's next attempt, unless the host waits for the retry of a migration or for a disk job.
    private static String recheckNote(HostState.Blocked host) {
        return host.nextTry().isPresent() && !host.awaitsRetry() && host.awaited().isEmpty()
                ? " The scheduler will check again."
                : "";
    }

    /// Returns the progress of the maintenance run, a line for each host.
    public static List<String> ofRun(OperatedCluster cluster) {
        Snapshot now = cluster.snapshot();
        var run = MaintenanceRun.of(now.document());
        if (run.isEmpty()) return List.of(MaintenanceRequests.NO_RUN);
        var lines = new ArrayList<String>();
        run.forEach((host, state) -> {
            lines.add(MaintenanceText.host(now, host, state));
            if (state == State.DRAINING
                    && cluster.view().host(host) instanceof HostState.Blocked blocked)
                lines.add(HostStateText.blocked(host, blocked));
            // Warn about an empty host that the quorum needs, or may need.
            if (!state.isOver()
                    && cluster.view().host(host) instanceof HostState.Empty
                    && !cluster.view().shutdown(host).isHarmless())
                lines.add(ShutdownText.ofEmpty(host, cluster.view().shutdown(host)));
        });
        MaintenanceAdvice.next(now).ifPresent(lines::add);
        return List.copyOf(lines);
    }
}
