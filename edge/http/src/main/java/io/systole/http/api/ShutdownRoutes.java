package io.systole.http.api;

import io.systole.cib.status.ClusterShutdown;
import io.systole.control.request.change.CancelShutdown;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.ShutDownCluster;
import io.systole.http.api.ApiResponse.Accepted;
import io.systole.http.api.RequestSubmitter.Outages;
import io.systole.http.api.Route.Verb;
import java.util.List;
import java.util.Optional;

/// The API routes that shut the whole cluster down, and cancel that.
record ShutdownRoutes(RequestSubmitter changes) {
    /// The body of `POST /v1/shutdown`.
    ///
    /// @param within a time such as `10m`
    /// @param acceptOutages must be true if anything runs
    public record NewShutdown(boolean poweroff, Optional<String> within, boolean acceptOutages) {
        ShutDownCluster request() {
            return new ShutDownCluster(
                    poweroff,
                    within.map(it ->
                            ShutDownCluster.parseWithin(it)
                                    .orElseThrow(() ->
                                            Refusal.of(
                                                    422,
                                                    "Not a time",
                                                    "'%s' is no time such as 90s or 10m."
                                                            .formatted(it),
                                                    "Correct 'within', or leave it out."))));
        }
    }

    List<Route> routes() {
        return List.of(
                Route.change(
                                Verb.POST,
                                "/v1/shutdown",
                                NewShutdown.class,
                                "Stop all resources until the hosts have rebooted",
                                (call, wanted) ->
                                        submit(
                                                call,
                                                wanted.request(),
                                                Outages.accepted(wanted.acceptOutages())))
                        .with(Route.FORCE),
                Route.change(
                                Verb.DELETE,
                                "/v1/shutdown",
                                "End a shutdown without a reboot",
                                call -> submit(call, new CancelShutdown(), Outages.ACCEPTED))
                        .with(Route.FORCE),
                Route.change(
                        Verb.POST,
                        "/v1/shutdown/marks/{mark}",
                        "Prepare the hosts for a shutdown that the command line writes into the configuration",
                        this::mark));
    }

    private ApiResponse submit(ApiRequest call, Request request, Outages outages)
            throws InterruptedException {
        changes.submit(call, request, outages);
        return new Accepted("/v1/state");
    }

    private ApiResponse mark(ApiRequest call) {
        String mark = call.pathParameter("mark");
        if (!ClusterShutdown.isMark(mark))
            throw Refusal.malformed("That is not the mark of a shutdown.");
        changes.markHosts(call, mark);
        return new Accepted("/v1/state");
    }
}
