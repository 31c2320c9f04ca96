package io.systole.http.feed;

import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Compares two [ClusterStatus] values, and returns an [Event] for each changed host and resource.
final class StatusChanges {
    private StatusChanges() {}

    static List<Event> between(ClusterStatus before, ClusterStatus now) {
        var changes = new ArrayList<Event>();
        var hosts = byName(before.hosts(), HostStatus::name);
        for (HostStatus host : now.hosts()) {
            HostStatus old = hosts.remove(host.name());
            if (host.equals(old)) continue;
            changes.add(new Event.Host(host));
            boolean isDrained =
                    host.drain().isPresent() || (old != null && old.drain().isPresent());
            if (isDrained) changes.add(new Event.Drain(host.name(), host.state(), host.drain()));
        }
        hosts.keySet()
                .forEach(gone ->
                        changes.add(new Event.Removed(Optional.of(gone), Optional.empty())));
        var resources = byName(before.resources(), PlacedResource::id);
        for (PlacedResource resource : now.resources())
            if (!resource.equals(resources.remove(resource.id())))
                changes.add(new Event.Resource(resource));
        resources
                .keySet()
                .forEach(gone ->
                        changes.add(new Event.Removed(Optional.empty(), Optional.of(gone))));
        return changes;
    }

    private static <K, V> Map<K, V> byName(List<V> all, Function<V, K> name) {
        return all.stream()
                .collect(
                        Collectors.toMap(
                                name,
                                Function.identity(),
                                (one, _) -> one,
                                java.util.LinkedHashMap::new));
    }
}
