package io.systole.control.request.change;

import io.systole.cib.status.ClusterShutdown;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.JobLimit;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.model.InstanceName;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.transition.Step;
import io.systole.transition.Timetable;
import io.systole.transition.TransitionGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Computes how long `systole shutdown` takes if each stop uses its whole timeout, and how far the timeouts of the VMs must be cut
/// to meet a deadline.
final class ShutdownDuration {
    /// With less, an agent has no time to end its guest even by force.
    static final Duration SHORTEST_STOP = Duration.ofSeconds(20);

    private static final Duration NO_LIMIT = Duration.ofDays(10);

    private final Snapshot cluster;
    private final TransitionGraph graph;
    private final Set<String> vms;
    private final Map<String, Integer> jobLimits = new HashMap<>();

    ShutdownDuration(Snapshot cluster) {
        this.cluster = cluster;
        this.graph =
                ShutdownSteps.begun(
                                cluster.afterRunningWork(),
                                /* powersOff= */ false,
                                Optional.empty())
                        .schedule()
                        .graph();
        this.vms = new HashSet<>(cluster.observe().configured().vms());
        int option =
                LenientParser.atLeast(cluster.observe().option("node-action-limit").orElse(""), 0);
        if (option > 0) cluster.hosts().forEach(it -> jobLimits.put(it.value(), option));
        for (HostReport<JobLimit> report : cluster.hostReports(JobLimit.TYPE))
            report.latest().ifPresent(it -> jobLimits.put(report.host().value(), it.jobs(option)));
    }

    Duration with(Optional<Duration> stopLimit) {
        return timetable(stopLimit.orElse(NO_LIMIT)).takes();
    }

    /// Returns the longest timeout of a VM that meets the deadline, but at least [#SHORTEST_STOP]; empty if none has to be cut.
    Optional<Duration> limitFor(Duration deadline) {
        if (with(Optional.empty()).compareTo(deadline) <= 0) return Optional.empty();
        long fits = SHORTEST_STOP.toSeconds();
        long tooLong = Math.min(deadline.toSeconds(), NO_LIMIT.toSeconds()) + 1;
        while (fits + 1 < tooLong) {
            long middle = (fits + tooLong) / 2;
            if (timetable(Duration.ofSeconds(middle)).takes().compareTo(deadline) <= 0)
                fits = middle;
            else tooLong = middle;
        }
        return Optional.of(Duration.ofSeconds(fits));
    }

    /// Returns the hosts that may run fewer stops at a time than is assumed.
    List<NodeName> hostsWithUnknownLimit() {
        return ShutdownSteps.markedHosts(cluster.document()).stream()
                .filter(it -> !jobLimits.containsKey(it.value()))
                .toList();
    }

    /// Returns the VMs whose timeout is longer than the limit.
    List<String> cutShortBy(Duration limit) {
        return graph.steps().stream()
                .filter(it -> !duration(it, limit).equals(duration(it, NO_LIMIT)))
                .map(ShutdownDuration::resource)
                .distinct()
                .toList();
    }

    /// Returns the resources in the order of their stops. Those of one list don't wait for each other, and a clone has the place
    /// of its last instance.
    List<List<String>> order() {
        var ranks = new LinkedHashMap<String, Duration>();
        for (var it :
                Timetable.of(
                                graph,
                                step -> Duration.ofSeconds(counts(step) ? 1 : 0),
                                _ -> Integer.MAX_VALUE)
                        .steps())
            if (counts(it.step())) ranks.put(resource(it.step()), it.begins());
        var order = new TreeMap<Duration, List<String>>();
        ranks.forEach((resource, rank) ->
                order.computeIfAbsent(rank, _ -> new ArrayList<>()).add(resource));
        return List.copyOf(order.values());
    }

    private Timetable timetable(Duration stopLimit) {
        return Timetable.of(
                graph,
                it -> duration(it, stopLimit),
                host -> jobLimits.getOrDefault(host, Integer.MAX_VALUE));
    }

    private Duration duration(Step step, Duration stopLimit) {
        if (!counts(step)) return Duration.ZERO;
        var timeout = Duration.ofMillis(LenientParser.atLeast(step.meta("timeout").orElse(""), 0));
        return vms.contains(resource(step)) && !ClusterShutdown.savesGuest(step.attributes())
                ? Collections.min(List.of(timeout, stopLimit))
                : timeout;
    }

    /// Notifications and the stops of fence devices take no time to speak of.
    private boolean counts(Step step) {
        return step.kind() == Step.Kind.RESOURCE
                && (step.operation().equals(Task.STOP) || step.operation().equals(Task.DEMOTE))
                && !cluster.cib().resources().isFenceDevice(resource(step));
    }

    private static String resource(Step step) {
        return InstanceName.base(step.resource().orElseThrow().id());
    }
}
