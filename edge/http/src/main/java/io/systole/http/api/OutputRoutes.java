package io.systole.http.api;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.text.output.Query;
import io.systole.http.client.OutputRequest;
import io.systole.http.feed.ClusterFeed;
import io.systole.http.feed.FeedSnapshot;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;

/// The API route that returns the output of `status`, `why` and `why-not`. The running daemon answers faster than a new JVM.
final class OutputRoutes {
    private static final String TYPE = "text/plain; charset=utf-8";

    private OutputRoutes() {}

    static Route of(
            ClusterFeed feed, Function<User, OperatedCluster> operated, QueryExecutor executor) {
        return Route.getText(
                        OutputRequest.PATH,
                        TYPE,
                        "What `systole status`, `why` or `why-not` prints",
                        call -> {
                            FeedSnapshot latest = feed.latest();
                            return output(
                                    call,
                                    operated.apply(call.user())
                                            .withCachedView(latest.view(), latest.status()),
                                    executor);
                        })
                .with(OutputRequest.PARAMETERS.toArray(String[]::new));
    }

    private static ApiResponse output(
            ApiRequest call, OperatedCluster cluster, QueryExecutor executor)
            throws InterruptedException {
        OutputRequest request =
                OutputRequest.parse(call::query)
                        .orElseThrow(() ->
                                Refusal.of(
                                        400,
                                        "Malformed request",
                                        "A parameter is wrong, or the command is not status, why or why-not.",
                                        "For example: ?command=why+web"));
        // The output must equal what the command would compute itself, so the daemon's copy of the
        // CIB is confirmed first. Only names for shell completion may be slightly out of date.
        boolean isCurrent =
                request.query() instanceof Query.KnownNames || cluster.cluster().confirmState();
        if (!isCurrent || !CibValues.isAnyHostOnline(cluster.document()))
            throw Refusal.of(
                    409,
                    "Not up to date",
                    "This daemon can't confirm the state of the cluster now.",
                    "Run the command on the host.");
        String text =
                executor.work(() -> {
                    var error = request.query().unknownNameError(cluster.snapshot());
                    if (error.isPresent()) throw Refusal.of(404, "Unknown name", error.get());
                    return request.answer(cluster);
                });
        // The length lets the client detect a truncated response.
        return new ApiResponse.Text(
                TYPE,
                text,
                Map.of(
                        "Content-Length",
                        Integer.toString(text.getBytes(StandardCharsets.UTF_8).length)));
    }
}
