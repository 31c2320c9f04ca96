package io.systole.control.cluster.view;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.transition.Step;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The resources and hosts that a cluster with work under way is still busy with. All others are *settled*: requests about
/// them need not wait.
///
/// The busy ones are taken from the pending operations, and from the steps of all transitions until the cluster is at rest.
/// These transitions are simulated, so a resource that only waits for another resource counts as busy, too.
final class RemainingWork {

    private final OperationHistories histories;
    private final Set<String> resources = new HashSet<>();
    private final Set<String> hosts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /// The resources whose migration has already begun.
    private final Set<String> migrating = new HashSet<>();

    /// Whether every resource and host counts as busy.
    private boolean concernsAll;

    private boolean hasQueuedMigration;

    /// The last simulated plan.
    private final Schedule last;

    /// Returns empty if nothing counts as settled: while something is started, promoted or fenced, or if the simulation does not
    /// come to rest.
    static Optional<RemainingWork> of(Snapshot cluster) {
        return Optional.of(new RemainingWork(cluster)).filter(it -> !it.concernsAll);
    }

    private RemainingWork(Snapshot cluster) {
        histories = new OperationHistories(cluster.cib().status());
        addPending(cluster);
        Iterator<Schedule> plans = cluster.forecast().plans().iterator();
        Schedule latest;
        // What follows the first idle plan waits for `systoled`, which asks this class when to act.
        do {
            latest = plans.next();
            if (latest.graph().hasWork()) latest.graph().steps().forEach(this::addStep);
        } while (!concernsAll && latest.graph().hasWork() && plans.hasNext());
        last = latest;
        // Nothing counts as settled if the simulation does not come to rest, or ends with pending
        // operations. Nor if it finds no busy resource: work is known to be under way, so it must
        // be work that the simulation omits, such as the deletion of histories.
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
                    if (ActiveOnHost.isPending(entry))
                        markBusy(history.getKey(), entry.task(), host);
        }
        for (PrimitiveState state : cluster.observe().primitives())
            if (state.pending().isPresent() && state.migration().route().isPresent())
                migrating.add(state.id());
        // A VM whose service is still awaited is as busy as one with a pending monitor.
        for (PrimitiveState state : cluster.observe().primitives())
            state.serviceWait()
                    .ifPresent(it -> markBusy(state.id(), Task.MONITOR, it.host().value()));
    }

    private void addStep(Step step) {
        // A fencing, or a step that the controller performs itself, such as a shutdown, makes
        // everything busy.
        concernsAll |= step.kind() == Step.Kind.CLUSTER || step.isFencing();
        if (step.kind() != Step.Kind.RESOURCE) return;
        String resource = step.resource().orElseThrow().id();
        markBusy(resource, step.operation(), step.target().orElseThrow().name());
        step.router().ifPresent(hosts::add);
        hasQueuedMigration |=
                step.operation().equals(Task.MIGRATE_TO)
                        && !migrating.contains(InstanceName.base(resource));
    }

    /// Marks the resource and the host as busy. A start or promotion makes all hosts busy: it may fail, and then the
    /// resource's former host may be needed again.
    private void markBusy(String resource, TaskName task, String host) {
        resources.add(InstanceName.base(resource));
        hosts.add(host);
        concernsAll |= task.equals(Task.START) || task.equals(Task.PROMOTE);
    }

    /// Marks the source and target of each recorded migration as busy, if the resource is busy or the migration has failed. After
    /// a failed migration the cluster may delete histories and probe again on these hosts, which the simulation omits.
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
