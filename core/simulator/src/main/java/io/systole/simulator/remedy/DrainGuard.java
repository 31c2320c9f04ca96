package io.systole.simulator.remedy;

import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.simulator.Modification;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.forecast.WorkMeter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out whether a remedy makes a later drain worse. Each host is drained alone, with the others in service.
final class DrainGuard {
    /// After this much work for one remedy, no further host is tried.
    private static final int MOST_WORK = 1_200;

    /// @param untriedHosts how many the budget has left out
    record Verdict(boolean isWorse, int untriedHosts) {}

    /// @param remaining the resources that can't leave the host
    /// @param down      the resources that ran before the drain, and do not run after it, except fence devices
    private record Drain(Set<String> remaining, Set<String> down) {
        boolean isClean() {
            return remaining.isEmpty() && down.isEmpty();
        }
    }

    private final Forecast original;
    private final Supplier<Forecast> withoutRemedy;
    private final WorkMeter meter;
    private final List<NodeName> hosts;
    private final List<NodeName> drained;

    /// The result of each host's drain without any remedy.
    private final Map<NodeName, Drain> drainsWithoutRemedy = new HashMap<>();

    /// @param withoutRemedy like `original`, but its work counts on the meter
    DrainGuard(Forecast original, Supplier<Forecast> withoutRemedy, WorkMeter meter) {
        this.original = original;
        this.withoutRemedy = withoutRemedy;
        this.meter = meter;
        Explanation plan = original.first().explanation();
        hosts =
                plan.observation().status().nodes().stream()
                        .filter(it -> it.isOnline() && it.kind() != NodeStatus.Kind.GUEST)
                        .map(NodeStatus::name)
                        .toList();
        drained = hosts.stream().filter(plan::isDrained).toList();
    }

    /// Whether the remedy makes the drain of some host worse. Resources that run only thanks to the remedy do not count.
    ///
    /// @param tried   the forecast with the remedy
    /// @param likely  the hosts to try first, because the budget may not cover all
    /// @param mayHold whether the remedy is meant to keep a resource on its host, because the drain would leave it stopped
    Verdict judge(Forecast tried, List<NodeName> likely, boolean mayHold) {
        Forecast atRest = tried.afterwards();
        // A resource on a lost host is down whatever the remedy does.
        Set<String> running = active(original.last(), _ -> true);
        long started =
                active(atRest.first(), _ -> true).stream()
                        .filter(it ->
                                !running.contains(it)
                                        && !atRest.start().cib().resources().isFenceDevice(it))
                        .count();
        long limit = meter.work() + MOST_WORK;
        var left =
                new ArrayDeque<>(
                        Stream.concat(likely.stream().filter(hosts::contains), hosts.stream())
                                .distinct()
                                .toList());
        boolean isWorse = false;
        while (!isWorse && !left.isEmpty() && meter.work() < limit) {
            NodeName host = left.removeFirst();
            isWorse = isWorse(drain(atRest, host), host, started, mayHold);
        }
        return new Verdict(isWorse, left.size());
    }

    /// Compares a drain with the remedy to the same drain without it. A drain that was blocked anyway can't get worse. Any
    /// other is worse if a running resource now blocks it, or if it leaves more resources down.
    private boolean isWorse(Drain withRemedy, NodeName host, long started, boolean mayHold) {
        if (withRemedy.isClean()) return false;
        Drain before =
                drainsWithoutRemedy.computeIfAbsent(
                        host, _ -> drain(withoutRemedy.get().afterwards(), host));
        Set<String> running = active(original.last(), _ -> true);
        boolean wasBlocked = !before.remaining().isEmpty();
        boolean isBlocked = !Collections.disjoint(withRemedy.remaining(), running);
        // The remedy is meant to hold, and holds a resource that the drain would otherwise leave
        // down.
        boolean isBlockIntended =
                mayHold && !Collections.disjoint(before.down(), withRemedy.remaining());
        // What runs only thanks to the remedy needs room, too, and may get that of another.
        boolean leavesMoreDown = withRemedy.down().size() - started > before.down().size();
        return !wasBlocked && ((isBlocked && !isBlockIntended) || leavesMoreDown);
    }

    /// Returns the forecast for the drain of this host, with all other drains ended.
    Forecast drainOf(NodeName host, Forecast cluster) {
        var events = new ArrayList<Modification>();
        for (NodeName other : drained)
            events.add(new Modification.Standby(other.value(), Modification.Switch.OFF));
        events.add(new Modification.Standby(host.value(), Modification.Switch.ON));
        return cluster.supposing(events);
    }

    private Drain drain(Forecast atRest, NodeName host) {
        Schedule end = drainOf(host, atRest).last();
        Set<String> down = active(atRest.first(), _ -> true);
        down.removeAll(active(end, _ -> true));
        down.removeIf(end.input().cib().resources()::isFenceDevice);
        return new Drain(active(end, host::equals), down);
    }

    /// Returns the resources that run on matching nodes when the last plan of a forecast is made.
    private static Set<String> active(Schedule last, Predicate<NodeName> where) {
        return last.explanation().outcomes().stream()
                .filter(it ->
                        it.before().stream()
                                .anyMatch(where.and(node -> !last.explanation().isLost(node))))
                .map(Outcome::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
