package io.systole.http.api;

import io.systole.control.Cluster;
import io.systole.control.past.history.PastCibs;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.http.api.ApiResponse.Text;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Assembles the list of all [Route]s of the HTTP API.
public final class Api {
    private Api() {}

    /// Returns all routes.
    ///
    /// @param past the past CIBs, for the routes of the history
    /// @param host supplies the cluster host on which the server runs, if any
    /// @param operated returns the access to the cluster for one request of a user
    public static List<Route> routes(
            Cluster cluster,
            ClusterFeed feed,
            PastCibs past,
            QueryExecutor executor,
            Users users,
            Supplier<Optional<NodeName>> host,
            String version,
            Function<User, OperatedCluster> operated) {
        var submitter = new RequestSubmitter(operated, feed, executor);
        var pastRoutes = new PastConfigurationRoutes(feed, past, executor, submitter);
        var routes = new ArrayList<Route>();
        routes.addAll(StateRoutes.of(feed));
        routes.addAll(SessionRoutes.of(users, host, version));
        routes.addAll(
                new QueryRoutes(
                                cluster,
                                feed,
                                executor,
                                pastRoutes::restoring,
                                new RateLimit(QueryRoutes.REPETITIONS_A_MINUTE))
                        .routes());
        routes.add(OutputRoutes.of(feed, operated, executor));
        routes.addAll(new DrainRoutes(feed, submitter).routes());
        routes.addAll(new ShutdownRoutes(submitter).routes());
        routes.addAll(BalanceRoutes.of(feed, submitter, executor));
        routes.addAll(new MaintenanceRoutes(feed, submitter, operated).routes());
        routes.addAll(new ResourceRoutes(cluster, feed, submitter, executor).routes());
        routes.addAll(new ServiceCheckRoutes(feed, submitter).routes());
        routes.addAll(new DependencyRoutes(feed, submitter).routes());
        routes.addAll(new FencingRoutes(cluster, feed).routes());
        routes.addAll(new HistoryRoutes(feed, past, executor).routes());

        routes.addAll(
                new ConfigurationRoutes(cluster, feed, executor, pastRoutes::document).routes());
        routes.addAll(pastRoutes.routes());
        routes.add(
                Route.getText(
                        "/metrics",
                        "text/plain; version=0.0.4; charset=utf-8",
                        "Numbers for Prometheus",
                        _ ->
                                new Text(
                                        "text/plain; version=0.0.4; charset=utf-8",
                                        Metrics.of(feed, executor, version),
                                        Map.of())));
        routes.add(
                Route.getText(
                        "/healthz",
                        "text/plain",
                        "Whether this server can answer",
                        _ -> new Text("text/plain", "ok\n", Map.of())));
        // Generated on request, so that the description includes this route.
        routes.add(
                Route.getText(
                        "/v1/openapi.json",
                        "application/json",
                        "This description",
                        _ -> new Text("application/json", OpenApi.of(routes), Map.of())));
        return List.copyOf(routes);
    }
}
