package io.systole.control.status;

import io.systole.control.edit.CibValues;
import io.systole.control.migration.AbortPolicy;
import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.observe.RunningMigration;
import io.systole.scheduler.transfer.UrgentWork;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds a fencing or a recovery that waits for a running migration, and reports it as a risk in the cluster's [Protection].
final class DelayedRecovery {
    private DelayedRecovery() {}

    static Optional<Protection> of(Snapshot cluster) {
        List<RunningMigration> running =
                AbortPolicy.candidates(cluster).stream()
                        .filter(it -> CibValues.isOnline(cluster.document(), it.source()))
                        .toList();
        if (running.isEmpty()) return Optional.empty();
        // If several kinds of work are delayed, a fencing is reported first.
        return cluster.schedule().urgentWork().stream()
                .filter(it -> isDelayed(it, cluster))
                .min(Comparator.comparing(it -> !(it instanceof UrgentWork.Fencing)))
                .map(work ->
                        Protection.of(
                                Protection.Level.AT_RISK,
                                "%s waits for the migration of %s"
                                        .formatted(
                                                work.describe(),
                                                running.stream()
                                                        .map(RunningMigration::resource)
                                                        .collect(Collectors.joining(" and "))),
                                remedy(running.getFirst(), cluster)));
    }

    /// Whether the work waits for the migration. Urgent work that has already begun runs in the same transition as the
    /// migration, and so does not wait. A fencing counts as begun once the fencer reports its result, and other work while
    /// the resource has a pending operation.
    private static boolean isDelayed(UrgentWork work, Snapshot cluster) {
        return switch (work) {
            case UrgentWork.Fencing(var host) -> cluster.fencing(new NodeName(host)).isEmpty();
            // A delayed shutdown or probe is no risk, because nothing is known to be down.
            case UrgentWork.Shutdown _, UrgentWork.Probes _ -> false;
            case UrgentWork.Recovery(var resource) -> !isBusy(resource, cluster);
            case UrgentWork.RepeatedMonitor(var resource) -> !isBusy(resource, cluster);
        };
    }

    private static boolean isBusy(String resource, Snapshot cluster) {
        return cluster.observe().primitives().stream()
                .anyMatch(it -> it.id().equals(resource) && it.pending().isPresent());
    }

    private static String remedy(RunningMigration migration, Snapshot cluster) {
        return AbortPolicy.obstacle(migration, cluster)
                .map(obstacle ->
                        "It is not aborted: %s. It ends at %s at the latest."
                                .formatted(
                                        obstacle.reason(),
                                        migration.since().plus(migration.timeout())))
                .orElseGet(() ->
                        "To end it: `systole cancel %s`, with systoled running on %s."
                                .formatted(migration.resource(), migration.source()));
    }
}
