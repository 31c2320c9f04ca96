package io.systole.control.assessment.risk;

import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.transfer.ShutdownDeadline;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.transition.Step;
import io.systole.transition.Timetable;
import io.systole.transition.TransitionGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Timeouts that don't fit into the deadline around them.
sealed interface DeadlineRisk extends Risk {
    /// The stops on a host, alone or one after another, may outlast `shutdown-escalation`.
    ///
    /// @param subjects the longest chain of stops
    record SlowShutdown(NodeName host, List<String> subjects, Duration takes, Duration allowed)
            implements DeadlineRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            Duration allowed =
                    ShutdownDeadline.escalation(cluster.observed().option("shutdown-escalation"));
            // What can't migrate is stopped, and so are the VMs that depend on it. Most clusters
            // need no plan to rule that out.
            var graph = new DependencyGraph(cluster.snapshot().cib());
            List<PrimitiveState> running =
                    cluster.observed().primitives().stream()
                            .filter(it -> !it.nodes().isEmpty())
                            .toList();
            Set<String> fixed =
                    running.stream()
                            .filter(it -> !it.migratable() && !graph.isCloned(it.id()))
                            .map(PrimitiveState::id)
                            .collect(Collectors.toSet());
            List<PrimitiveState> stopped =
                    running.stream()
                            .filter(it ->
                                    !it.migratable()
                                            || graph.needs(it.id()).anyMatch(fixed::contains))
                            .toList();
            var timeouts = new HashMap<String, Duration>();
            stopped.forEach(it -> timeouts.computeIfAbsent(it.id(), id -> timeout(id, cluster)));
            boolean mayBeSlow =
                    stopped.stream()
                            .map(PrimitiveState::id)
                            .distinct()
                            .anyMatch(last ->
                                    Stream.concat(Stream.of(last), graph.startsAfter(last))
                                                    .map(it ->
                                                            timeouts.getOrDefault(
                                                                    it, Duration.ZERO))
                                                    .reduce(Duration.ZERO, Duration::plus)
                                                    .compareTo(allowed)
                                            >= 0);
            return cluster.online().stream()
                    .filter(_ -> mayBeSlow)
                    .flatMap(it -> of(it, allowed, cluster.snapshot()));
        }

        private static Duration timeout(String resource, AssessedCluster cluster) {
            return cluster.observed()
                    .timeout(resource, Task.STOP)
                    .plus(cluster.observed().timeout(resource + ":0", Task.STOP));
        }

        private static Stream<Risk> of(NodeName host, Duration allowed, Snapshot cluster) {
            TransitionGraph graph =
                    cluster.withTransient(
                                    host, "shutdown", Long.toString(cluster.now().getEpochSecond()))
                            .schedule()
                            .graph();
            var migrating =
                    graph.steps().stream()
                            .filter(it -> it.operation().equals(Task.MIGRATE_TO))
                            .map(Step::resource)
                            .collect(Collectors.toSet());
            var steps =
                    Timetable.of(
                                    graph,
                                    it ->
                                            it.kind() == Step.Kind.RESOURCE
                                                            && it.operation().equals(Task.STOP)
                                                            && !migrating.contains(it.resource())
                                                    ? Duration.ofMillis(
                                                            LenientParser.atLeast(
                                                                    it.meta("timeout").orElse(""),
                                                                    0))
                                                    : Duration.ZERO,
                                    _ -> Integer.MAX_VALUE)
                            .steps()
                            .stream()
                            .filter(it -> !it.ends().equals(it.begins()))
                            .toList();
            Duration takes =
                    steps.stream()
                            .map(Timetable.TimedStep::ends)
                            .max(Comparator.naturalOrder())
                            .orElse(Duration.ZERO);
            var chain = new ArrayList<String>();
            Duration end = takes;
            for (var it : steps.reversed())
                if (it.ends().equals(end)) {
                    chain.addFirst(InstanceName.base(it.resource()));
                    end = it.begins();
                }
            return Risk.when(
                    takes.compareTo(allowed) > 0, new SlowShutdown(host, chain, takes, allowed));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the stop of %s may take %s, but shutdown-escalation allows %s"
                            .formatted(
                                    String.join(", then ", subjects), text(takes), text(allowed)),
                    "A plain reboot of %s can get it fenced. Drain it first, shorten the stop timeouts, or raise that option, and TimeoutStopSec of pacemaker.service with it."
                            .formatted(host),
                    cluster.checked(it ->
                            it.option(
                                    "shutdown-escalation",
                                    takes.plus(takes.dividedBy(4)).toMinutes() + 1 + "min")));
        }

        private static String text(Duration time) {
            return new Interval(time.toMillis()).readable();
        }
    }

    /// The agent `Xen` waits for its `shutdown_timeout`, whatever the timeout of the stop is.
    record LongWait(List<String> subjects) implements DeadlineRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.guests(vm ->
                            cluster.parameters(vm)
                                    .limit(1)
                                    .anyMatch(it ->
                                            it.containsKey("shutdown_timeout")
                                                    && LenientParser.atLeast(
                                                                    it.get("shutdown_timeout"), 0)
                                                            >= cluster.observed()
                                                                    .timeout(vm, Task.STOP)
                                                                    .toSeconds())),
                    LongWait::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return new Description(
                    "the shutdown_timeout of %s does not fit into the stop timeout"
                            .formatted(NameList.and(subjects)),
                    "If the guest ignores the shutdown, the stop fails before the agent ends it by force, and the host is fenced. Make the stop timeout half as long again as that parameter.");
        }
    }
}
