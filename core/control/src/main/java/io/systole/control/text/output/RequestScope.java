package io.systole.control.text.output;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.past.history.ClusterEvent;
import io.systole.control.request.change.CancelShutdown;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.DeclareCapacity;
import io.systole.control.request.change.DependencyRequest;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.ResourceRequest;
import io.systole.control.request.change.RestoreConfiguration;
import io.systole.control.request.change.ShutDownCluster;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.change.VmRequest;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.ResourceChange;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Filters the events that a command reports. An event passes if the command names or affects its resource, or if the resource
/// comes to or leaves a host that the command names. An empty scope lets all events pass.
public final class RequestScope {
    private record Change(String resource, ResourceChange.Verb verb, Optional<NodeName> to) {}

    private final Set<String> resources = new HashSet<>();
    private final Set<NodeName> hosts = new HashSet<>();

    public void add(Request request, Element document) {
        switch (request) {
            case DrainHosts it -> add(it.hosts(), document);
            case UndrainHosts it -> add(it.hosts(), document);
            case ResourceRequest it -> resources.addAll(NameLookup.parts(document, it.resource()));
            case DependencyRequest it -> resources.addAll(it.resources());
            case VmRequest it -> resources.addAll(it.resources());
            case RestoreConfiguration _,
                    ShutDownCluster _,
                    CancelShutdown _,
                    DeclareCapacity _ -> {}
        }
    }

    /// Adds hosts, and the resources that have left them in a drain that is under way.
    private void add(List<NodeName> newHosts, Element document) {
        add(newHosts);
        for (NodeName host : newHosts)
            Drain.ran(document, host)
                    .forEach(it -> resources.addAll(NameLookup.parts(document, it)));
    }

    Set<String> resources() {
        return Collections.unmodifiableSet(resources);
    }

    public void add(List<NodeName> newHosts) {
        hosts.addAll(newHosts);
    }

    /// Adds the resources that the plan changes, except for changes that would happen anyway.
    public void add(ChangePlan plan) {
        var anyway = new HashSet<>(changes(plan.before().schedule()));
        for (Change change : changes(plan.schedule()))
            if (!anyway.contains(change)) resources.add(InstanceName.base(change.resource()));
        plan.outages().forEach(it -> resources.add(InstanceName.base(it.resource())));
    }

    private static List<Change> changes(Schedule schedule) {
        return schedule.explanation().summary().changes().stream()
                .map(it -> new Change(it.resource(), it.verb(), it.to()))
                .toList();
    }

    /// Returns whether to report the event. An event of a host is always reported. A resource that comes to or leaves a
    /// host of the scope is added to the scope, so events must be passed in their order.
    boolean follow(ClusterEvent event) {
        if (!(event instanceof ClusterEvent.OfResource it)) return true;
        if (resources.isEmpty() && hosts.isEmpty()) return true;
        String resource = InstanceName.base(it.resource());
        if (it.hosts().stream().anyMatch(hosts::contains)) resources.add(resource);
        return resources.contains(resource);
    }
}
