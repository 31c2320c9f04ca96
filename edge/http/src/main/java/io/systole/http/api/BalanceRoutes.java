package io.systole.http.api;

import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.balance.BalanceMove;
import io.systole.control.request.balance.BalancePlan;
import io.systole.control.text.preview.BalancePlanText;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The API routes for balancing by measured load. To make all moves, a client repeats the request whenever the cluster is idle
/// again.
final class BalanceRoutes {
    private BalanceRoutes() {}

    static List<Route> of(ClusterFeed feed, RequestSubmitter submitter, QueryExecutor executor) {
        return List.of(
                Route.get(
                        "/v1/balance",
                        BalancePlan.class,
                        "The moves that would relieve the fullest hosts",
                        _ -> plan(feed.present(), executor)),
                Route.change(
                        Verb.POST,
                        "/v1/balance",
                        "Make the first of these moves",
                        call -> move(call, feed, submitter, executor)));
    }

    private static Data<BalancePlan> plan(Snapshot cluster, QueryExecutor executor)
            throws InterruptedException {
        // The loads are part of the cache key, because a load report expires without any change of
        // the CIB or of the reports.
        var loads = cluster.hostReports(LoadReport.TYPE).stream().map(HostReport::current).toList();
        return executor.cached(
                cluster.document(),
                "balance " + loads,
                () ->
                        BalancePlan.of(
                                ClusterView.of(cluster),
                                BalancePlan.MOST_MOVES,
                                /* moved= */ Set.of()));
    }

    /// Submits the first move of a new plan. If there is none, the refusal has the text of the plan.
    private static ApiResponse move(
            ApiRequest call, ClusterFeed feed, RequestSubmitter submitter, QueryExecutor executor)
            throws InterruptedException {
        BalancePlan plan =
                executor.forChange(() ->
                        BalancePlan.of(
                                ClusterView.of(feed.present()),
                                /* mostMoves= */ 1,
                                /* moved= */ Set.of()));
        BalanceMove move =
                plan.moves().stream()
                        .findFirst()
                        .orElseThrow(() ->
                                RequestSubmitter.refusal(
                                        String.join(" ", new BalancePlanText(plan).lines())));
        submitter.submit(
                call,
                move.request(),
                RequestSubmitter.Outages.REFUSED,
                Optional.of(move.reason(call.reason())));
        return new ApiResponse.Accepted(
                "/v1/resources/"
                        + ResourceSettings.primitives(feed.latest().document(), move.resource())
                                .getFirst());
    }
}
