package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.RecordedMigration;
import java.util.List;
import java.util.stream.Stream;

/// Identifies the resource or clone instance whose migrations [UncertainMigrations] examines.
///
/// @param name  its name in the histories
/// @param hosts the nodes whose migrations concern the instance. An anonymous instance has one host, or two while it migrates.
///              Empty for a resource that may run only once, because all nodes then report on the same resource
/// @param removed the resource is no longer configured, so nodes without a history of it are never probed
public record MigratedResource(String name, List<String> hosts, boolean removed) {
    public MigratedResource {
        hosts = List.copyOf(hosts);
    }

    public static MigratedResource single(String name, boolean removed) {
        return new MigratedResource(name, /* hosts= */ List.of(), removed);
    }

    public static MigratedResource instanceOn(String host, String name) {
        return new MigratedResource(name, List.of(host), /* removed= */ false);
    }

    /// The order of the two nodes doesn't matter.
    public static MigratedResource instanceBetween(String end, String otherEnd, String name) {
        return new MigratedResource(
                name, Stream.of(end, otherEnd).sorted().toList(), /* removed= */ false);
    }

    /// Whether the resource may run only once, unlike an instance of an anonymous clone.
    boolean isSingle() {
        return hosts.isEmpty();
    }

    /// Whether both ends of the migration report on the same instance.
    boolean isSameOnBothEnds(RecordedMigration attempt) {
        return isSingle() || (hosts.size() > 1 && hosts.stream().allMatch(attempt::involves));
    }

    /// Whether the migration may be one of this resource or instance.
    boolean isAffectedBy(RecordedMigration attempt) {
        return isSingle() || hosts.stream().anyMatch(attempt::involves);
    }

    /// Whether the migration concerns what this node reports. For an anonymous instance, the node must be one of its ends.
    boolean isAffectedBy(RecordedMigration attempt, String node) {
        return isSingle() || attempt.involves(node);
    }
}
