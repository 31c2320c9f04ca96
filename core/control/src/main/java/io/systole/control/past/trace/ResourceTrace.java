package io.systole.control.past.trace;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.cib.status.OperationHistories;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.past.trace.Downtime.Cause;
import io.systole.control.past.trace.OpenMigrations.Source;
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
public final class ResourceTrace {
    private record PendingStop(Instant began, Presence of) {}

    private final String resource;
    private final Map<NodeName, Instant> lostHosts;
    private final Set<NodeName> leftHosts;
    private final Consumer<Downtime> ended;

    private final Map<NodeName, Presence> presences = new LinkedHashMap<>();
    private final PossibleEnds ends = new PossibleEnds();

    private final OpenMigrations migrations = new OpenMigrations();
    private final Map<NodeName, PendingStop> stops = new HashMap<>();

    /// The starts that have begun, and have not succeeded.
    private final Map<NodeName, PastOperation> starts = new HashMap<>();

    /// The targets on which `migrate_from` has not found the definition.
    private final Set<NodeName> withoutDefinition = new HashSet<>();

    /// When an agent that could not look for the resource has said "not running", since the resource was last seen running.
    private final Map<NodeName, Instant> denials = new HashMap<>();

    /// @param lostHosts a view of the hosts that are lost or fenced, with the time
    /// @param leftHosts a view of those that have shut down
    /// @param ended receives each downtime at its end
    ResourceTrace(
            String resource,
            Map<NodeName, Instant> lostHosts,
            Set<NodeName> leftHosts,
            Consumer<Downtime> ended) {
        this.resource = resource;
        this.lostHosts = lostHosts;
        this.leftHosts = leftHosts;
        this.ended = ended;
    }

    /// Corrects what the operations of the first CIB have shown, which are only the last few. Earlier downtimes are left out.
    void beginOn(List<NodeName> activeHosts) {
        presences
                .entrySet()
                .removeIf(it ->
                        it.getValue() == Presence.RUNNING && !activeHosts.contains(it.getKey()));
        for (NodeName host : activeHosts)
            if (!starts.containsKey(host)) presences.putIfAbsent(host, Presence.RUNNING);
        ends.clear();
    }

    // ---- What is known.

    boolean runsOn(NodeName host) {
        return presences.get(host) == Presence.RUNNING;
    }

    boolean mayRunOn(NodeName host) {
        return presenceOn(host).mayRun() || starts.containsKey(host) || ends.isDoubtedOn(host);
    }

    private Presence presenceOn(NodeName host) {
        return presences.getOrDefault(host, Presence.LEFTOVER);
    }

    private boolean mayRun() {
        return presences.values().stream().anyMatch(Presence::mayRun);
    }

    /// Returns what a stop on this host ends. Of the two ends of a migration, only one counts as [Presence#RUNNING]. Any other
    /// host does, because it may have an instance of a clone, or what a failed start has left.
    public Presence stoppedOn(NodeName host) {
        PendingStop stop = stops.get(host);
        if (stop != null) return stop.of();
        Presence here = presences.getOrDefault(host, Presence.RUNNING);
        if (!here.mayRun()) return here;
        if (here == Presence.RUNNING)
            return migrations.source() == Source.UNANSWERED
                            && isKept(Presence.FOUND)
                            && migrations.isSource(host)
                    ? Presence.LEFTOVER
                    : here;
        boolean isElsewhere = isKept(Presence.RUNNING) || ends.isLikely(Cause.LOST);
        return isElsewhere ? here.asLeftover() : Presence.RUNNING;
    }

    /// Returns whether a host has this presence, and is not being cleaned up.
    private boolean isKept(Presence presence) {
        return presences.keySet().stream()
                .filter(host -> presences.get(host) == presence)
                .anyMatch(host -> !stops.containsKey(host) || stoppedOn(host) == Presence.RUNNING);
    }

    /// Returns the present downtime. A resource that is lost with the source of its migration counts as down until it is found.
    public Optional<Downtime> downtime() {
        boolean mayRun =
                ends.isLikely(Cause.LOST) ? presences.containsValue(Presence.FOUND) : mayRun();
        return mayRun ? Optional.empty() : ends.downtime(resource);
    }

    // ---- Changes.

    void retainHosts(Set<NodeName> hosts) {
        presences.keySet().retainAll(hosts);
        withoutDefinition.retainAll(hosts);
    }

    void lose(NodeName host, Instant at) {
        stops.remove(host);
        starts.remove(host);
        end(host, Cause.LOST, at);
        // What a probe has found during the copy was not the guest yet.
        for (NodeName target : migrations.stillCopyingFrom(host))
            presences.replace(target, Presence.FOUND, Presence.POSSIBLE);
    }

