package io.systole.control.past.trace;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The [ResourceTrace]s of all resources, by their ids in the histories. The instances of a clone may share one, so its
/// downtimes mean nothing.
public final class ResourceTraces {
    private final Map<String, ResourceTrace> traces = new TreeMap<>();
    private final Map<NodeName, Instant> lostHosts = new HashMap<>();
    private final Set<NodeName> leftHosts = new HashSet<>();
    private final Map<NodeName, String> lastFacts = new HashMap<>();
    private final List<Downtime> ended = new ArrayList<>();

    /// @param operations all those of the first CIB, the oldest first
    public ResourceTraces(Element first, List<PastOperation> operations) {
        operations.forEach(it -> follow(it, first));
        var active = ActiveOnHost.in(first);
        var activeHosts = new HashMap<String, List<NodeName>>();
        for (NodeName host : CibValues.hosts(first).keySet())
            for (String resource : active.on(host))
                activeHosts.computeIfAbsent(resource, _ -> new ArrayList<>()).add(host);
        traces.forEach((id, trace) -> trace.beginOn(activeHosts.getOrDefault(id, List.of())));
        ended.clear();
    }

    public ResourceTrace of(String resource) {
        return traces.computeIfAbsent(
                resource, id -> new ResourceTrace(id, lostHosts, leftHosts, ended::add));
    }

    public void follow(HostEvent event) {
        switch (event.what()) {
            case JOINED -> {
                lostHosts.remove(event.host());
                leftHosts.remove(event.host());
            }
            case LEFT -> {
                leftHosts.add(event.host());
                traces.values().forEach(it -> it.leave(event.host(), event.at()));
            }
            case LOST, FENCED, CONFIRMED_OFF -> {
                lostHosts.putIfAbsent(event.host(), event.at());
                traces.values().forEach(it -> it.lose(event.host(), event.at()));
            }
            case FENCING_FAILED -> {}
        }
    }

    /// Notes that the host has joined while changes were missed. It may have started resources in a partition of its own, so
    /// a probe that finds one there no longer proves the arrival of an earlier migration.
    public void returnUnobserved(NodeName host) {
        traces.values().forEach(it -> it.forgetMigrationTo(host));
    }

    /// @return the arrival of a migration, if this operation is the last of the probes that prove it
    public Optional<PastOperation> follow(PastOperation operation, Element document) {
        ResourceTrace trace = of(operation.resource());
        boolean mayMiss =
                operation.saysStopped()
                        && trace.mayRunOn(operation.host())
                        && mayMiss(operation, document);
        return trace.follow(operation, mayMiss);
    }

    /// Processes the records that this CIB has lost, and the states of domains that its hosts report. Call this after its operations.
    public void followReports(Element document, Instant at) {
        traces.values().forEach(it -> it.noteErasures(document));
        for (Element state : document.grandchildren("status", "node_state").toList()) {
            var host = new NodeName(state.attribute("uname", state.id()));
            String facts = HostFact.valueIn(state);
            if (facts.equals(lastFacts.put(host, facts)) || lostHosts.containsKey(host)) continue;
            var domains =
                    HostFact.parse(facts).stream()
                            .filter(HostFact.Domain.class::isInstance)
                            .map(HostFact.Domain.class::cast)
                            .toList();
            if (domains.isEmpty()) continue;
            var histories = OperationHistories.of(document);
            for (HostFact.Domain it : domains)
                if (it.isCurrent(histories)) of(it.resource()).follow(host, it.state(), at);
        }
    }

    /// Returns whether the agent does not look for the guest that runs: it has changed parameters, or lacks the definition.
    private static boolean mayMiss(PastOperation monitor, Element document) {
        return monitor.entry().note() instanceof AnnotatedStepNumber.Note.ChangeCheck
                || HostFact.parse(PublishedFacts.of(document, monitor.host())).stream()
                        .anyMatch(it ->
                                it instanceof HostFact.Unfit(var vm, var defect, _)
                                        && vm.equals(monitor.resource())
                                        && (defect == HostFact.Defect.DEFINITION_MISSING
                                                || defect == HostFact.Defect.OTHER_NAME));
    }

    /// Returns the resources that were last seen running on the host.
    public List<String> runningOn(NodeName host) {
        return traces.keySet().stream().filter(id -> of(id).runsOn(host)).toList();
    }

    public boolean mayAnyRunOn(NodeName host) {
        return traces.values().stream().anyMatch(it -> it.mayRunOn(host));
    }

    /// Returns the downtimes that have ended since the last call.
    public List<Downtime> takeEndedDowntimes() {
        var taken = List.copyOf(ended);
        ended.clear();
        return taken;
    }

    public List<Downtime> openDowntimes() {
        return traces.values().stream().flatMap(it -> it.downtime().stream()).toList();
    }

    public void retain(PresentNames present) {
        traces.keySet().removeIf(present::lacks);
        traces.values().forEach(it -> it.retainHosts(present.hosts()));
        lostHosts.keySet().retainAll(present.hosts());
        leftHosts.retainAll(present.hosts());
        lastFacts.keySet().retainAll(present.hosts());
    }
}
