package io.systole.control.history;

import io.systole.control.history.Downtime.Cause;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Follows one resource through its operations: on which hosts it may run, and how it has ended once there is none. It does not
/// depend on what a later CIB still shows, because elections, clean-ups and lost hosts erase histories.
///
/// An operation without a result may have had its effect, and a failed migration may have arrived. So a host is ruled out only
/// by an answer, a stop or its loss.
final class ResourceTrace {
    /// What the source has answered since the latest `migrate_to`.
    private enum Source {
        UNANSWERED,
        STAYED,
        LEFT
    }

    private record PendingStop(Instant began, Presence of) {}

    private final String resource;
    private final Map<NodeName, Instant> lostHosts;
    private final Consumer<Downtime> ended;

    private final Map<NodeName, Presence> presences = new LinkedHashMap<>();
    private final PossibleEnds ends = new PossibleEnds();

    /// Each `migrate_to` without an arrival, by target. A new DC may begin a second one.
    private final Map<NodeName, PastOperation> departures = new LinkedHashMap<>();

    private Source source = Source.UNANSWERED;
    private final Map<NodeName, PendingStop> stops = new HashMap<>();

    /// The hosts on which a start has begun, and has not succeeded.
    private final Set<NodeName> starts = new HashSet<>();

    /// The targets on which `migrate_from` has not found the definition.
    private final Set<NodeName> withoutDefinition = new HashSet<>();

    /// Whether the monitor that said "not running" now reports an error, as for a resource that runs badly.
    private boolean isCrashInDoubt;

    /// @param lostHosts a view of the hosts that are lost or fenced, with the time
    /// @param ended receives each downtime at its end
    ResourceTrace(String resource, Map<NodeName, Instant> lostHosts, Consumer<Downtime> ended) {
        this.resource = resource;
        this.lostHosts = lostHosts;
        this.ended = ended;
    }

    /// Corrects what the operations of the first CIB have shown, which are only the last few. Earlier downtimes are left out.
    void beginOn(List<NodeName> activeHosts) {
        presences
                .entrySet()
                .removeIf(it ->
                        it.getValue() == Presence.RUNNING && !activeHosts.contains(it.getKey()));
        for (NodeName host : activeHosts)
            if (!starts.contains(host)) presences.putIfAbsent(host, Presence.RUNNING);
        ends.clear();
    }

    // ---- What is known.

    boolean runsOn(NodeName host) {
        return presences.get(host) == Presence.RUNNING;
    }

    boolean mayRunOn(NodeName host) {
        return presenceOn(host).mayRun() || starts.contains(host);
    }

    private Presence presenceOn(NodeName host) {
        return presences.getOrDefault(host, Presence.LEFTOVER);
    }

    private boolean mayRun() {
        return presences.values().stream().anyMatch(Presence::mayRun);
    }

    /// Returns what a stop on this host ends. Of the two ends of a migration, only one counts as [Presence#RUNNING]. Any other
    /// host does, because it may have an instance of a clone, or what a failed start has left.
    Presence stoppedOn(NodeName host) {
        PendingStop stop = stops.get(host);
        if (stop != null) return stop.of();
        Presence here = presences.getOrDefault(host, Presence.RUNNING);
        if (!here.mayRun()) return here;
        if (here == Presence.RUNNING)
            return source == Source.UNANSWERED && isKept(Presence.FOUND) && isSource(host)
                    ? Presence.LEFTOVER
                    : here;
        boolean isElsewhere = isKept(Presence.RUNNING) || ends.isLikely(Cause.LOST);
        return isElsewhere ? here.asLeftover() : Presence.RUNNING;
    }

    /// Returns whether a host has this presence, and is not being cleaned up.
    private boolean isKept(Presence presence) {
        return presences.keySet().stream()
                .filter(host -> presences.get(host) == presence)
                .map(stops::get)
                .anyMatch(stop -> stop == null || stop.of() == Presence.RUNNING);
    }

    private boolean isSource(NodeName host) {
        return departures.values().stream().anyMatch(it -> it.host().equals(host));
    }

    /// Returns the present downtime. A resource that is lost with the source of its migration counts as down until it is found.
    Optional<Downtime> downtime() {
        boolean mayRun =
                ends.isLikely(Cause.LOST) ? presences.containsValue(Presence.FOUND) : mayRun();
        return mayRun || isCrashInDoubt ? Optional.empty() : ends.downtime(resource);
    }

