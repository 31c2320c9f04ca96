package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.ResourceHistory;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.HistoryBuilder;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastDrain;
import io.systole.control.past.history.Timeline;
import io.systole.control.past.trace.Downtime;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.simulated.AgentCall;
import io.systole.simulated.ResourceCounters;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Holds the timeline of the web UI against the guests: its stops, crashes and drains are those that have happened.
final class TimelineJudge {
    private enum End {
        STOP,
        CRASH,
        /// The cluster has had no report of a crash, or may have had a false one. A crash may appear as the stop that follows, or not yet.
        UNNOTICED,
        /// A start has failed, but its result was lost. The stop that follows may appear as the end of a guest.
        APPARENT
    }

    /// @param isInDoubt whether no result had shown where the guest was, after a migration or a start
    private record Outage(End end, boolean isInDoubt) {
        boolean fits(Downtime.Cause shown) {
            if (end == End.APPARENT) return shown == Downtime.Cause.UNKNOWN;
            return switch (shown) {
                case STOPPED -> end != End.CRASH;
                case CRASHED, LOST -> end != End.STOP;
                case UNKNOWN -> end == End.UNNOTICED || isInDoubt;
            };
        }

        @Override
        public String toString() {
            return end + (isInDoubt ? " in doubt" : "");
        }
    }

    /// A start, or a migration away from this host.
    private record Attempt(NodeName host, Instant at) {
        long second() {
            return at.getEpochSecond();
        }
    }

    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Health health;
    private final Consumer<String> broken;
    private final HistoryBuilder history = new HistoryBuilder();
    private final Map<String, ResourceCounters> counted = new HashMap<>();
    private final Map<String, NodeName> lastHosts = new HashMap<>();
    private final Map<String, List<Outage>> outages = new HashMap<>();

    /// Until when "not running" is no notice of a crash, in epoch seconds: the VM was started later, or has run all the same.
    private final Map<String, Long> deniedUntil = new HashMap<>();

    /// The attempts after which no result has shown where the guest is.
    private final Map<String, Attempt> inDoubt = new HashMap<>();

    /// When the stops of running guests were called.
    private final Map<String, Instant> stops = new HashMap<>();

    /// They have crashed, and the cluster has not stopped them since.
    private final Set<String> awaitingNotice = new HashSet<>();

    private boolean overlooksLosses;

    TimelineJudge(SimulatedCluster cluster, Layout layout, Health health, Consumer<String> broken) {
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.broken = broken;
        follow(cluster.document());
        cluster.watch(this::follow);
    }

    /// Plants a defect.
    void overlookLosses() {
        overlooksLosses = true;
    }

    private static Element withAllOnline(Element element) {
        return element.is("node_state")
                ? element.with("in_ccm", "true").with("crmd", "online").with("join", "member")
                : element.withChildren(
                        element.children().stream().map(TimelineJudge::withAllOnline).toList());
    }

    private void follow(Element document) {
        Element seen = overlooksLosses ? withAllOnline(document) : document;
        history.accept(new JournalEntry(cluster.now(), new CibUpdate(seen, Optional.empty())));
        update();
    }

    private void update() {
        for (String vm : layout.machines()) {
            ResourceCounters now = cluster.running().counters(vm, cluster.now());
            ResourceCounters before = counted.put(vm, now);
            if (before != null && now.outages() > before.outages()) {
                boolean hasCrashed = now.crashes() > before.crashes();
                End end = hasCrashed || health.alarms.containsKey(vm) ? End.UNNOTICED : End.STOP;
                // Only `systole shutdown` lets a host go off after a failed stop.
                boolean outlivedStop =
                        health.failedStops.contains(vm)
                                && ClusterShutdown.isNoted(cluster.document());
                outages(vm).add(new Outage(end, inDoubt.remove(vm) != null));
                if (!wasBeingStopped(vm) && hasCrashed && !usesPostCopy(vm) && !outlivedStop)
                    awaitingNotice.add(vm);
            }
            NodeName last = lastHosts.get(vm);
            if (last == null || !cluster.running().hosts(vm).isEmpty() || diesUnseen(vm, last))
                awaitingNotice.remove(vm);
            else if (awaitingNotice.contains(vm) && (isCopyTakenFor(vm) || isHidden(vm, last))) {
                outages(vm).set(outages(vm).size() - 1, new Outage(End.UNNOTICED, true));
                awaitingNotice.remove(vm);
            } else if (awaitingNotice.contains(vm)) {
                if (isNoticed(vm, last))
                    outages(vm).add(new Outage(End.CRASH, outages(vm).removeLast().isInDoubt()));
                else if (latest(vm, last).anyMatch(it -> it.task().equals(Task.STOP)))
                    awaitingNotice.remove(vm);
            }
            cluster.running().host(vm).ifPresent(host -> noteRunning(vm, host));
        }
        inDoubt.entrySet().removeIf(it -> isLocated(it.getKey(), it.getValue()));
    }

