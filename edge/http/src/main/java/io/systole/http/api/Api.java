package io.systole.http.api;

import io.systole.control.Cluster;
import io.systole.control.execution.OperatedCluster;
import io.systole.control.history.PastCibs;
import io.systole.http.api.ApiResponse.Text;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// All paths of the API.
public final class Api {
    private Api() {}

    /// @param host     the one that answers, if it is one of the cluster
    /// @param operated the cluster for one request of a user
    public static List<Route> routes(
            Cluster cluster,
            ClusterFeed feed,
            PastCibs past,
            QueryExecutor questions,
            Users users,
            Supplier<Optional<NodeName>> host,
            Function<User, OperatedCluster> operated) {
        var changes = new RequestSubmitter(operated, feed, questions);
        var former = new PastConfigurationRoutes(feed, past, questions, changes);
        var routes = new ArrayList<Route>();
        routes.addAll(StateRoutes.of(feed));
        routes.addAll(SessionRoutes.of(users, host));
        routes.addAll(new QueryRoutes(cluster, feed, questions, former::restoring).routes());
        routes.add(OutputRoutes.of(feed, operated, questions));
        routes.addAll(new DrainRoutes(feed, changes).routes());
        routes.addAll(BalanceRoutes.of(feed, changes, questions));
        routes.addAll(new MaintenanceRoutes(feed, changes, operated).routes());
        routes.addAll(new ResourceRoutes(cluster, feed, changes, questions).routes());
        routes.addAll(new ServiceCheckRoutes(feed, changes).routes());
        routes.addAll(new DependencyRoutes(feed, changes).routes());
        routes.addAll(new FencingRoutes(cluster, feed).routes());
        routes.addAll(new HistoryRoutes(feed, past, questions).routes());

        routes.addAll(new ConfigurationRoutes(cluster, feed, questions, former::document).routes());
        routes.addAll(former.routes());
        routes.add(
                Route.getText(
                        "/metrics",
                        "text/plain; version=0.0.4; charset=utf-8",
                        "Numbers for Prometheus",
                        _ ->
                                new Text(
                                        "text/plain; version=0.0.4; charset=utf-8",
                                        Metrics.of(feed, questions),
                                        Map.of())));
        routes.add(
                Route.getText(
                        "/healthz",
                        "text/plain",
                        "Whether this server can answer",
                        _ -> new Text("text/plain", "ok\n", Map.of())));
        // Written when it is asked for, so that it contains itself.
        routes.add(
                Route.getText(
                        "/v1/openapi.json",
                        "application/json",
                        "This description",
                        _ -> new Text("application/json", OpenApi.of(routes), Map.of())));
        return List.copyOf(routes);
    }
}