    // ---- Changes.

    void lose(NodeName host, Instant at) {
        stops.remove(host);
        starts.remove(host);
        end(host, Cause.LOST, at);
        isCrashInDoubt = false;
    }

    /// Processes the next operation.
    ///
    /// @param mayMiss whether the agent may say "not running" of a guest that runs
    /// @return the arrival of a migration, if this operation is the last of the probes that prove it
    Optional<PastOperation> follow(PastOperation operation, boolean mayMiss) {
        NodeName host = operation.host();
        if (operation.hasSucceeded()) withoutDefinition.remove(host);
        switch (operation.task()) {
            case Task.START -> start(operation);
            case Task.STOP -> stop(operation);
            case Task.MIGRATE_TO -> depart(operation);
            case Task.MIGRATE_FROM -> arrive(operation);
            case Task.MONITOR -> {
                if (operation.hasSucceeded()) found(operation);
                else if (!operation.saysStopped()) doubtCrash(operation);
                else if (!mayMiss && !withoutDefinition.contains(host)) missed(operation);
                return operation.isPending() ? Optional.empty() : inferArrival(operation);
            }
            default -> {}
        }
        return Optional.empty();
    }

    /// The cluster starts only what it takes for down, so the resource has ended wherever it was, though unseen.
    private void start(PastOperation start) {
        for (NodeName host : List.copyOf(presences.keySet())) {
            PendingStop stop = stops.remove(host);
            if (stop != null) end(host, Cause.STOPPED, stop.began());
            else if (presenceOn(host).isUnconfirmed()) presences.put(host, Presence.LEFTOVER);
            // A start where the resource runs, as without probes, changes nothing.
            else if (!host.equals(start.host())) end(host, Cause.UNKNOWN, start.began());
        }
        if (!runsOn(start.host())) presences.remove(start.host());
        departures.clear();
        isCrashInDoubt = false;
        starts.add(start.host());
        if (start.hasSucceeded()) confirm(start.host(), start);
    }

    private void stop(PastOperation stop) {
        NodeName host = stop.host();
        isCrashInDoubt = false;
        if (stop.isPending()) {
            stops.putIfAbsent(host, new PendingStop(stop.began(), stoppedOn(host)));
            if (source == Source.STAYED && presenceOn(host).isUnconfirmed()) ruleOut(host);
            return;
        }
        PendingStop first = stops.remove(host);
        if (!stop.hasSucceeded()) return;
        starts.remove(host);
        end(host, Cause.STOPPED, first == null ? stop.began() : first.began());
        presences.replace(host, Presence.LEFTOVER);
        departures.remove(host);
    }

    private void depart(PastOperation departure) {
        NodeName host = departure.host();
        NodeName target = departure.target();
        // A migration shows where the resource runs, if nothing else has shown it.
        if (!mayRun() && ends.isEmpty()) presences.put(host, Presence.RUNNING);
        if (departure.hasSucceeded()) moveTo(target, departure);
        else if (runsOn(target)) return; // A new DC has repeated a migration that has arrived.
        else {
            boolean mayArrive = presenceOn(host).mayRun() && !lostHosts.containsKey(target);
            presences.put(target, mayArrive ? Presence.POSSIBLE : Presence.LEFTOVER);
            // A migration that has outlasted its target has not arrived.
            if (!departure.isPending()) ends.ruleOut(target);
        }
        departures.put(target, departure);
        source = Source.UNANSWERED;
        // The source may report its success after the target is lost.
        Optional.ofNullable(lostHosts.get(target)).ifPresent(at -> lose(target, at));
    }

    private void arrive(PastOperation arrival) {
        boolean lacksDefinition = arrival.entry().exitCode() == ExitCode.NOT_INSTALLED;
        if (lacksDefinition) withoutDefinition.add(arrival.host());
        if (arrival.hasSucceeded() || lacksDefinition) moveTo(arrival.host(), arrival);
        if (arrival.hasSucceeded()) departures.clear();
    }

    private void moveTo(NodeName target, PastOperation migration) {
        presences.put(migration.source(), Presence.LEFTOVER);
        presences.values().removeIf(it -> it == Presence.RUNNING);
        confirm(target, migration);
    }

