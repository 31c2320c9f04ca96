package io.systole.http.api;

import io.systole.control.assessment.status.HostStatus;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.UndrainHosts;
import io.systole.http.api.ApiResponse.Accepted;
import io.systole.http.api.ApiResponse.Data;
import io.systole.http.api.RequestSubmitter.Outages;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import io.systole.http.feed.Event;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;

/// The API routes that begin a drain, report its progress and end it.
record DrainRoutes(ClusterFeed feed, RequestSubmitter changes) {
    /// The body of `POST /v1/drains`.
    ///
    /// @param acceptOutages if false, a drain that would interrupt something or override a pin is refused
    /// @param partly        if false, a drain that can't empty its hosts is refused
    public record NewDrain(
            List<String> hosts, Optional<String> reason, boolean acceptOutages, boolean partly) {}

    List<Route> routes() {
        return List.of(
                Route.change(
                                Verb.POST,
                                "/v1/drains",
                                NewDrain.class,
                                "Empty hosts by live migration",
                                this::drain)
                        .with(Route.FORCE),
                Route.get(
                        "/v1/drains/{host}",
                        Event.Drain.class,
                        "How far the drain of a host is",
                        call -> Data.of(drain(call.pathParameter("host")))),
                Route.change(
                                Verb.DELETE,
                                "/v1/drains/{host}",
                                "Put a host back in service, with what ran there unless stay=true",
                                this::undrain)
                        .with("stay", "acceptOutages", Route.FORCE));
    }

    private ApiResponse drain(ApiRequest call, NewDrain wanted) throws InterruptedException {
        List<NodeName> hosts = NameValidator.hosts(feed.latest().document(), wanted.hosts());
        if (hosts.isEmpty())
            throw Refusal.of(422, "No host", "'hosts' is empty.", "Name at least one host.");
        changes.submit(
                call,
                new DrainHosts(hosts, wanted.reason(), wanted.partly()),
                Outages.accepted(wanted.acceptOutages()));
        return new Accepted("/v1/drains/" + hosts.getFirst());
    }

    private Event.Drain drain(String name) {
        NodeName host = NameValidator.host(feed.latest().document(), name);
        HostStatus status =
                feed.latest().status().hosts().stream()
                        .filter(it -> it.name().equals(host))
                        .findFirst()
                        .orElseThrow();
        return new Event.Drain(host, status.state(), status.drain());
    }

    private ApiResponse undrain(ApiRequest call) throws InterruptedException {
        NodeName host = NameValidator.host(feed.latest().document(), call.pathParameter("host"));
        changes.submit(
                call,
                new UndrainHosts(List.of(host), call.isSet("stay")),
                Outages.accepted(call.isSet("acceptOutages")));
        return new Accepted("/v1/drains/" + host);
    }
}
