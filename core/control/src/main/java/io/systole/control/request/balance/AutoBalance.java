package io.systole.control.request.balance;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.PendingChanges;
import java.util.Optional;
import java.util.Set;

/// Implements the cluster option `balance=auto`: finds the next migration that relieves a full host, if the cluster is calm.
public final class AutoBalance {
    /// How long each host must have measured its load. A shorter mean is unreliable.
    public static final int LEAST_MINUTES = 15;

    private AutoBalance() {}

    /// Returns whether the option is set. Call this first, because it does not run the scheduler.
    public static boolean isOn(Element document) {
        return CibValues.option(document, "balance").filter("auto"::equalsIgnoreCase).isPresent();
    }

    /// Returns the migration to request now, if any.
    public static Optional<BalanceMove> due(ClusterView view) {
        if (!isOn(view.document()) || !isCalm(view)) return Optional.empty();
        return BalancePlanner.plan(
                        view, /* isAutomatic= */ true, /* mostMoves= */ 1, /* moved= */ Set.of())
                .moves()
                .stream()
                .findFirst();
    }

    /// Whether all hosts are in service and have measured their load for long enough, no request is under way, and no
    /// resource has failed or is in doubt.
    private static boolean isCalm(ClusterView view) {
        Snapshot cluster = view.snapshot();
        var measured =
                cluster.hostReports(LoadReport.TYPE).stream()
                        .flatMap(it -> it.current().stream())
                        .filter(it -> it.minutes() >= LEAST_MINUTES)
                        .map(LoadReport::host)
                        .toList();
        return measured.containsAll(cluster.clusterNodes())
                && !PendingChanges.hasUnfinishedRequests(view.document())
                && cluster.hosts().stream()
                        .allMatch(it ->
                                view.host(it) instanceof HostState.Active
                                        && !cluster.observe().isInMaintenance(it))
                && cluster.observe().primitives().stream()
                        .noneMatch(it -> it.failed() || it.doubt().isPresent());
    }
}
