package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.model.ExitCode;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Finds the resources that are active on each host, from the operation histories. The result decides whether a host may be
/// powered off, so a resource in doubt counts as active.
public final class ActiveOnHost {
    private static final Comparator<HistoryEntry> OLDEST_FIRST =
            Comparator.comparingLong(HistoryEntry::callId)
                    .thenComparingLong(HistoryEntry::lastChange);

    private final Map<String, SortedSet<String>> active =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Set<String>> found = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> busyHosts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> busyResources = new TreeSet<>();

    /// Indexes one CIB for repeated queries.
    public ActiveOnHost(Element document, OperationHistories histories) {

        for (String host : histories.nodes()) {
            boolean isOnline = CibValues.isOnline(document, new NodeName(host));
            for (var history : histories.on(host).entrySet()) {
                if (isActive(history.getValue()))
                    add(host, history.getKey(), isActive(withoutPendingProbes(history.getValue())));
                if (isOnline && history.getValue().stream().anyMatch(ActiveOnHost::isPending)) {
                    busyHosts.add(host);
                    busyResources.add(InstanceName.base(history.getKey()));
                }
            }
        }

        for (RecordedMigration migration : histories.migrations())
            // The guest may be on the target before the target has recorded anything.
            if (migration.isPending())
                add(migration.target(), migration.resource(), /* isFound= */ true);
    }

    public static ActiveOnHost in(Element document) {
        return new ActiveOnHost(document, OperationHistories.of(document));
    }

    private void add(String host, String resource, boolean isFound) {
        active.computeIfAbsent(host, _ -> new TreeSet<>()).add(resource);
        if (isFound) found.computeIfAbsent(host, _ -> new TreeSet<>()).add(resource);
    }

    /// Returns the history ids of the resources on a host, including those that are migrating to it.
    public static SortedSet<String> on(Element document, NodeName host) {
        return in(document).on(host);
    }

    public SortedSet<String> on(NodeName host) {
        return Collections.unmodifiableSortedSet(
                active.getOrDefault(host.value(), new TreeSet<>()));
    }

    /// Like [#on(NodeName)], but without the resources that are only being probed there.
    Set<String> foundOn(NodeName host) {
        return found.getOrDefault(host.value(), Set.of());
    }

    /// Like [#foundOn], but with the resources that are active on this host alone.
    Set<String> presumedOn(NodeName host) {
        var presumed = new TreeSet<>(on(host));
        active.forEach((other, resources) -> {
            if (!host.isSame(other)) presumed.removeAll(resources);
        });
        presumed.addAll(foundOn(host));
        return presumed;
    }

    /// Returns the hosts on which any part of a resource is active.
    public static List<NodeName> hosts(Element document, String resource) {
        List<String> parts = ResourceSettings.primitives(document, resource);
        ActiveOnHost active = in(document);
        return CibValues.hosts(document).keySet().stream()
                .filter(host ->
                        active.on(host).stream()
                                .anyMatch(id -> parts.contains(InstanceName.base(id))))
                .toList();
    }

    /// Returns whether an operation is pending on any online host.
    public boolean isAnyOperationPending() {
        return !busyHosts.isEmpty();
    }

    /// Returns whether an operation is pending on this host, and the host is online.
    public boolean isBusy(NodeName host) {
        return busyHosts.contains(host.value());
    }

    /// Returns whether an operation of the primitive is pending on an online host.
    public boolean isBusy(String primitive) {
        return busyResources.contains(primitive);
    }

    /// Returns whether an operation is running. A recurring monitor does not count: if its first run fails, it stays recorded as
    /// pending.
    public static boolean isPending(HistoryEntry entry) {
        return entry.isPending() && !entry.interval().isRecurring();
    }

    /// Returns whether the resource may run. Only a last result that clearly says "stopped" rules that out; a failure does
    /// not.
    private static boolean isActive(List<HistoryEntry> history) {
        return history.stream().anyMatch(ActiveOnHost::isPending)
                || history.stream()
                        .filter(ActiveOnHost::indicatesState)
                        .max(OLDEST_FIRST)
                        .filter(last -> !saysStopped(last))
                        .isPresent();
    }

    private static List<HistoryEntry> withoutPendingProbes(List<HistoryEntry> history) {
        return history.stream().filter(it -> !(it.isPending() && it.isProbe())).toList();
    }

    private static boolean indicatesState(HistoryEntry entry) {
        return switch (entry.task()) {
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MONITOR -> true;
            default -> entry.task().isMigration();
        };
    }

    private static boolean saysStopped(HistoryEntry entry) {
        int code = entry.exitCode();
        return switch (entry.task()) {
            case Task.STOP -> code == ExitCode.OK || code == ExitCode.NOT_RUNNING;
            case Task.MONITOR -> code == ExitCode.NOT_RUNNING || code == ExitCode.NOT_INSTALLED;
            default -> false;
        };
    }
}
