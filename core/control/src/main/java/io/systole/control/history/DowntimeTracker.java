package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.edit.CibValues;
import io.systole.control.history.Downtime.Cause;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.StepNumber;
import io.systole.model.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Tracks the [Downtime]s of resources through a series of operations and host events. A downtime may span several decisions.
final class DowntimeTracker {

    /// The beginning of the downtime that a start ends.
    ///
    /// @param lostHost the host with which the resource went down, if it did
    record Down(Instant since, Optional<NodeName> lostHost) {}

    private record Place(String resource, NodeName host) {}

    /// The downtimes that have not ended, by resource.
    private final Map<String, Downtime> open = new LinkedHashMap<>();

    private final List<Downtime> ended = new ArrayList<>();

    /// The resources for which a start has begun since they were last seen running.
    private final Set<String> startsTried = new HashSet<>();

    /// The hosts on which each resource is known to run. After a failed migration these may be both its source and its target.
    private final Map<String, Set<NodeName>> hostsByResource = new LinkedHashMap<>();

    /// The resources and hosts for which the agent lacks the definition. The agent then says "not running" of a guest that runs.
    private final Set<Place> withoutDefinition = new HashSet<>();

    /// Notes where the resources run in the first CIB.
    void begin(Element document) {
        for (NodeName host : CibValues.hosts(document).keySet())
            for (String resource : ActiveOnHost.on(document, host)) hostsOf(resource).add(host);
    }

    private Set<NodeName> hostsOf(String resource) {
        return hostsByResource.computeIfAbsent(resource, _ -> new HashSet<>());
    }

    /// Begins a downtime for each resource that ran only on a host that was lost or fenced.
    void follow(HostEvent event) {
        event.resources().forEach(resource -> hostsOf(resource).add(event.host()));
        // The event lists what went down with the host, but no clones. So after a loss or fencing
        // all known resources leave the host, and after any other event only the listed ones.
        boolean gone = event.what() == HostEvent.Kind.LOST || event.what() == HostEvent.Kind.FENCED;
        for (String resource : gone ? List.copyOf(hostsByResource.keySet()) : event.resources())
            leave(resource, event.host(), Cause.LOST, event.at());
    }

    /// Processes the stop of an incomplete domain on the target of a failed migration. If the VM has left its source, too,
    /// it counts as crashed.
    void followRemoval(PastOperation stop) {
        leave(stop.resource(), stop.host(), Cause.CRASHED, stop.began());
    }

    /// Updates where the operation's resource runs, and begins or ends its downtime.
    ///
    /// @return for a start: since when its resource was down, if that is known
    Optional<Down> follow(PastOperation operation) {
        String resource = operation.resource();
        NodeName host = operation.host();
        Optional<Downtime> openDowntime = Optional.ofNullable(open.get(resource));
        // A migration shows where the resource runs, if nothing else has shown it.
        if (operation.is(Task.MIGRATE_TO) && openDowntime.isEmpty() && hostsOf(resource).isEmpty())
            hostsOf(resource).add(host);
        if (operation.is(Task.START)) startsTried.add(resource);
        if (operation.hasSucceeded()) withoutDefinition.remove(new Place(resource, host));
        if (operation.is(Task.STOP)) {
            if (operation.hasSucceeded()) leave(resource, host, Cause.STOPPED, operation.began());
        } else if (operation.is(Task.MIGRATE_TO)) {
            if (operation.hasSucceeded()) hostsOf(resource).add(operation.target());
        } else if (operation.is(Task.MIGRATE_FROM)
                && operation.entry().exitCode() == ExitCode.NOT_INSTALLED) {
            // The guest has arrived, but the agent on the target can't see it.
            withoutDefinition.add(new Place(resource, host));
            hostsOf(resource).add(host);
            open.remove(resource);
        } else if (isFoundDead(operation)) leave(resource, host, Cause.CRASHED, operation.began());
        else if (operation.hasSucceeded()
                && (operation.is(Task.START)
                        || operation.isArrival()
                        || operation.is(Task.MONITOR))) foundRunning(operation);
        return openDowntime
                .filter(_ -> operation.is(Task.START))
                .map(it ->
                        new Down(
                                it.from(),
                                Optional.of(it.host()).filter(_ -> it.cause() == Cause.LOST)));
    }

    /// Notes that the operation has shown its resource to run on its host, which ends an open downtime.
    private void foundRunning(PastOperation operation) {
        String resource = operation.resource();
        // A start or an arrival leaves this host as the only one. A monitor says nothing about
        // other hosts.
        if (!operation.is(Task.MONITOR)) hostsOf(resource).clear();
        hostsOf(resource).add(operation.host());
        // The downtime was real if the resource was stopped, or if a start has begun, even one
        // whose result was lost. Otherwise it was a false alarm, or a lost host is back.
        boolean wasStartTried = startsTried.remove(resource);
        Optional.ofNullable(open.remove(resource))
                .filter(it -> wasStartTried || it.cause() == Cause.STOPPED)
                .ifPresent(it -> ended.add(it.endedBy(operation)));
    }

    /// Returns whether a monitor has found the resource stopped. That proves nothing if the agent lacks the definition, or
    /// if the monitor has changed parameters and so may look for another guest.
    private boolean isFoundDead(PastOperation operation) {
        return operation.is(Task.MONITOR)
                && operation.saysStopped()
                && !withoutDefinition.contains(new Place(operation.resource(), operation.host()))
                && !(operation.entry().note() instanceof StepNumber.Note.ChangeCheck);
    }

    /// Notes that the resource has left a host, and begins a downtime if it runs nowhere else. A stop on a host where the
    /// resource does not run, as after a failed probe, interrupts nothing.
    private void leave(String resource, NodeName host, Cause cause, Instant at) {
        if (hostsOf(resource).remove(host) && hostsOf(resource).isEmpty())
            open.putIfAbsent(resource, Downtime.open(resource, cause, host, at));
    }

    /// Returns the downtimes of these resources, the oldest first.
    List<Downtime> of(Set<String> resources) {
        return Stream.concat(ended.stream(), open.values().stream())
                .filter(it -> resources.contains(it.resource()))
                .sorted(Comparator.comparing(Downtime::from))
                .toList();
    }
}