    private void noteStop(String vm, NodeName host) {
        if (cluster.running().runs(vm, host)) stops.put(vm, cluster.now());
        else if (health.failedStarts.contains(vm)
                && cluster.running().hosts(vm).isEmpty()
                && inDoubt.containsKey(vm)
                && !health.lastControllerLoss.isBefore(inDoubt.get(vm).at())) {
            awaitingNotice.remove(vm);
            outages(vm).add(new Outage(End.APPARENT, true));
        }
    }

    /// A stop has cancelled its monitors, and the result of that stop is lost.
    private boolean wasBeingStopped(String vm) {
        Instant stop = stops.remove(vm);
        return stop != null && !health.lastControllerLoss.isBefore(stop);
    }

    private void noteRunning(String vm, NodeName host) {
        lastHosts.put(vm, host);

        latest(vm, host)
                .filter(it -> it.exitCode() == ExitCode.NOT_RUNNING)
                .forEach(it -> deniedUntil.merge(vm, it.lastChange(), Math::max));
    }

    void called(AgentCall call, NodeName host) {
        String vm = call.resource();
        if (call.is(Task.STOP)) noteStop(vm, host);
        if (!call.is(Task.MIGRATE_TO) && !call.is(Task.START)) return;
        if (call.is(Task.START)) deniedUntil.put(vm, cluster.now().getEpochSecond());
        // The cluster acts before it has learnt of the crash, which the results then obscure.
        if (awaitingNotice.contains(vm) && outages(vm).getLast().end() == End.UNNOTICED)
            outages(vm).set(outages(vm).size() - 1, new Outage(End.UNNOTICED, true));
        if (layout.machines().contains(vm)
                && (call.is(Task.START) || cluster.running().runs(vm, host)))
            inDoubt.put(vm, new Attempt(host, cluster.now()));
    }

    /// Its host has reported a success since the attempt began. A probe on a target does not count, because it finds a paused
    /// copy, too. Nor does anything count while there is such a copy, which libvirt may yet complete.
    private boolean isLocated(String vm, Attempt attempt) {
        var running = cluster.running();
        NodeName host = running.host(vm).orElse(null);
        return host != null
                && cluster.hosts().stream().filter(it -> running.isThere(vm, it.name())).count()
                        == 1
                && latest(vm, host)
                        .filter(it ->
                                it.succeeded() && (!it.isProbe() || host.equals(attempt.host())))
                        .anyMatch(it ->
                                it.lastChange() > attempt.second()
                                        || (it.task().equals(Task.START)
                                                && it.lastChange() == attempt.second()));
    }

    /// An agent has called a paused copy running, and no hypervisor's report corrects it. `docs/reference/limits.md` names this.
    private boolean isCopyTakenFor(String vm) {
        return !health.isReported(vm)
                && cluster.hosts().stream()
                        .filter(it -> cluster.running().isThere(vm, it.name()))
                        .flatMap(it -> latest(vm, it.name()))
                        .anyMatch(it -> it.task().equals(Task.MONITOR) && it.succeeded());
    }

    /// Without the definition an agent denies a guest that runs, too, so its answer is no notice.
    private boolean isHidden(String vm, NodeName host) {
        return outages(vm).getLast().end() == End.UNNOTICED
                && health.undefined.contains(new Health.Place(vm, host))
                && isNoticed(vm, host);
    }

    /// Its last answer on some host is an error, or from a target without the definition. So the cluster has not found out that it is gone.
    private boolean isUndecided(String vm) {
        return cluster.running().hosts(vm).isEmpty()
                && cluster.hosts().stream()
                        .filter(SimulatedHost::isUp)
                        .map(SimulatedHost::name)
                        .anyMatch(
                                host -> latest(vm, host).anyMatch(it -> isNoAnswer(vm, host, it)));
    }

