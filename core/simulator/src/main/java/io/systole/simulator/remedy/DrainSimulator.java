package io.systole.simulator.remedy;

import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds out whether a remedy makes a later drain worse. Each host is drained alone, with the others in service.
final class DrainSimulator {
    /// The budget for simulated drains, as the number of hosts times the number of resources.
    private static final int MOST_TRIED = 2_000;

    /// @param remaining the resources that can't leave the host
    /// @param down      the resources that ran before the drain, and do not run after it, except fence devices
    private record Drain(Set<String> remaining, Set<String> down) {
        boolean isClean() {
            return remaining.isEmpty() && down.isEmpty();
        }
    }

    private final Schedule original;
    private final List<NodeName> hosts;
    private final List<NodeName> drained;
    private final int mostHosts;

    /// The result of each host's drain without any remedy.
    private final Map<NodeName, Drain> drainsWithoutRemedy = new HashMap<>();

    private @Nullable Schedule planAtRest;

    DrainSimulator(Schedule original) {
        this.original = original;
        Explanation plan = original.explanation();
        var online =
                plan.observation().status().nodes().stream()
                        .filter(it -> it.isOnline() && it.kind() != NodeStatus.Kind.GUEST)
                        .toList();
        this.hosts = online.stream().map(NodeStatus::name).toList();
        this.drained = hosts.stream().filter(plan::isDrained).toList();
        this.mostHosts = Math.max(1, MOST_TRIED / Math.max(1, plan.outcomes().size()));
    }

    /// Returns the number of hosts whose drain the budget leaves out.
    int untriedHosts() {
        return Math.max(0, hosts.size() - mostHosts);
    }

    /// Whether the remedy makes the drain of some host worse. Resources that run only thanks to the remedy do not count.
    ///
    /// @param tried   the plan with the remedy
    /// @param likely  the hosts to simulate first, because the budget may not cover all
    /// @param mayHold whether the remedy is meant to keep a resource on its host, because the drain would leave it stopped
    boolean worsens(Schedule tried, List<NodeName> likely, boolean mayHold) {
        Schedule changed = new TransitionForecast(tried).last();
        return Stream.concat(likely.stream().filter(hosts::contains), hosts.stream())
                .distinct()
                .limit(mostHosts)
                .anyMatch(host -> isWorse(simulateDrain(changed, host), host, mayHold));
    }

    /// Compares a drain with the remedy to the same drain without it. A drain that was blocked anyway can't get worse. Any
    /// other is worse if a running resource now blocks it, or if it leaves more resources down.
    private boolean isWorse(Drain withRemedy, NodeName host, boolean mayHold) {
        if (withRemedy.isClean()) return false;
        Drain before =
                drainsWithoutRemedy.computeIfAbsent(host, _ -> simulateDrain(planAtRest(), host));
        Set<String> running = active(planAtRest(), _ -> true);
        // A resource on a lost host is down whatever the remedy does.
        Set<String> reachable = active(planAtRest(), it -> !planAtRest().explanation().isLost(it));
        boolean wasBlocked = !before.remaining().isEmpty();
        boolean isBlocked = !Collections.disjoint(withRemedy.remaining(), running);
        // The remedy is meant to hold, and holds a resource that the drain would otherwise leave
        // down.
        boolean isBlockIntended =
                mayHold && !Collections.disjoint(before.down(), withRemedy.remaining());
        boolean leavesMoreDown =
                withRemedy.down().stream().filter(reachable::contains).count()
                        > before.down().size();
        return !wasBlocked && ((isBlocked && !isBlockIntended) || leavesMoreDown);
    }

    /// Returns the plan of the cluster at rest, without any remedy.
    private Schedule planAtRest() {
        if (planAtRest == null) planAtRest = new TransitionForecast(original).last();
        return planAtRest;
    }

    /// Returns the first plan for the drain of this host, with all other drains ended.
    Schedule plan(Schedule.Input cluster, NodeName host) {
        var events = new ArrayList<Modification>();
        for (NodeName other : drained)
            events.add(new Modification.Standby(other.value(), Modification.Switch.OFF));
        events.add(new Modification.Standby(host.value(), Modification.Switch.ON));
        return cluster.with(Simulation.modified(cluster.cib(), events, cluster.now())).schedule();
    }

    private Drain simulateDrain(Schedule cluster, NodeName host) {
        Schedule first = plan(cluster.input(), host);
        Drain drain = result(cluster, first, host);
        // What the first transition leaves behind or down may be resolved by a later one.
        return drain.isClean()
                ? drain
                : result(cluster, new TransitionForecast(first).last(), host);
    }

    private static Drain result(Schedule cluster, Schedule plan, NodeName host) {
        Set<String> down = active(cluster, _ -> true);
        down.removeAll(active(plan, _ -> true));
        down.removeIf(plan.input().cib().resources()::isFenceDevice);
        return new Drain(active(plan, host::equals), down);
    }

    /// Returns the resources that run on matching nodes after the plan.
    private static Set<String> active(Schedule plan, Predicate<NodeName> where) {
        return plan.explanation().outcomes().stream()
                .filter(it -> it.after().stream().anyMatch(where))
                .map(Outcome::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
