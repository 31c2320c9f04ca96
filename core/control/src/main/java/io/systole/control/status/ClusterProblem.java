package io.systole.control.status;

import io.systole.control.text.HostStateText;
import io.systole.control.view.ClusterView;
import io.systole.control.view.HostState;
import io.systole.model.NodeName;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.simulator.remedy.AdvisedAnswer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/// A problem that remains when a cluster is idle, and needs an operator. `systole wait` lists them.
///
/// @param name of the resource or the host
public record ClusterProblem(Kind kind, String name, String sentence) {
    public enum Kind {
        /// It is unclear where or whether the resource runs, or the host is lost.
        IN_DOUBT,
        /// The resource should run, but does not.
        DOWN,
        /// The resource should leave its host, but stays.
        HELD,
        /// The VM runs, but its service check has not passed.
        UNHEALTHY
    }

    /// Returns the problems, at most one for each resource or host: the first that is found.
    public static List<ClusterProblem> of(ClusterView view, ClusterStatus status) {
        var problems = new LinkedHashMap<String, ClusterProblem>();
        Stream.of(
                        lostHosts(view),
                        resourcesInDoubt(view),
                        notRunning(status),
                        failedInstances(view, status),
                        held(view))
                .flatMap(some -> some)
                .forEach(it -> problems.putIfAbsent(it.name(), it));
        return List.copyOf(problems.values());
    }

    private static Stream<ClusterProblem> lostHosts(ClusterView view) {
        return view.snapshot().hosts().stream()
                .filter(host -> view.host(host) instanceof HostState.Lost)
                .map(host ->
                        new ClusterProblem(
                                Kind.IN_DOUBT, host.value(), HostStateText.why(view, host)));
    }

    private static Stream<ClusterProblem> resourcesInDoubt(ClusterView view) {
        return view.snapshot().observe().primitives().stream()
                .flatMap(state ->
                        state
                                .doubt()
                                .map(it ->
                                        new ClusterProblem(
                                                Kind.IN_DOUBT, state.id(), it.describe()))
                                .or(() ->
                                        state.blockedMigration()
                                                .map(it ->
                                                        inDoubt(state.id(), ": " + it.because())))
                                .stream());
    }

    /// Ignores fence devices. A device that is banned from the only active host is stopped, but can still fence.
    private static Stream<ClusterProblem> notRunning(ClusterStatus status) {
        return status.resources().stream()
                .filter(it -> it.kind() != PlacedResource.Kind.FENCE_DEVICE)
                .flatMap(it -> {
                    String note = it.note().map(": "::concat).orElse("");
                    return switch (it.state()) {
                        case RUNNING, DISABLED -> Stream.empty();
                        case UNHEALTHY ->
                                Stream.of(
                                        new ClusterProblem(
                                                Kind.UNHEALTHY,
                                                it.id(),
                                                "%s is unhealthy%s.".formatted(it.id(), note)));
                        case DOWN -> Stream.of(down(it.id(), "is down" + note));
                        case FAILED -> Stream.of(down(it.id(), "has failed" + note));
                        // In an idle cluster, no operation is left that would end these states.
                        case UNKNOWN, MIGRATING, STARTING, STOPPING ->
                                Stream.of(inDoubt(it.id(), note));
                    };
                });
    }

    /// Finds failed instances of running clones, such as the storage of a host that has just been rebooted.
    private static Stream<ClusterProblem> failedInstances(ClusterView view, ClusterStatus status) {
        return status.resources().stream()
                .filter(it ->
                        it.kind() == PlacedResource.Kind.CLONE
                                && it.state() == PlacedResource.State.RUNNING)
                .flatMap(clone ->
                        view.parts(clone.id()).stream()
                                .flatMap(it -> it.failures().stream())
                                .map(PrimitiveState.Failure::node)
                                .filter(host ->
                                        !clone.hosts().contains(host) && isActive(view, host))
                                .map(host ->
                                        down(
                                                clone.id(),
                                                "is down on " + host + " after a failure")));
    }

    private static boolean isActive(ClusterView view, NodeName host) {
        return view.host(host) instanceof HostState.Active;
    }

    /// Finds the resources that keep a drained host from being empty, and all others that the scheduler holds on a host.
    private static Stream<ClusterProblem> held(ClusterView view) {
        return Stream.concat(
                view.snapshot().hosts().stream()
                        .flatMap(host ->
                                view.host(host)
                                                instanceof
                                                HostState.Blocked(var remaining, _, _, _, _)
                                        ? remaining.stream()
                                                .map(it ->
                                                        held(
                                                                it.resource(),
                                                                host,
                                                                HostStateText.because(it)))
                                        : Stream.empty()),
                view.stays().stream()
                        .map(AdvisedAnswer::answer)
                        .map(it -> held(it.resource(), it.node(), it.because())));
    }

    private static ClusterProblem held(String resource, NodeName host, String because) {
        return new ClusterProblem(
                Kind.HELD, resource, "%s is held on %s: %s.".formatted(resource, host, because));
    }

    private static ClusterProblem down(String resource, String fact) {
        return new ClusterProblem(
                Kind.DOWN,
                resource,
                "%s %s. `systole why %1$s` shows the reason.".formatted(resource, fact));
    }

    private static ClusterProblem inDoubt(String resource, String note) {
        return new ClusterProblem(
                Kind.IN_DOUBT, resource, "%s is in doubt%s.".formatted(resource, note));
    }
}