    /// Processes a monitor that says "running". A probe says that of a paused copy, too. A recurring monitor runs only where
    /// the cluster has the resource.
    private void found(PastOperation monitor) {
        NodeName host = monitor.host();
        stops.remove(host);
        if (isSource(host)) source = Source.STAYED;
        PastOperation departure = departures.get(host);
        if (monitor.isRecurring() || runsOn(host)) {
            // The guest may yet leave if its agent was killed.
            var stillCopying = new LinkedHashMap<>(presences);
            stillCopying.keySet().removeIf(it -> monitor.isRecurring() || !mayOutliveAgent(it));
            confirm(host, monitor);
            presences.putAll(stillCopying);
        } else if (departure != null) {
            boolean isCopy = source == Source.STAYED && !mayOutliveAgent(host);
            presences.put(host, isCopy ? Presence.INCOMPLETE_COPY : Presence.FOUND);
        } else if (!presences.containsKey(host) || !presences.containsValue(Presence.RUNNING))
            confirm(host, monitor);
    }

    private boolean mayOutliveAgent(NodeName target) {
        PastOperation departure = departures.get(target);
        return departure != null
                && (departure.isPending()
                        || departure.entry().status() == ExecutionStatus.TIMED_OUT.code());
    }

    /// Processes a monitor that says "not running".
    private void missed(PastOperation monitor) {
        NodeName host = monitor.host();
        isCrashInDoubt = false;
        starts.remove(host);
        if (isSource(host)) source = Source.LEFT;
        PendingStop stop = stops.remove(host);
        if (stop != null) end(host, Cause.STOPPED, stop.began());
        else if (runsOn(host)) end(host, Cause.CRASHED, monitor.began());
        else if (presences.containsKey(host)) presences.put(host, Presence.LEFTOVER);
        if (!mayOutliveAgent(host)) departures.remove(host);
    }

    private void doubtCrash(PastOperation monitor) {
        isCrashInDoubt |=
                monitor.isRecurring() && !monitor.isPending() && ends.isLikely(Cause.CRASHED);
    }

    /// Without a successful `migrate_from`, a migration has arrived once the resource is gone from its source, and a monitor
    /// has found it on the target.
    private Optional<PastOperation> inferArrival(PastOperation monitor) {
        for (PastOperation departure : departures.values()) {
            NodeName target = departure.target();
            boolean isFound =
                    presences.get(target) == Presence.FOUND
                            || (monitor.host().equals(target) && monitor.hasSucceeded());
            if (isFound && (source == Source.LEFT || departure.hasSucceeded())) {
                PastOperation arrival = monitor.asArrivalOf(departure);
                arrive(arrival);
                return Optional.of(arrival);
            }
        }
        return Optional.empty();
    }

    /// Notes that the resource runs on the host, which ends its downtime. That was real if the resource was stopped or a start
    /// has begun there. Otherwise it was a false alarm, a migration has arrived, or a lost host is back.
    private void confirm(NodeName host, PastOperation operation) {
        boolean wasStarted = starts.contains(host);
        downtime()
                .filter(it -> wasStarted || it.cause() == Cause.STOPPED)
                .ifPresent(it -> ended.accept(it.endedBy(operation)));
        ends.clear();
        starts.clear();
        isCrashInDoubt = false;
        presences.replaceAll((_, it) -> it.isUnconfirmed() ? it.asLeftover() : it);
        presences.put(host, Presence.RUNNING);
    }

    /// Notes that the host no longer has the resource, and that this is how it has ended if it was there.
    private void end(NodeName host, Cause cause, Instant at) {
        Presence was = presenceOn(host);
        boolean isMigrationEnd = was.isUnconfirmed() || isSource(host);
        if (!was.mayRun()) return;
        ruleOut(host);
        boolean isElsewhere =
                presences.containsValue(Presence.RUNNING)
                        && (was == Presence.RUNNING || source == Source.STAYED);
        if (!isElsewhere) ends.add(cause, host, at, /* wasLikely= */ was == Presence.RUNNING);
        // Only a migration leaves a leftover.
        if (!isMigrationEnd) presences.remove(host);
    }

    private void ruleOut(NodeName host) {
        presences.put(host, presenceOn(host).asLeftover());
    }
}
