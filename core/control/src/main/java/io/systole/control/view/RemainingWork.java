package io.systole.control.view;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.edit.CibValues;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.simulator.TransitionForecast;
import io.systole.transition.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The resources and hosts that an unsettled cluster is still busy with: those of the pending operations, and those of
/// all steps until the cluster is at rest. The transitions are simulated, so what only waits for another resource is
/// busy, too.
final class RemainingWork {

    private final OperationHistories histories;
    private final Set<String> resources = new HashSet<>();
    private final Set<String> hosts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> migrating = new HashSet<>();
    private boolean concernsAll;
    private boolean hasQueuedMigration;
    private final Schedule last;

    /// Returns empty if nothing counts as settled: while something is started, promoted or fenced, or the end is not in sight.
    static Optional<RemainingWork> of(Snapshot cluster) {
        return Optional.of(new RemainingWork(cluster)).filter(it -> !it.concernsAll);
    }

    private RemainingWork(Snapshot cluster) {
        histories = new OperationHistories(cluster.cib().status());
        addPending(cluster);
        var forecast = new TransitionForecast(cluster.schedule());
        for (Schedule plan : forecast) {
            if (plan.graph().hasWork()) plan.graph().steps().forEach(this::add);
            if (concernsAll) break;
        }
        last = concernsAll ? forecast.first() : forecast.last();
        // If the simulation finds no work, histories are being cleaned up. Operations that are
        // still pending were not simulated.
        concernsAll =
                concernsAll
                        || last.graph().hasWork()
                        || resources.isEmpty()
                        || cluster.at(last).active().isAnyOperationPending();
        addEndsOfMigrations();
    }

    private void addPending(Snapshot cluster) {
        for (String host : histories.nodes()) {
            if (!CibValues.isOnline(cluster.document(), new NodeName(host))) continue;
            for (var history : histories.on(host).entrySet())
                for (HistoryEntry entry : history.getValue())
                    if (ActiveOnHost.isPending(entry)) add(history.getKey(), entry.task(), host);
        }
        for (PrimitiveState state : cluster.observe().primitives())
            if (state.pending().isPresent() && state.migration().route().isPresent())
                migrating.add(state.id());
        for (PrimitiveState state : cluster.observe().primitives())
            state.serviceWait().ifPresent(it -> add(state.id(), Task.MONITOR, it.host().value()));
    }

    private void add(Step step) {
        concernsAll |= step.kind() == Step.Kind.CLUSTER || step.isFencing();
        if (step.kind() != Step.Kind.RESOURCE) return;
        String resource = step.resource().orElseThrow().id();
        add(resource, step.operation(), step.target().orElseThrow().name());
        step.router().ifPresent(hosts::add);
        hasQueuedMigration |=
                step.operation().equals(Task.MIGRATE_TO)
                        && !migrating.contains(InstanceName.base(resource));
    }

    /// A start may fail, and then the host that the resource has left may be needed again.
    private void add(String resource, TaskName task, String host) {
        resources.add(InstanceName.base(resource));
        hosts.add(host);
        concernsAll |= task.equals(Task.START) || task.equals(Task.PROMOTE);
    }

    /// The simulation omits the deletion of histories after a failed migration, and the probes that follow. They may concern
    /// the ends of all migrations that the resource has on record.
    private void addEndsOfMigrations() {
        for (RecordedMigration migration : histories.migrations()) {
            String resource = InstanceName.base(migration.resource());
            if (migration.hasFailed()) resources.add(resource);
            if (resources.contains(resource))
                hosts.addAll(List.of(migration.source(), migration.target()));
        }
    }

    boolean concerns(String primitive) {
        return resources.contains(primitive);
    }

    boolean concerns(NodeName host) {
        return hosts.contains(host.value());
    }

    /// Whether a migration has yet to begin.
    boolean hasQueuedMigration() {
        return hasQueuedMigration;
    }

    /// Returns the scheduler's decision once the work is done.
    Schedule atRest() {
        return last;
    }
}
