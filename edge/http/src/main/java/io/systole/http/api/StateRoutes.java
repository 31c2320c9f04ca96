package io.systole.http.api;

import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.edit.Dependencies;
import io.systole.control.cluster.quorum.Votes;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.feed.ClusterFeed;
import java.util.List;
import java.util.Optional;

/// The API routes for the present state of the cluster, and for its event stream.
final class StateRoutes {
    private static final int MOST_READERS = 1000;

    /// @param votes missing if Corosync can't be queried
    public record Quorum(Optional<Votes> votes) {}

    private StateRoutes() {}

    static List<Route> of(ClusterFeed feed) {
        return List.of(
                Route.get(
                        "/v1/state",
                        ClusterStatus.class,
                        "The state of the cluster",
                        _ -> new Data<>(feed.json(), Optional.empty())),
                Route.getText(
                        "/v1/events",
                        "text/event-stream",
                        "What changes, as it changes; resumed after the event Last-Event-ID",
                        call -> events(feed, call)),
                Route.get(
                        "/v1/resources/{id}",
                        PlacedResource.class,
                        "The state of a resource",
                        call ->
                                Data.of(
                                        resource(
                                                feed.latest().status(), call.pathParameter("id")))),
                Route.get(
                        "/v1/quorum",
                        Quorum.class,
                        "The votes, as Corosync counts them",
                        _ -> Data.of(new Quorum(feed.present().votes()))),
                Route.get(
                        "/v1/dependencies",
                        Dependencies.class,
                        "What needs what",
                        _ -> Data.of(Dependencies.of(feed.latest().snapshot().cib()))));
    }

    private static ApiResponse events(ClusterFeed feed, ApiRequest call) {
        if (feed.readers() >= MOST_READERS)
            throw Refusal.of(
                    503,
                    "Too many readers",
                    "%d connections wait for events already.".formatted(MOST_READERS),
                    "Ask another host of the cluster: each has the same events.");
        return new ApiResponse.Events(feed.read(call.header("Last-Event-ID")));
    }

    private static PlacedResource resource(ClusterStatus status, String id) {
        var known = status.resources().stream().map(PlacedResource::id).toList();
        String name = NameValidator.name(404, "resource", id, known);
        return status.resources().get(known.indexOf(name));
    }
}
