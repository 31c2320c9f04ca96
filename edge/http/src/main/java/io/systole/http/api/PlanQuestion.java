package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.plan.Supposition;
import io.systole.control.request.Depend;
import io.systole.control.request.RelocateResource;
import io.systole.control.request.Request;
import io.systole.control.request.RestartResource;
import io.systole.control.request.Separate;
import io.systole.control.request.StartResource;
import io.systole.control.request.StopResource;
import io.systole.control.text.Names;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Changes and failures that are only supposed.
///
/// @param stay           leaves the resources where they are when a drain ends
/// @param migrate        resources, and the host to which each migrates
/// @param relocate       the same, by stop and start
/// @param lose           hosts that are lost
/// @param failMigrations resources whose first live migration fails
public record PlanQuestion(
        List<String> drain,
        List<String> undrain,
        boolean stay,
        Map<String, String> migrate,
        Map<String, String> relocate,
        List<String> start,
        List<String> stop,
        List<String> restart,
        List<String> lose,
        List<String> failMigrations,
        List<DependencyChange> depend,
        List<SeparationChange> separate) {

    public record DependencyChange(String vm, String on, boolean startOnly, boolean remove) {}

    public record SeparationChange(List<String> vms, boolean always, boolean remove) {}

    Supposition in(Element document) {
        var requests = new ArrayList<Request>();
        for (DependencyChange it : depend)
            requests.add(
                    DependencyRoutes.dependency(
                            422,
                            document,
                            it.vm(),
                            it.on(),
                            Depend.Variant.of(it.startOnly(), it.remove())));
        for (SeparationChange it : separate)
            requests.add(
                    DependencyRoutes.separation(
                            422,
                            document,
                            it.vms(),
                            Separate.Variant.of(it.always(), it.remove())));
        List<NodeName> drained = Known.hosts(document, drain);
        if (!drained.isEmpty()) requests.add(new Request.DrainHosts(drained, Optional.empty()));
        List<NodeName> returning = Known.hosts(document, undrain);
        if (!returning.isEmpty()) requests.add(new Request.UndrainHosts(returning, stay));
        requests.addAll(moves(document, migrate, Request.MigrateResource::new));
        requests.addAll(moves(document, relocate, RelocateResource::new));
        requests.addAll(changes(document, start, StartResource::new));
        requests.addAll(changes(document, stop, StopResource::new));
        requests.addAll(changes(document, restart, RestartResource::new));
        return new Supposition(
                List.copyOf(requests),
                Known.hosts(document, lose),
                failMigrations.stream().map(resource -> movable(document, resource)).toList());
    }

    private static List<Request> moves(
            Element document,
            Map<String, String> moves,
            BiFunction<String, NodeName, Request> request) {
        return moves.entrySet().stream()
                .map(move ->
                        request.apply(
                                movable(document, move.getKey()),
                                Known.hosts(document, List.of(move.getValue())).getFirst()))
                .toList();
    }

    private static String movable(Element document, String resource) {
        return Known.name(422, "VM", resource, Names.movable(document));
    }

    private static List<Request> changes(
            Element document, List<String> resources, Function<String, Request> request) {
        List<String> known = Names.startable(document);
        return resources.stream()
                .map(resource -> request.apply(Known.name(422, "resource", resource, known)))
                .toList();
    }
}
