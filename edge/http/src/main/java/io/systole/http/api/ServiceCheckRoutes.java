package io.systole.http.api;

import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.control.request.change.CheckService;
import io.systole.http.api.ApiResponse.Accepted;
import io.systole.http.api.RequestSubmitter.Outages;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import io.systole.http.feed.FeedSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The API routes that set and remove the service check of a VM.
record ServiceCheckRoutes(ClusterFeed feed, RequestSubmitter changes) {
    private static final String PATH = "/v1/service-checks/{vm}";

    /// The query parameter by which a caller consents to the outages that a change would cause.
    private static final String ACCEPT = "acceptOutages";

    /// The request body that sets a service check.
    ///
    /// @param spec what to test, as `systole check` takes it
    /// @param timeout seconds for which dependants wait for the service
    public record NewCheck(String spec, Optional<Long> timeout) {}

    List<Route> routes() {
        return List.of(
                Route.change(
                                Verb.PUT,
                                PATH,
                                NewCheck.class,
                                "Say when the service in a VM is up",
                                (call, it) ->
                                        submitCheck(call, Optional.of(it.spec()), it.timeout()))
                        .with(ACCEPT),
                Route.change(
                                Verb.DELETE,
                                PATH,
                                "Remove that check",
                                call ->
                                        submitCheck(
                                                call,
                                                /* spec= */ Optional.empty(),
                                                /* timeout= */ Optional.empty()))
                        .with(ACCEPT));
    }

    private ApiResponse submitCheck(ApiRequest call, Optional<String> spec, Optional<Long> timeout)
            throws InterruptedException {
        CheckService request = request(404, feed.latest(), call.pathParameter("vm"), spec, timeout);
        changes.submit(call, request, Outages.accepted(call.isSet(ACCEPT)));
        return new Accepted("/v1/resources/" + request.resource());
    }

    /// Validates the arguments, and creates the request.
    ///
    /// @param status the HTTP status for an unknown VM
    /// @param spec the check, or empty to remove it
    /// @param seconds the timeout; if empty, an existing check keeps its timeout
    static CheckService request(
            int status,
            FeedSnapshot now,
            String vm,
            Optional<String> spec,
            Optional<Long> seconds) {
        NameValidator.name(
                status, "VM", vm, now.status().vms().stream().map(PlacedResource::id).toList());
        Optional<String> mistake =
                spec.flatMap(ServiceCheck::validationError)
                        .or(() ->
                                seconds.map(Duration::ofSeconds)
                                        .flatMap(ServiceCheck::validationError));
        if (mistake.isPresent()) throw Refusal.of(422, "No such check", mistake.get());
        Duration timeout =
                seconds.map(Duration::ofSeconds)
                        .or(() -> ServiceCheck.of(now.document(), vm).map(ServiceCheck::timeout))
                        .orElse(ServiceCheck.DEFAULT_TIMEOUT);
        return new CheckService(vm, spec.map(it -> new ServiceCheck(it, timeout)));
    }
}
