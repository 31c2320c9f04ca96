package io.systole.simulator.remedy;

import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.explain.Explanation;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.observe.NodeStatus;
import io.systole.simulator.Modification;
import io.systole.simulator.Simulation;
import io.systole.simulator.TransitionForecast;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out whether a remedy makes a later drain worse. Each host is drained alone, with the others in service.
final class DrainTrials {
    /// Hosts times resources up to which each host is tried.
    private static final int MOST_TRIED = 2_000;

    /// @param remaining what can't leave the host
    /// @param down      what leaves it, or another host, and does not run again
    private record Drain(Set<String> remaining, Set<String> down) {}

    private final Schedule original;
    private final List<NodeName> hosts;
    private final List<NodeName> drained;
    private final Set<String> running;
    private final int mostHosts;
    private final Map<NodeName, Drain> without = new HashMap<>();

    DrainTrials(Schedule original) {
        this.original = original;
        Explanation plan = original.explanation();
        var online =
                plan.observation().status().nodes().stream()
                        .filter(it -> it.isOnline() && it.kind() != NodeStatus.Kind.GUEST)
                        .toList();
        this.hosts = online.stream().map(NodeStatus::name).toList();
        this.drained = hosts.stream().filter(plan::isDrained).toList();
        var outcomes = plan.outcomes();
        this.running =
                outcomes.stream()
                        .filter(Outcome::healthy)
                        .map(Outcome::name)
                        .collect(Collectors.toSet());
        this.mostHosts = Math.max(1, MOST_TRIED / Math.max(1, outcomes.size()));
    }

    int untriedHosts() {
        return Math.max(0, hosts.size() - mostHosts);
    }

    /// What runs only thanks to the remedy does not count.
    ///
    /// @param likely  the hosts to begin with
    /// @param mayHold the remedy says that a resource shall stay where the drain would leave it stopped
    boolean worsens(Schedule tried, List<NodeName> likely, boolean mayHold) {
        Schedule.Input changed = after(tried);
        return Stream.concat(likely.stream().filter(hosts::contains), hosts.stream())
                .distinct()
                .limit(mostHosts)
                .anyMatch(host -> {
                    Drain with = drain(changed, host);
                    if (with.remaining().isEmpty() && with.down().isEmpty()) return false;
                    Drain before = without.computeIfAbsent(host, _ -> drain(after(original), host));
                    boolean blocks =
                            before.remaining().isEmpty()
                                    && !with.remaining().isEmpty()
                                    && !(mayHold
                                            && !Collections.disjoint(
                                                    before.down(), with.remaining()));
                    return blocks
                            || (before.remaining().isEmpty()
                                    && with.down().size() > before.down().size());
                });
    }

    private static Schedule.Input after(Schedule plan) {
        return plan.graph().hasWork() ? plan.input().with(Simulation.after(plan)) : plan.input();
    }

    Schedule plan(Schedule.Input cluster, NodeName host) {
        var events = new ArrayList<Modification>();
        for (NodeName other : drained)
            events.add(new Modification.Standby(other.value(), Modification.Switch.OFF));
        events.add(new Modification.Standby(host.value(), Modification.Switch.ON));
        return cluster.with(Simulation.modified(cluster.cib(), events, cluster.now())).schedule();
    }

    private Drain drain(Schedule.Input cluster, NodeName host) {
        Schedule first = plan(cluster, host);
        Drain drain = result(first, host);
        return drain.remaining().isEmpty() && drain.down().isEmpty()
                ? drain
                : result(new TransitionForecast(first).last(), host);
    }

    private Drain result(Schedule plan, NodeName host) {
        var remaining = new TreeSet<String>();
        var down = new TreeSet<>(running);
        for (Outcome it : plan.explanation().outcomes()) {
            if (it.after().contains(host) && running.contains(it.name())) remaining.add(it.name());
            if (!it.after().isEmpty()) down.remove(it.name());
        }
        down.removeIf(plan.input().cib().resources()::isFenceDevice);
        return new Drain(remaining, down);
    }
}
