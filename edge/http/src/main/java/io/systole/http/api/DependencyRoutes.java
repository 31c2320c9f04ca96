package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.request.change.Depend;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.Separate;
import io.systole.http.api.ApiResponse.Accepted;
import io.systole.http.api.RequestSubmitter.Outages;
import io.systole.http.api.Route.Verb;
import io.systole.http.feed.ClusterFeed;
import java.util.List;

/// The API routes that add and remove dependencies and separations between resources.
record DependencyRoutes(ClusterFeed feed, RequestSubmitter changes) {
    private static final String DEPENDENCIES = "/v1/dependencies";
    private static final String SEPARATIONS = "/v1/separations";
    private static final String ACCEPT = "acceptOutages";

    /// The request body that makes `vm` depend on the VM `on`.
    ///
    /// @param startOnly `vm` keeps running when `on` fails or stops
    public record NewDependency(String vm, String on, boolean startOnly, boolean acceptOutages) {}

    /// The request body that keeps VMs on different hosts.
    ///
    /// @param always separates the VMs even if one of them then has no host
    public record NewSeparation(List<String> vms, boolean always, boolean acceptOutages) {}

    List<Route> routes() {
        return List.of(
                Route.change(
                        Verb.POST,
                        DEPENDENCIES,
                        NewDependency.class,
                        "Make a VM depend on another",
                        this::add),
                Route.change(
                                Verb.DELETE,
                                DEPENDENCIES + "/{vm}/{on}",
                                "Remove a dependency",
                                this::removeDependency)
                        .with(ACCEPT),
                Route.change(
                        Verb.POST,
                        SEPARATIONS,
                        NewSeparation.class,
                        "Keep VMs on different hosts",
                        this::separate),
                Route.change(
                                Verb.DELETE,
                                SEPARATIONS + "/{vms}",
                                "Let VMs, with commas between them, share a host again",
                                this::removeSeparation)
                        .with(ACCEPT));
    }

    /// Validates the names, and creates the request.
    ///
    /// @param status the HTTP status for an unknown name: 422 if the name is in the body, 404 if it is in the path
    static Depend dependency(
            int status, Element document, String vm, String on, Depend.Variant variant) {
        List<String> known = NameLookup.startable(document);
        return new Depend(
                NameValidator.name(status, "VM", vm, known),
                NameValidator.name(status, "VM", on, known),
                variant);
    }

    static Separate separation(
            int status, Element document, List<String> vms, Separate.Variant variant) {
        List<String> known = NameLookup.movable(document);
        var request = new Separate(vms, variant);
        if (request.validationError().isPresent())
            throw Refusal.malformed(request.validationError().get());
        for (String vm : request.resources()) NameValidator.name(status, "VM", vm, known);
        return request;
    }

    private ApiResponse add(ApiRequest call, NewDependency it) throws InterruptedException {
        var variant = it.startOnly() ? Depend.Variant.START_ONLY : Depend.Variant.FULL;
        return submitRequest(
                call,
                dependency(/* status= */ 422, document(), it.vm(), it.on(), variant),
                it.acceptOutages());
    }

    private ApiResponse removeDependency(ApiRequest call) throws InterruptedException {
        return submitRequest(
                call,
                dependency(
                        /* status= */ 404,
                        document(),
                        call.pathParameter("vm"),
                        call.pathParameter("on"),
                        Depend.Variant.NONE),
                call.isSet(ACCEPT));
    }

    private ApiResponse separate(ApiRequest call, NewSeparation it) throws InterruptedException {
        var variant = it.always() ? Separate.Variant.ALWAYS : Separate.Variant.IF_POSSIBLE;
        return submitRequest(
                call,
                separation(/* status= */ 422, document(), it.vms(), variant),
                it.acceptOutages());
    }

    private ApiResponse removeSeparation(ApiRequest call) throws InterruptedException {
        List<String> vms = List.of(call.pathParameter("vms").split(",", -1));
        return submitRequest(
                call,
                separation(/* status= */ 404, document(), vms, Separate.Variant.NONE),
                call.isSet(ACCEPT));
    }

    private Element document() {
        return feed.latest().document();
    }

    private ApiResponse submitRequest(ApiRequest call, Request request, boolean acceptsOutages)
            throws InterruptedException {
        changes.submit(call, request, Outages.accepted(acceptsOutages));
        return new Accepted(DEPENDENCIES);
    }
}
