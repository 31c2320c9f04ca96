package io.systole.http.api;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckOptions;
import io.systole.control.request.change.AvoidResource;
import io.systole.control.request.change.CancelMigration;
import io.systole.control.request.change.CancelShutdown;
import io.systole.control.request.change.Depend;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.ManageResource;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.PinResource;
import io.systole.control.request.change.RelocateResource;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.RestartResource;
import io.systole.control.request.change.Separate;
import io.systole.control.request.change.StartResource;
import io.systole.control.request.change.StopResource;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.change.UnpinResource;
import io.systole.control.request.plan.RunPlan;
import io.systole.control.request.plan.WhatIf;
import io.systole.control.text.preview.PlanReport;
import io.systole.control.text.preview.RunPlanText;
import io.systole.http.feed.FeedSnapshot;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The body of `POST /v1/plan`: the changes and failures to simulate. Most components stand for the command of that name,
/// and list its hosts or resources. An unknown name is answered with the HTTP status 422.
///
/// @param stay           leaves the resources where they are when a drain ends
/// @param migrate        maps each resource to its target host. An empty host name stands for the best host
/// @param relocate       like `migrate`, but by stop and start
/// @param lose           hosts that are lost
/// @param failMigrations resources whose first live migration fails
/// @param rollback       the number of a past configuration
/// @param maintain       the hosts of a maintenance run. If given, the other changes and failures are ignored
/// @param resume         plans the rest of the present maintenance run, and ignores all other components
public record WhatIfRequest(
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
        List<SeparationChange> separate,
        Map<String, String> pin,
        Map<String, String> avoid,
        List<String> unpin,
        List<String> cancel,
        List<String> manage,
        List<String> unmanage,
        List<CheckChange> check,
        Optional<String> rollback,
        List<String> maintain,
        boolean resume,
        Optional<ShutdownRoutes.NewShutdown> shutdown,
        boolean cancelShutdown) {

    public record DependencyChange(String vm, String on, boolean startOnly, boolean remove) {}

    public record SeparationChange(List<String> vms, boolean always, boolean remove) {}

    /// @param spec none to remove the check
    public record CheckChange(String vm, Optional<String> spec) {}

    /// Simulates the changes and failures on `cluster`. Names are validated, and best hosts chosen, by the state `now`.
    ///
    /// @param cluster the snapshot of `now`, with the hosts' latest reports
    /// @param restore creates the rollback request for the number of a past configuration
    PlanReport answer(FeedSnapshot now, Snapshot cluster, Function<String, Request> restore) {
        if (resume) return new RunPlanText(RunPlan.ofRest(cluster)).report(cluster);
        if (!maintain.isEmpty())
            return new RunPlanText(
                            RunPlan.of(
                                    cluster,
                                    NameValidator.hosts(cluster.document(), maintain),
                                    /* isForced= */ false))
                    .report(cluster);
        return PlanReport.of(cluster, toWhatIf(now, restore));
    }

    private WhatIf toWhatIf(FeedSnapshot now, Function<String, Request> restore) {
        Element document = now.document();
        var requests = new ArrayList<>(rollback.map(restore).stream().toList());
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
        List<NodeName> drained = NameValidator.hosts(document, drain);
        if (!drained.isEmpty())
            requests.add(new DrainHosts(drained, /* reason= */ Optional.empty()));
        List<NodeName> returning = NameValidator.hosts(document, undrain);
        if (!returning.isEmpty()) requests.add(new UndrainHosts(returning, stay));
        requests.addAll(withHosts(now, migrate, MigrateResource::new));
        requests.addAll(withHosts(now, relocate, RelocateResource::new));
        requests.addAll(changes(document, start, StartResource::new));
        requests.addAll(changes(document, stop, StopResource::new));
        requests.addAll(changes(document, restart, RestartResource::new));
        requests.addAll(
                withHosts(
                        now,
                        pin,
                        (vm, host) -> new PinResource(vm, host, /* until= */ Optional.empty())));
        requests.addAll(
                withHosts(
                        now,
                        avoid,
                        (vm, host) -> new AvoidResource(vm, host, /* until= */ Optional.empty())));
        requests.addAll(changes(document, unpin, UnpinResource::new));
        requests.addAll(changes(document, cancel, CancelMigration::new));
        requests.addAll(
                changes(document, manage, it -> new ManageResource(it, /* isManaged= */ true)));
        requests.addAll(
                changes(document, unmanage, it -> new ManageResource(it, /* isManaged= */ false)));
        for (CheckChange it : check)
            requests.add(ServiceCheckRoutes.request(422, now, it.vm(), CheckOptions.of(it.spec())));
        shutdown.ifPresent(it -> requests.add(it.request()));
        if (cancelShutdown) requests.add(new CancelShutdown());
        return new WhatIf(
                List.copyOf(requests),
                NameValidator.hosts(document, lose),
                failMigrations.stream().map(resource -> movable(document, resource)).toList());
    }

    /// Creates a request for each pair of a VM and a host. An empty host name stands for the best host.
    private static List<Request> withHosts(
            FeedSnapshot now,
            Map<String, String> hostByVm,
            BiFunction<String, NodeName, Request> request) {
        return hostByVm.entrySet().stream()
                .map(move -> {
                    String vm = movable(now.document(), move.getKey());
                    return move.getValue().isEmpty()
                            ? ResourceRoutes.toBestHost(now, vm, host -> request.apply(vm, host))
                            : request.apply(
                                    vm,
                                    NameValidator.hosts(now.document(), List.of(move.getValue()))
                                            .getFirst());
                })
                .toList();
    }

    private static String movable(Element document, String resource) {
        return NameValidator.name(422, "VM", resource, NameLookup.movable(document));
    }

    private static List<Request> changes(
            Element document, List<String> resources, Function<String, Request> request) {
        List<String> known = NameLookup.startable(document);
        return resources.stream()
                .map(resource ->
                        request.apply(NameValidator.name(422, "resource", resource, known)))
                .toList();
    }
}
