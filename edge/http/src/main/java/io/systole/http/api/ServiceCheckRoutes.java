package io.systole.http.api;

import io.systole.cib.secret.Secrets;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.workflow.CheckOptions;
import io.systole.control.cluster.workflow.CheckSettings;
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
    /// @param every like the other times in seconds, and as the option of `systole check`
    public record NewCheck(
            String spec,
            Optional<Long> timeout,
            Optional<Long> every,
            Optional<Boolean> restart,
            Optional<Long> restartAfter,
            Optional<Long> pause) {
        CheckOptions options() {
            return new CheckOptions(
                    Optional.of(spec),
                    timeout.map(Duration::ofSeconds),
                    every.map(Duration::ofSeconds),
                    restart,
                    restartAfter.map(Duration::ofSeconds),
                    pause.map(Duration::ofSeconds));
        }
    }

    List<Route> routes() {
        return List.of(
                Route.change(
                                Verb.PUT,
                                PATH,
                                NewCheck.class,
                                "Say when the service in a VM is up",
                                (call, it) -> submitCheck(call, it.options()))
                        .with(ACCEPT),
                Route.change(
                                Verb.DELETE,
                                PATH,
                                "Remove that check",
                                call -> submitCheck(call, CheckOptions.NONE))
                        .with(ACCEPT));
    }

    private ApiResponse submitCheck(ApiRequest call, CheckOptions given)
            throws InterruptedException {
        if (given.spec().filter(it -> it.endsWith(Secrets.MASK)).isPresent())
            throw Refusal.malformed("The query of this check is masked. Send the true one.");
        CheckService request = request(404, feed.latest(), call.pathParameter("vm"), given);
        changes.submit(call, request, Outages.accepted(call.isSet(ACCEPT)));
        return new Accepted("/v1/resources/" + request.resource());
    }

    /// Validates the arguments, and creates the request.
    ///
    /// @param status the HTTP status for an unknown VM
    /// @param given without a SPEC, the check is removed
    static CheckService request(int status, FeedSnapshot now, String vm, CheckOptions given) {
        NameValidator.name(
                status, "VM", vm, now.status().vms().stream().map(PlacedResource::id).toList());
        Optional<String> mistake = given.error();
        if (mistake.isPresent()) throw Refusal.of(422, "No such check", mistake.get());
        return new CheckService(
                vm,
                given.spec()
                        .flatMap(_ ->
                                given.appliedTo(
                                        CheckSettings.of(now.document(), vm), now.status().at())));
    }
}
