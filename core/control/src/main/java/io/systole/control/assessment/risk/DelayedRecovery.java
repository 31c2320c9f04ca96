package io.systole.control.assessment.risk;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.AbortPolicy;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.transfer.UrgentWork;
import io.systole.scheduler.placement.observe.RunningMigration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A fencing or a recovery that waits for running migrations.
record DelayedRecovery(UrgentWork work, List<RunningMigration> running) implements Risk {

    static Stream<Risk> find(AssessedCluster assessed) {
        Snapshot cluster = assessed.snapshot();
        List<RunningMigration> running =
                AbortPolicy.candidates(cluster).stream()
                        .filter(it -> CibValues.isOnline(cluster.document(), it.source()))
                        .toList();
        if (running.isEmpty()) return Stream.empty();
        // If several kinds of work are delayed, a fencing is reported first.
        return assessed.advisor().forecast().first().urgentWork().stream()
                .filter(it -> isDelayed(it, cluster))
                .min(Comparator.comparing(it -> !(it instanceof UrgentWork.Fencing)))
                .stream()
                .map(work -> new DelayedRecovery(work, running));
    }

    @Override
    public Description describe(AssessedCluster cluster) {
        var names = running.stream().map(RunningMigration::resource).toList();
        return new Description(
                work.describe() + " waits for the migration of " + NameList.and(names),
                remedy(running.getFirst(), cluster.snapshot()));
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
