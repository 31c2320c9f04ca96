package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.past.history.ClusterEvent;
import io.systole.control.past.history.ClusterEventFinder;
import io.systole.control.past.trace.HostEvent;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.AgentCall;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Holds the events that are reported to an operator against what has really happened.
final class EventJudge {
    private final SimulatedCluster cluster;
    private final Health health;
    private final Set<String> everUnhealthy = new HashSet<>();
    private final Consumer<String> broken;
    private final ClusterEventFinder events;

    /// The calls of agents whose end has not been reported, as `start web n1`.
    private final Set<String> unreported = new HashSet<>();

    /// The resources with a failed migration whose error may follow, even after they have been started again.
    private final Set<String> unexplained = new HashSet<>();

    /// A migration is recorded before its agent is called. A new DC may queue several behind one that hangs.
    private final List<ClusterEvent.MigrationBegan> announced = new ArrayList<>();

    EventJudge(SimulatedCluster cluster, Health health, Consumer<String> broken) {
        this.cluster = cluster;
        this.health = health;
        this.broken = broken;
        events = new ClusterEventFinder(cluster.document(), cluster.now());
        cluster.watch(this::changed);
    }

    void called(AgentCall call, NodeName host) {
        unreported.add(Script.nameOf(call, host));
        if (call.is(Task.MIGRATE_TO))
            announced.remove(
                    new ClusterEvent.MigrationBegan(
                            call.resource(), host, call.partner().orElseThrow()));
    }

    /// The calls that wait on this host will never be made.
    void dropped(NodeName host) {
        announced.removeIf(it -> it.source().equals(host));
    }

    void atRest() {
        announced.stream().filter(it -> !isQueued(it)).forEach(this::reject);
    }

    /// A new DC is idle while a migration of a former one still runs.
    private boolean isQueued(ClusterEvent.MigrationBegan migration) {
        return cluster.host(migration.source()).calls().stream()
                .map(SimulatedHost.Call::call)
                .anyMatch(it ->
                        it.is(Task.MIGRATE_TO)
                                && it.resource().equals(migration.resource())
                                && it.partner().equals(Optional.of(migration.target())));
    }

    private void changed(Element document) {
        events.after(document, cluster.now()).forEach(this::check);
    }

    void check(ClusterEvent event) {
        if (!hasHappened(event)) reject(event);
    }

    private void reject(ClusterEvent event) {
        broken.accept("reported, but not so: " + event.message());
    }

    private boolean hasHappened(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.DrainBegan(var host) -> health.drained.contains(host);
            case ClusterEvent.DrainEnded(var host) -> !health.drained.contains(host);
            case ClusterEvent.MembershipChanged(var host, var what) -> hasHappened(host, what);
            case ClusterEvent.WentDown(var host, var resources, _) ->
                    !cluster.host(host).isUp()
                            && resources.stream().noneMatch(it -> runs(it, host));
            case ClusterEvent.MigrationBegan began -> announced.add(began);
            case ClusterEvent.Arrived(var resource, var host) ->
                    wasCalled(Task.MIGRATE_FROM, resource, host) && runs(resource, host);
            case ClusterEvent.FoundRunning(var resource, var host) ->
                    runs(resource, host)
                            || isMistakenCopy(resource, host)
                            || hasDied(resource, host);
            case ClusterEvent.Started(var resource, var host) ->
                    wasCalled(Task.START, resource, host) && runs(resource, host);
            case ClusterEvent.Stopped(var resource, var host) ->
                    wasCalled(Task.STOP, resource, host) && !runs(resource, host);
            case ClusterEvent.CopyRemoved(var resource, var host) ->
                    wasCalled(Task.STOP, resource, host) && !runs(resource, host);
            case ClusterEvent.Promoted(var resource, var host) ->
                    wasCalled(Task.PROMOTE, resource, host);
            case ClusterEvent.Demoted(var resource, var host) ->
                    wasCalled(Task.DEMOTE, resource, host);
            case ClusterEvent.MigrationFailed(var resource, var source, _, _) -> {
                unexplained.add(resource);
                yield wasCalled(Task.MIGRATE_TO, resource, source);
            }
            case ClusterEvent.MigrationExplained(var resource, _) ->
                    unexplained.remove(resource)
                            && (health.everFailed.contains(resource)
                                    || health.faulty.contains(resource)
                                    || health.everFaulty.contains(resource));
            case ClusterEvent.ArrivalFailed(var resource, var host, _) ->
                    wasCalled(Task.MIGRATE_FROM, resource, host);
            case ClusterEvent.OperationFailed(var resource, var host, var task, _) -> {
                // A stop that is only slow may time out, too.
                if (task.equals(Task.STOP)) {
                    health.unclean.add(host);
                    health.failedStops.add(resource);
                }
                yield wasCalled(task, resource, host);
            }
            case ClusterEvent.MonitorFailed(var resource, var host, _) ->
                    !runs(resource, host)
                            || health.faulty.contains(resource)
                            || health.everFailed.contains(resource)
                            || health.alarms.containsKey(resource);
            case ClusterEvent.CheckFailed(var check) -> hasFailedCheck(check.resource());
            case ClusterEvent.ReportEnded(var resource) ->
                    everUnhealthy.contains(resource)
                            && FailedCheckNotes.noted(cluster.document()).stream()
                                    .noneMatch(it -> it.resource().equals(resource));
            case ClusterEvent.AlarmRefuted(var resource, var host) ->
                    runs(resource, host)
                            || isMistakenCopy(resource, host)
                            || hasDied(resource, host);
        };
    }

    private boolean hasHappened(NodeName host, HostEvent.Kind what) {
        if (what != HostEvent.Kind.JOINED) dropped(host);
        health.leaving.remove(host);
        health.unclean.remove(host);
        return switch (what) {
            case JOINED -> cluster.host(host).isUp();
            case LOST, LEFT -> !cluster.host(host).isUp();
            case FENCED, CONFIRMED_OFF -> hasFencing(host, true);
            case FENCING_FAILED -> hasFencing(host, false);
        };
    }

    private boolean hasFailedCheck(String vm) {
        if (cluster.services().isUp(vm) && !health.everFailed.contains(vm)) return false;
        everUnhealthy.add(vm);
        return true;
    }

    private boolean hasFencing(NodeName host, boolean worked) {
        return cluster.fencings().orElse(List.of()).stream()
                .anyMatch(it -> it.worked() == worked && it.host().equals(host));
    }

    /// The end of each call may be reported once.
    private boolean wasCalled(Task task, String resource, NodeName host) {
        return unreported.remove(task + " " + resource + " " + host);
    }

    private boolean isMistakenCopy(String vm, NodeName host) {
        return health.mayBeConfused(vm) && cluster.running().isThere(vm, host);
    }

    private boolean runs(String resource, NodeName host) {
        return cluster.running().runs(resource, host);
    }

    /// A conclusion from several answers comes with the last one, when the first may no longer be true.
    private boolean hasDied(String resource, NodeName host) {
        return cluster.running().hosts(resource).isEmpty()
                && (health.faulty.contains(resource) || !cluster.host(host).isUp());
    }
}
