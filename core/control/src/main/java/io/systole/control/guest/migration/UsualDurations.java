package io.systole.control.guest.migration;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.NodeState;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Schedule;
import io.systole.transition.Step;
import io.systole.transition.Timetable;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Estimates for a timetable how long operations take: the longest duration in the hosts' histories, or else a default. Migrations
/// go by a [MigrationEstimate].
public final class UsualDurations {
    private static final Duration FENCING = Duration.ofSeconds(15);
    private static final Duration MIGRATION = Duration.ofSeconds(30);
    private static final Duration VM_START = Duration.ofSeconds(15);
    private static final Duration VM_STOP = Duration.ofSeconds(25);
    private static final Duration NON_VM_START_OR_STOP = Duration.ofSeconds(2);
    private static final Duration OTHER_OPERATION = Duration.ofSeconds(1);

    private record Operation(String resource, TaskName task) {}

    private final Map<Operation, Duration> recorded = new HashMap<>();
    private final Set<String> vms;
    private final Set<String> migrating = new HashSet<>();
    private final MigrationEstimate migrations;

    private UsualDurations(Schedule plan, MigrationEstimate migrations) {
        this.migrations = migrations;
        vms = new HashSet<>(plan.explanation().observation().configured().vms());
        for (Step step : plan.graph().steps())
            if (step.operation().isMigration())
                step.resource().ifPresent(it -> migrating.add(it.id()));
        for (NodeState node : plan.input().cib().status().nodes())
            node.resources().forEach(this::read);
    }

    public static Timetable timetable(Schedule plan, MigrationEstimate migrations) {
        return Timetable.of(
                plan.graph(), new UsualDurations(plan, migrations)::of, _ -> Integer.MAX_VALUE);
    }

    private void read(ResourceHistory history) {
        for (HistoryEntry entry : history.entries())
            if (entry.succeeded() && entry.duration().isPositive())
                recorded.merge(
                        new Operation(history.id(), entry.task()),
                        entry.duration(),
                        (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    private Duration of(Step step) {
        // After a migration the agent finds nothing to stop.
        if (step.operation().equals(Task.STOP)
                && step.resource().filter(it -> migrating.contains(it.id())).isPresent())
            return OTHER_OPERATION;
        return switch (step.kind()) {
            case PSEUDO -> Duration.ZERO;
            case CLUSTER -> step.isFencing() ? FENCING : Duration.ZERO;
            case RESOURCE ->
                    step.operation().equals(Task.MONITOR)
                            ? Duration.ZERO
                            : of(
                                    step.resource().map(Step.ResourceName::id).orElse(""),
                                    step.operation());
        };
    }

    private Duration of(String resource, TaskName task) {
        if (task.equals(Task.MIGRATE_TO)) return migrations.of(resource).orElse(MIGRATION);
        Duration known = recorded.get(new Operation(resource, task));
        if (known != null) return known;

        if (!task.equals(Task.START) && !task.equals(Task.STOP)) return OTHER_OPERATION;
        if (!vms.contains(resource)) return NON_VM_START_OR_STOP;
        return task.equals(Task.START) ? VM_START : VM_STOP;
    }
}
