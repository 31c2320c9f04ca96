package io.systole.control.assessment.status;

import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HostFact;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.report.ServiceObservation;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The state of the service in a VM that has a check, as `systole status` and the API report it.
///
/// @param since when its failure began
/// @param note  a detail of its state, as a clause
public record ServiceStatus(
        String vm,
        State state,
        Optional<Instant> since,
        Optional<String> note,
        boolean regular,
        boolean restarts) {
    public enum State {
        UP,
        UNHEALTHY,
        /// Only its own host reaches it.
        CUT_OFF,
        STARTING,
        /// The VM does not run.
        DOWN,
        PAUSED,
        NOT_CHECKED
    }

    public static List<ServiceStatus> of(Snapshot cluster, List<PlacedResource> resources) {
        if (resources.stream().allMatch(it -> it.check().isEmpty())) return List.of();
        Map<String, CheckSettings> checks = CheckSettings.all(cluster.document());
        Map<NodeName, ServiceReport> reports =
                ServiceReport.byHost(cluster.hostReports(ServiceReport.TYPE));
        var defects = new HashMap<NodeName, Map<String, HostFact.Unfit>>();
        var failures = new HashMap<String, FailedCheck>();
        cluster.observe().failedChecks().forEach(it -> failures.put(it.resource(), it));
        return resources.stream()
                .flatMap(vm ->
                        Stream.ofNullable(checks.get(vm.id()))
                                .map(check ->
                                        of(
                                                vm,
                                                check,
                                                Optional.ofNullable(failures.get(vm.id())),
                                                vm.host()
                                                        .map(host ->
                                                                defects.computeIfAbsent(
                                                                                host,
                                                                                _ ->
                                                                                        PublishedFacts
                                                                                                .networkDefects(
                                                                                                        cluster
                                                                                                                .document(),
                                                                                                        host))
                                                                        .get(vm.id())),
                                                reports,
                                                cluster.now())))
                .toList();
    }

    private static ServiceStatus of(
            PlacedResource vm,
            CheckSettings check,
            Optional<FailedCheck> failure,
            Optional<HostFact.Unfit> network,
            Map<NodeName, ServiceReport> reports,
            Instant now) {
        BiFunction<State, String, ServiceStatus> status =
                (state, note) ->
                        new ServiceStatus(
                                vm.id(),
                                state,
                                failure.map(FailedCheck::at),
                                Optional.of(note).filter(it -> !it.isEmpty()),
                                check.isRegular(),
                                check.restartAfter().isPresent());
        switch (vm.state()) {
            case STARTING -> {
                return status.apply(State.STARTING, "");
            }
            case STOPPING, FAILED, DOWN, DISABLED -> {
                return status.apply(State.DOWN, "");
            }
            case RUNNING, UNHEALTHY, MIGRATING, UNKNOWN -> {}
        }
        if (failure.isPresent())
            return status.apply(
                    !failure.get().hasRun()
                            ? State.NOT_CHECKED
                            : failure.get().occasion() == FailedCheck.Occasion.OUTSIDE
                                    ? State.CUT_OFF
                                    : State.UNHEALTHY,
                    failure.get().because());
        if (network.isPresent())
            return status.apply(State.CUT_OFF, network.get().describe("on its host"));
        if (check.isPaused(now))
            return status.apply(
                    State.PAUSED, "its check is paused until " + check.pausedUntil().orElseThrow());
        if (!check.isRegular())
            return status.apply(State.NOT_CHECKED, "checked only after a start or a migration");
        if (vm.hosts().stream().noneMatch(reports::containsKey))
            return status.apply(State.NOT_CHECKED, "no systoled checks it on its host");
        var passing =
                reports.values().stream()
                        .flatMap(it -> it.about(vm.id()).stream())
                        .filter(ServiceObservation::passes)
                        .map(ServiceObservation::host)
                        .toList();
        if (passing.isEmpty())
            return status.apply(State.NOT_CHECKED, "no attempt has passed lately");
        return status.apply(
                State.UP,
                check.check().allowsWitness() && vm.host().stream().toList().containsAll(passing)
                        ? "checked only from its own host"
                        : "");
    }
}
