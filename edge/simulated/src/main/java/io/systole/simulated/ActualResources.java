package io.systole.simulated;

import io.systole.model.NodeName;
import io.systole.model.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks which resources really run on which hosts of the simulated cluster, and counts their starts, stops and outages. The
/// CIB may show something else.
///
/// A *copy* is one resource on one host. During a live migration the copy on the target is paused, and does not count as running.
public final class ActualResources {
    /// Follows the lives of the guests.
    public interface Listener {
        default void starting(String resource, NodeName host) {}

        default void started(String resource, NodeName host) {}

        /// The guest has stopped or migrated away, while its host was up.
        default void released(String resource) {}
    }

    private sealed interface Copy {
        /// @param guest identifies the guest that the resource's parameters named at its start
        record Running(Role role, String guest) implements Copy {}

        record Paused() implements Copy {}
    }

    private static final class MutableCounters {
        int starts;
        int migrations;
        int stops;
        int crashes;

        /// How often a second copy or guest was started while the first one still ran.
        int twice;

        int outages;
        Duration interrupted = Duration.ZERO;
        @Nullable Instant downSince;

        void down(Instant at) {
            outages++;
            downSince = at;
        }

        void up(Instant at) {
            if (downSince != null) interrupted = interrupted.plus(Duration.between(downSince, at));
            downSince = null;
        }
    }

    private final Set<String> single;
    private final Map<String, Map<NodeName, Copy>> copies = new LinkedHashMap<>();
    private final Map<String, MutableCounters> countersByResource = new LinkedHashMap<>();

    private final Runnable changed;
    private Listener listener = new Listener() {};

    /// @param single  resources of which only one copy may run
    /// @param changed called before a copy begins, ends or moves
    ActualResources(Set<String> single, Runnable changed) {
        this.changed = changed;
        this.single = Set.copyOf(single);
    }

    public boolean runs(String resource, NodeName host) {
        return copies(resource).get(host) instanceof Copy.Running;
    }

    public Role role(String resource, NodeName host) {
        return copies(resource).get(host) instanceof Copy.Running(var role, _)
                ? role
                : Role.STOPPED;
    }

    /// Whether an agent finds the resource there: agents report a paused copy as running.
    public boolean isThere(String resource, NodeName host) {
        return copies(resource).containsKey(host);
    }

    /// Whether a copy runs on the host that was started with parameters that name another guest.
    boolean runsOtherThan(String guest, String resource, NodeName host) {
        return copies(resource).get(host) instanceof Copy.Running running
                && !running.guest().equals(guest);
    }

    public List<NodeName> hosts(String resource) {
        return copies(resource).keySet().stream().filter(host -> runs(resource, host)).toList();
    }

    public Optional<NodeName> host(String resource) {
        return hosts(resource).stream().findFirst();
    }

    public List<String> on(NodeName host) {
        return copies.keySet().stream().filter(resource -> runs(resource, host)).toList();
    }

    public ResourceCounters counters(String resource, Instant now) {
        MutableCounters tally = countersOf(resource);
        Duration open =
                tally.downSince == null ? Duration.ZERO : Duration.between(tally.downSince, now);
        return new ResourceCounters(
                tally.starts,
                tally.migrations,
                tally.stops,
                tally.crashes,
                tally.twice,
                tally.outages,
                tally.interrupted.plus(open));
    }

    // ---- Changes.

    public void listen(Listener newListener) {
        listener = newListener;
    }

    void beginStart(String resource, NodeName host) {
        listener.starting(resource, host);
    }

    /// Starts a copy. If a guest with former parameters was never stopped there, the resource counts as running twice.
    void start(String resource, String guest, NodeName host, Instant at) {
        changed.run();
        if (runsOtherThan(guest, resource, host)) countersOf(resource).twice++;
        else if (runs(resource, host)) return;
        copies(resource).put(host, new Copy.Running(Role.STARTED, guest));
        MutableCounters tally = countersOf(resource);
        tally.starts++;
        listener.started(resource, host);
        tally.up(at);
        if (single.contains(resource) && hosts(resource).size() > 1) tally.twice++;
    }

    /// Starts a further copy of the same guest outside the cluster's control. It is not counted as a start.
    void startByHand(String resource, String guest, NodeName host, Instant at) {
        changed.run();
        copies(resource).put(host, new Copy.Running(Role.STARTED, guest));
        countersOf(resource).up(at);
    }

    void setRole(String resource, NodeName host, Role role) {
        if (copies(resource).get(host) instanceof Copy.Running running)
            copies(resource).put(host, new Copy.Running(role, running.guest()));
    }

    void stop(String resource, NodeName host, Instant at) {
        changed.run();
        if (!(copies(resource).remove(host) instanceof Copy.Running)) return;
        MutableCounters tally = countersOf(resource);
        tally.stops++;
        listener.released(resource);
        if (hosts(resource).isEmpty()) tally.down(at);
    }

    void crash(String resource, NodeName host, Instant at) {
        changed.run();
        if (!(copies(resource).remove(host) instanceof Copy.Running)) return;
        MutableCounters tally = countersOf(resource);
        tally.crashes++;
        if (hosts(resource).isEmpty()) tally.down(at);
    }

    void losePower(NodeName host, Instant at) {
        for (String resource : List.copyOf(copies.keySet())) crash(resource, host, at);
    }

    void addPausedCopy(String resource, NodeName target) {
        copies(resource).putIfAbsent(target, new Copy.Paused());
    }

    void removePausedCopy(String resource, NodeName target) {
        if (copies(resource).get(target) instanceof Copy.Paused) copies(resource).remove(target);
    }

    /// Moves the running copy to the target without interruption.
    void migrate(String resource, NodeName source, NodeName target) {
        changed.run();
        Copy running = copies(resource).remove(source);
        if (!(running instanceof Copy.Running))
            throw new IllegalStateException(resource + " does not run on " + source);
        copies(resource).put(target, running);
        countersOf(resource).migrations++;
        listener.released(resource);
    }

    private Map<NodeName, Copy> copies(String resource) {
        return copies.computeIfAbsent(resource, _ -> new LinkedHashMap<>());
    }

    private MutableCounters countersOf(String resource) {
        return countersByResource.computeIfAbsent(resource, _ -> new MutableCounters());
    }
}
