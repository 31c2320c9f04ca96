package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.request.change.AvoidResource;
import io.systole.control.request.change.BestHost;
import io.systole.control.request.change.CancelMigration;
import io.systole.control.request.change.CleanUpRisk;
import io.systole.control.request.change.ManageResource;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.PinResource;
import io.systole.control.request.change.RelocateResource;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RestartResource;
import io.systole.control.request.change.StartResource;
import io.systole.control.request.change.StopResource;
import io.systole.control.request.change.UnpinResource;
import io.systole.http.api.ApiResponse.Accepted;
import io.systole.http.api.RequestSubmitter.Outages;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import io.systole.http.feed.FeedSnapshot;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The API routes that act on a single resource: move, start, stop, clean up, pin and so on.
///
/// @param questions runs the expensive work, such as the search for the best host
record ResourceRoutes(
        Cluster cluster, ClusterFeed feed, RequestSubmitter changes, QueryExecutor questions) {
    private static final String RESOURCE = "/v1/resources/";
    private static final String PIN_PATH = "/v1/wishes/{vm}";
    private static final String ACCEPT = "acceptOutages";
    private static final String HARD = "hard";

    public enum Manner {
        LIVE,
        /// Stops the VM, and starts it on the target.
        RELOCATE
    }

    /// @param to            the target; if missing, the host where the VM disturbs other resources least
    /// @param acceptOutages accepts outages of other resources while this VM migrates live
    public record NewMove(String vm, Optional<String> to, Manner how, boolean acceptOutages) {}

    /// @param until when the pin expires
    public record NewPin(PlacementPin.Kind kind, String host, Optional<Instant> until) {}

    List<Route> routes() {
        return List.of(
                Route.change(Verb.POST, "/v1/moves", NewMove.class, "Move a VM once", this::move)
                        .with(Route.FORCE),
                action("start", "Start a resource that was stopped", StartResource::new)
                        .with(Route.FORCE),
                stopping(
                                "stop",
                                "Stop a resource until it is started",
                                (id, call) -> new StopResource(id, call.isSet(HARD)))
                        .with(Route.FORCE, HARD),
                stopping(
                                "restart",
                                "Stop a resource, and start it",
                                (id, call) -> new RestartResource(id, call.isSet(HARD)))
                        .with(Route.FORCE, HARD),
                action("cancel", "Abort the live migration of a VM", CancelMigration::new),
                action(
                        "unmanage",
                        "Let the cluster only observe a resource",
                        it -> new ManageResource(it, /* isManaged= */ false)),
                action(
                        "manage",
                        "Let the cluster act on it again",
                        it -> new ManageResource(it, /* isManaged= */ true)),
                Route.change(
                                Verb.POST,
                                RESOURCE + "{id}/cleanup",
                                "Clear the failures of a resource, and probe it again",
                                this::cleanUp)
                        .with(ACCEPT, "host"),
                Route.change(
                                Verb.PUT,
                                PIN_PATH,
                                NewPin.class,
                                "Keep a VM on a host, or away from it",
                                this::pin)
                        .with(ACCEPT),
                Route.change(
                                Verb.DELETE,
                                PIN_PATH,
                                "Remove the constraints of pin and avoid",
                                this::unpin)
                        .with(ACCEPT));
    }

    /// @param status the HTTP status for an unknown name: 404 if it is part of the path, 422 if it is in the body
    private static String validatedVm(int status, Element document, String name) {
        return NameValidator.name(status, "VM", name, NameLookup.movable(document));
    }

    // ---- Moves.

    private ApiResponse move(ApiRequest call, NewMove wanted) throws InterruptedException {
        FeedSnapshot now = feed.latest();
        String vm = validatedVm(422, now.document(), wanted.vm());
        Function<NodeName, Request> move =
                host ->
                        switch (wanted.how()) {
                            case LIVE -> new MigrateResource(vm, host);
                            case RELOCATE -> new RelocateResource(vm, host);
                        };
        Request request =
                wanted.to().isPresent()
                        ? move.apply(
                                NameValidator.hosts(now.document(), wanted.to().stream().toList())
                                        .getFirst())
                        : questions.forChange(() -> toBestHost(now, vm, move));
        // A relocation stops the VM, so asking for one implies consent to an outage.
        boolean isAccepted = wanted.acceptOutages() || wanted.how() == Manner.RELOCATE;
        changes.submit(call, request, Outages.accepted(isAccepted));
        return new Accepted(RESOURCE + vm);
    }

    static Request toBestHost(FeedSnapshot now, String vm, Function<NodeName, Request> move) {
        return BestHost.of(now.snapshot(), now.view(), move)
                .orElseThrow(() ->
                        RequestSubmitter.refusal(
                                "No other host is available for %s.".formatted(vm)));
    }

    // ---- Start, stop and so on.

    /// Creates the route `POST /v1/resources/{id}/WORD`.
    private Route action(String word, String summary, Function<String, Request> request) {
        return action(word, summary, (id, _) -> request.apply(id), (_, call) -> accepted(call));
    }

    /// Creates the route of an action that stops its resource. Asking for it accepts that outage, but not those of its dependants.
    private Route stopping(
            String word, String summary, BiFunction<String, ApiRequest, Request> request) {
        return action(
                word,
                summary,
                request,
                (id, call) ->
                        call.query(ACCEPT).isPresent()
                                ? accepted(call)
                                : Outages.of(
                                        ResourceSettings.primitives(feed.latest().document(), id)));
    }

    private Route action(
            String word,
            String summary,
            BiFunction<String, ApiRequest, Request> request,
            BiFunction<String, ApiRequest, Outages> outages) {
        return Route.change(
                        Verb.POST,
                        RESOURCE + "{id}/" + word,
                        summary,
                        call -> {
                            String id = validatedResource(call);
                            changes.submit(call, request.apply(id, call), outages.apply(id, call));
                            return new Accepted(RESOURCE + id);
                        })
                .with(ACCEPT);
    }

    private static Outages accepted(ApiRequest call) {
        return Outages.accepted(call.isSet(ACCEPT));
    }

    private String validatedResource(ApiRequest call) {
        List<String> known = NameLookup.startable(feed.latest().document());
        return NameValidator.name(404, "resource", call.pathParameter("id"), known);
    }

    private ApiResponse cleanUp(ApiRequest call) {
        // A resource that is being removed has left the configuration, but still has histories.
        boolean isBeingRemoved =
                ResourceRelease.resources(cluster.document()).contains(call.pathParameter("id"));
        String id = isBeingRemoved ? call.pathParameter("id") : validatedResource(call);
        Optional<NodeName> host =
                call.query("host").map(it -> NameValidator.host(cluster.document(), it));
        if (!call.isSet(ACCEPT))
            CleanUpRisk.of(feed.present(), id)
                    .ifPresent(risk -> {
                        throw Refusal.needsConsent("It could start a VM twice", risk);
                    });
        // A clean-up aborts the transition, which could break a running migration.
        changes.checkMigrations(call);
        RequestSubmitter.check(
                host.map(it -> cluster.cleanUp(id, it)).orElseGet(() -> cluster.cleanUp(id)));
        changes.dismissFailedChecks(call, id);
        RequestSubmitter.log(call, "systole cleanup " + id + host.map(it -> " " + it).orElse(""));
        return new Accepted(RESOURCE + id);
    }

    // ---- Pins.

    private ApiResponse pin(ApiRequest call, NewPin wanted) throws InterruptedException {
        Element document = feed.latest().document();
        String vm = validatedVm(404, document, call.pathParameter("vm"));
        NodeName host = NameValidator.hosts(document, List.of(wanted.host())).getFirst();
        changes.submit(
                call,
                switch (wanted.kind()) {
                    case PIN -> new PinResource(vm, host, wanted.until());
                    case AVOID -> new AvoidResource(vm, host, wanted.until());
                },
                accepted(call));
        return new Accepted(RESOURCE + vm);
    }

    private ApiResponse unpin(ApiRequest call) throws InterruptedException {
        String vm = validatedVm(404, feed.latest().document(), call.pathParameter("vm"));
        changes.submit(call, new UnpinResource(vm), accepted(call));
        return new Accepted(RESOURCE + vm);
    }
}