    private boolean isNoAnswer(String vm, NodeName host, HistoryEntry entry) {
        if (entry.exitCode() != ExitCode.NOT_RUNNING) return entry.hasFailed();
        if (entry.note() instanceof AnnotatedStepNumber.Note.MigrationFailures)
            return health.hidden.contains(vm);
        return entry.hasFailed() && health.undefined.contains(new Health.Place(vm, host));
    }

    /// An unmanaged guest dies unseen with a host that shuts down in good order.
    private boolean diesUnseen(String vm, NodeName host) {
        return !cluster.host(host).isUp() && health.isKeptByUnmanaged(vm, layout);
    }

    /// Its host is lost, or a monitor there has reported that it does not run.
    private boolean isNoticed(String vm, NodeName host) {
        if (!cluster.host(host).isUp()) return !CibValues.isOnline(cluster.document(), host);
        // A pending stop replaces the entry of the start, but not that of an earlier failure.
        long outdated = deniedUntil.getOrDefault(vm, 0L);
        return latest(vm, host)
                .anyMatch(it ->
                        it.task().equals(Task.MONITOR)
                                && it.exitCode() == ExitCode.NOT_RUNNING
                                && it.lastChange() > outdated
                                && !(it.note() instanceof AnnotatedStepNumber.Note.ChangeCheck));
    }

    private Stream<HistoryEntry> latest(String vm, NodeName host) {
        return CibValues.nodeState(cluster.document(), host).stream()
                .flatMap(it -> ResourceHistory.elementsIn(it).stream())
                .filter(it -> it.id().equals(vm))
                .flatMap(it ->
                        ResourceHistory.of(it).entries().stream()
                                .max(Comparator.comparingLong(HistoryEntry::callId))
                                .stream());
    }

    /// If the target of a post-copy migration is lost, the outage shows as the stop of the paused source.
    private boolean usesPostCopy(String vm) {
        return cluster.document()
                .selfAndDescendants()
                .filter(it -> it.is("primitive") && it.id().equals(vm))
                .flatMap(Element::selfAndDescendants)
                .anyMatch(it -> it.attribute("value", "").contains("--postcopy"));
    }

    private List<Outage> outages(String vm) {
        return outages.computeIfAbsent(vm, _ -> new ArrayList<>());
    }

    private static boolean fits(List<Downtime.Cause> shown, List<Outage> real) {
        if (real.isEmpty()) return shown.isEmpty();
        if (real.getFirst().end() == End.APPARENT && fits(shown, real.subList(1, real.size())))
            return true;
        if (shown.isEmpty()) return real.size() == 1 && real.getFirst().end() == End.UNNOTICED;
        return real.getFirst().fits(shown.getFirst())
                && fits(shown.subList(1, shown.size()), real.subList(1, real.size()));
    }

    void atRest() {
        update();
        Timeline timeline = history.timeline();
        for (String vm : layout.machines()) {
            List<Downtime.Cause> shown =
                    timeline.downtimes().stream()
                            .filter(it -> it.resource().equals(vm))
                            .map(Downtime::cause)
                            .toList();
            List<Outage> real = outages(vm);
            BooleanSupplier lacksOnlyLast =
                    () -> !real.isEmpty() && fits(shown, real.subList(0, real.size() - 1));
            health.tally
                    .judge(Promise.TRUE_HISTORY, fits(shown, real))
                    .unless(
                            Exemption.NO_ANSWER,
                            () ->
                                    lacksOnlyLast.getAsBoolean()
                                            && real.getLast().end() == End.CRASH
                                            && isUndecided(vm))
                    .unless(
                            Exemption.PAUSED_COPY,
                            () ->
                                    lacksOnlyLast.getAsBoolean()
                                            && cluster.running().hosts(vm).isEmpty()
                                            && isCopyTakenFor(vm))
                    .orElse(() ->
                            broken.accept(
                                    "the timeline shows %s for %s, and not %s"
                                            .formatted(shown, vm, real)));
        }
        for (PastDrain drain : timeline.drains())
            if (drain.until().isEmpty()
                    && drain.emptied().isPresent()
                    && !Collections.disjoint(cluster.running().on(drain.host()), layout.machines()))
                broken.accept(
                        "the timeline calls %s emptied while a guest runs there"
                                .formatted(drain.host()));
        var drained =
                timeline.drains().stream()
                        .filter(it -> it.until().isEmpty())
                        .map(PastDrain::host)
                        .collect(Collectors.toSet());
        if (!drained.equals(health.drained))
            broken.accept(
                    "the timeline shows drains of %s, and not of %s"
                            .formatted(drained, health.drained));
    }
}