    /// Notes the running migrations that this CIB no longer shows, as after the restart of a controller.
    void noteErasures(Element document) {
        migrations.noteErasures(departure ->
                !lostHosts.containsKey(departure.host())
                        && CibValues.isOnline(document, departure.host())
                        && OperationHistories.of(document)
                                .entries(departure.host().value(), resource)
                                .stream()
                                .noneMatch(it -> it.is(Task.MIGRATE_TO)));
    }

    /// Forgets a migration to the host, unless its source has reported success.
    void forgetMigrationTo(NodeName host) {
        if (migrations.to(host).filter(PastOperation::hasSucceeded).isEmpty())
            migrations.remove(host);
    }

    /// An unmanaged resource may keep running on a host that has left. But no probe will show whether a migration has arrived.
    void leave(NodeName host, Instant at) {
        if (ends.isDoubtedOn(host)) ends.trustCrash();
        if (!presenceOn(host).isUnconfirmed()) return;
        if (migrations.source() == Source.STAYED) ruleOut(host);
        else end(host, Cause.UNKNOWN, at);
    }

    /// Processes the current report of a hypervisor, which can distinguish the guest from a paused copy.
    void follow(NodeName host, DomainState state, Instant at) {
        if (state == DomainState.RUNNING) {
            migrations.answer(host, Source.STAYED);
            Optional<PastOperation> departure = migrations.to(host);
            if (departure.isEmpty()) confirm(host, at);
            else {
                moveTo(host, departure.get(), at);
                migrations.answer(departure.get().host(), Source.LEFT);
            }
        } else if (state == DomainState.INCOMPLETE) {
            if (runsOn(host)) end(host, Cause.CRASHED, at);
            else if (migrations.mayContinueTo(host) && presences.containsValue(Presence.RUNNING))
                return;
            presences.put(host, Presence.INCOMPLETE_COPY);
        }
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
                if (mayMiss) denials.putIfAbsent(host, operation.began());
                if (operation.hasSucceeded()) found(operation);
                else if (operation.isPending()) return Optional.empty();
                else if (!operation.saysStopped()) {
                    if (operation.isRecurring() && !operation.saysAbsent()) ends.doubtCrash(host);
                } else if (ends.isDoubtedOn(host)
                        || (!mayMiss && !withoutDefinition.contains(host))) missed(operation);
                return inferArrival(operation);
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
            else if (denials.containsKey(host) && start.hasSucceeded())
                end(host, Cause.UNKNOWN, denials.get(host));
            // A start where the resource runs, as without probes, changes nothing.
            else if (!host.equals(start.host())) end(host, Cause.UNKNOWN, start.began());
        }
        if (!runsOn(start.host())) presences.remove(start.host());
        migrations.clear();
        ends.trustCrash();
        starts.put(start.host(), start);
        if (start.hasSucceeded()) confirm(start.host(), start.ended());
    }

    private void stop(PastOperation stop) {
        NodeName host = stop.host();
        if (stop.isPending()) {
            stops.putIfAbsent(host, new PendingStop(stop.began(), stoppedOn(host)));
            if (migrations.source() == Source.STAYED && presenceOn(host).isUnconfirmed())
                ruleOut(host);
            return;
        }
        PendingStop first = stops.remove(host);
        if (!stop.hasSucceeded()) return;
        // A start whose result was lost may have worked, or not.
        PastOperation start = starts.get(host);
        boolean mayHaveStarted = start != null && start.isPending() && !runsOn(host);
        if (start != null && mayHaveStarted) confirm(host, start.ended());
        starts.remove(host);
        end(
                host,
                mayHaveStarted ? Cause.UNKNOWN : Cause.STOPPED,
                first == null ? stop.began() : first.began());
        presences.replace(host, Presence.LEFTOVER);
        migrations.remove(host);
    }

    private void depart(PastOperation departure) {
        NodeName host = departure.host();
        NodeName target = departure.target();
        // A migration shows where the resource runs, if nothing else has shown it.
        if (!mayRun() && ends.isEmpty()) presences.put(host, Presence.RUNNING);
        if (departure.hasSucceeded()) moveTo(target, departure, departure.ended());
        else if (runsOn(target)) return; // A new DC has repeated a migration that has arrived.
        else {
            boolean mayArrive =
                    presenceOn(host).mayRun()
                            && !lostHosts.containsKey(target)
                            && !leftHosts.contains(target);
            presences.put(target, mayArrive ? Presence.POSSIBLE : Presence.LEFTOVER);
            // A migration that has outlasted its target has not arrived.
            if (!departure.isPending()) ends.ruleOut(target);
        }
        migrations.add(departure);
        // The source may report its success after the target is lost.
        Optional.ofNullable(lostHosts.get(target)).ifPresent(at -> lose(target, at));
    }

    private void arrive(PastOperation arrival) {
        boolean lacksDefinition = arrival.entry().exitCode() == ExitCode.NOT_INSTALLED;
        if (lacksDefinition) withoutDefinition.add(arrival.host());
        if (arrival.hasSucceeded() || lacksDefinition)
            moveTo(arrival.host(), arrival, arrival.ended());
        if (arrival.hasSucceeded()) migrations.clear();
    }

    private void moveTo(NodeName target, PastOperation migration, Instant at) {
        presences.put(migration.source(), Presence.LEFTOVER);
        presences.values().removeIf(it -> it == Presence.RUNNING);
        confirm(target, at);
    }

    /// Processes a monitor that says "running". A probe says that of a paused copy, too. A recurring monitor runs only where
    /// the cluster has the resource.
    private void found(PastOperation monitor) {
        NodeName host = monitor.host();
        stops.remove(host);
        if (!monitor.isRecurring() && presenceOn(host) == Presence.INCOMPLETE_COPY) return;
        migrations.answer(host, Source.STAYED);
        if (monitor.isRecurring() || runsOn(host)) {
            // The guest may yet leave if its agent was killed.
            var stillCopying = new LinkedHashMap<>(presences);
            stillCopying
                    .keySet()
                    .removeIf(it -> monitor.isRecurring() || !migrations.mayContinueTo(it));
            confirm(host, monitor.ended());
            presences.putAll(stillCopying);
        } else if (migrations.to(host).isPresent()) {
            boolean isCopy =
                    migrations.source() == Source.STAYED && !migrations.mayContinueTo(host);
            presences.put(host, isCopy ? Presence.INCOMPLETE_COPY : Presence.FOUND);
        } else if (!presences.containsKey(host) || !presences.containsValue(Presence.RUNNING))
            confirm(host, monitor.ended());
    }

    /// Processes a monitor that says "not running".
    private void missed(PastOperation monitor) {
        NodeName host = monitor.host();
        starts.remove(host);
        migrations.answer(host, Source.LEFT);
        PendingStop stop = stops.remove(host);
        if (stop != null) end(host, Cause.STOPPED, stop.began());
        else if (runsOn(host) || ends.isDoubtedOn(host)) end(host, Cause.CRASHED, monitor.began());
        else if (presences.containsKey(host)) presences.put(host, Presence.LEFTOVER);
        if (!migrations.mayContinueTo(host)) migrations.remove(host);
    }

    /// Without a successful `migrate_from`, a migration has arrived once the resource is gone from its source, and a monitor
    /// has found it on the target.
    private Optional<PastOperation> inferArrival(PastOperation monitor) {
        for (PastOperation departure : migrations.departed()) {
            NodeName target = departure.target();
            boolean isFound =
                    presences.get(target) == Presence.FOUND
                            || (monitor.host().equals(target)
                                    && monitor.hasSucceeded()
                                    && runsOn(target));
            if (isFound) {
                PastOperation arrival = monitor.asArrivalOf(departure);
                arrive(arrival);
                return Optional.of(arrival);
            }
        }
        return Optional.empty();
    }

    /// Notes that the resource runs on the host, which ends its downtime. That was real if the resource was stopped or a start
    /// has begun there. Otherwise it was a false alarm, a migration has arrived, or a lost host is back.
    private void confirm(NodeName host, Instant at) {
        boolean wasStarted = starts.containsKey(host);
        downtime()
                .filter(it -> wasStarted || it.cause() == Cause.STOPPED)
                .ifPresent(it -> ended.accept(it.endedOn(host, at)));
        ends.clear();
        starts.clear();
        denials.clear();
        presences.replaceAll((_, it) -> it.isUnconfirmed() ? it.asLeftover() : it);
        presences.put(host, Presence.RUNNING);
    }

    /// Notes that the host no longer has the resource, and that this is how it has ended if it was there.
    private void end(NodeName host, Cause cause, Instant at) {
        if (ends.isDoubtedOn(host)) ends.trustCrash();
        Presence was = presenceOn(host);
        boolean isMigrationEnd = was.isUnconfirmed() || migrations.isSource(host);
        if (!was.mayRun()) return;
        ruleOut(host);
        boolean isElsewhere =
                presences.containsValue(Presence.RUNNING)
                        && (was == Presence.RUNNING || migrations.source() == Source.STAYED);
        // A migration that was still copying when its source was lost has not arrived.
        boolean wasCutOff =
                was.isUnconfirmed()
                        && ends.isLikely(Cause.LOST)
                        && migrations.isSeenCopyingTo(host);
        if (!isElsewhere && !wasCutOff)
            ends.add(cause, host, at, /* wasLikely= */ was == Presence.RUNNING);
        // Only a migration leaves a leftover.
        if (!isMigrationEnd) presences.remove(host);
    }

    private void ruleOut(NodeName host) {
        presences.put(host, presenceOn(host).asLeftover());
    }
}
