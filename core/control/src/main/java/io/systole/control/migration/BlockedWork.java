package io.systole.control.migration;

import io.systole.cib.status.MigrationReport;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.edit.CibValues;
import io.systole.control.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.transfer.UrgentWork;
import io.systole.transition.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Tracks the [UrgentWork], such as a fencing or a recovery, that Pacemaker's controller can't begin while a migration
/// runs. [OutgoingMigration] passes it each new CIB, and [AbortPolicy] decides whether the work aborts the migration.
final class BlockedWork {
    private final Snapshot before;

    /// The work that has been due ever since the migration began, and so may be part of the migration's own transition.
    private final Set<UrgentWork> planned;

    private Snapshot now;
    private List<Schedule.DueWork> due = List.of();

    /// @param before the cluster just before the migration began
    BlockedWork(Snapshot before) {
        this.before = before;
        this.now = before;
        this.planned = plannedIn(before);
    }

    /// Plans for the changed cluster, to find the work that is due now.
    void update(Snapshot changed) {
        now = changed;
        due = now.schedule().urgentWork().stream().filter(it -> isWorthAnAbort(it.work())).toList();
        planned.retainAll(plannedIn(now));
    }

    /// Returns the work that has become due since the migration began.
    List<UrgentWork> unplanned() {
        return due.stream()
                .map(Schedule.DueWork::work)
                .filter(it -> !planned.contains(it))
                .toList();
    }

    /// Returns the recoveries that could begin now, but have not, while nothing but migrations is running. If this state lasts,
    /// the transition with these recoveries has been aborted, and they wait for the migrations to end. A recovery that
    /// the plan orders after a migration would wait anyway. It counts only if a fencing was due when the migration began.
    List<UrgentWork> stalled() {
        if (due.isEmpty()
                || !due.stream().allMatch(it -> it.work() instanceof UrgentWork.Recovery)
                || isNonMigrationPending()) return List.of();
        boolean wasFencingDue =
                before.schedule().urgentWork().stream()
                        .anyMatch(it -> it.work() instanceof UrgentWork.Fencing);
        return due.stream()
                .filter(it -> wasFencingDue || !it.followsMigration())
                .map(Schedule.DueWork::work)
                .toList();
    }

    /// Returns whether the work justifies an abort. Recoveries and probes do so only if a resource is probably down by a
    /// failure.
    private boolean isWorthAnAbort(UrgentWork work) {
        return switch (work) {
            case UrgentWork.Fencing _, UrgentWork.Shutdown _, UrgentWork.RepeatedMonitor _ -> true;
            case UrgentWork.Recovery(var resource) -> !isCausedByOperator(resource);
            case UrgentWork.Probes(var resource) -> isProbablyDead(resource);
        };
    }

    /// Returns whether a start is due only because of an operator. Before the migration the resource did not exist (so that
    /// nothing matches), was disabled, or ran on an online host whose history a clean-up has erased since.
    private boolean isCausedByOperator(String resource) {
        var histories = OperationHistories.of(now.document());
        return before.observe().primitives().stream()
                .filter(it -> it.id().equals(resource))
                .allMatch(it ->
                        it.disabled()
                                || it.nodes().stream()
                                        .anyMatch(host ->
                                                CibValues.isOnline(now.document(), host)
                                                        && histories.isUnknownOn(
                                                                host.value(), resource)));
    }

    /// Returns whether a failed migration has probably killed the VM. Most VMs keep running when their migration fails. The
    /// exceptions are a failure on the target, after the guest has left, and a source whose hypervisor no longer has the
    /// guest.
    private boolean isProbablyDead(String vm) {
        var reports = MigrationReport.all(now.document());
        return OperationHistories.of(now.document()).migrations(vm).stream()
                .filter(RecordedMigration::hasFailed)
                .anyMatch(it ->
                        !it.isDeparture()
                                || (reports.get(it.transitionKey())
                                                instanceof MigrationReport.Failed failed
                                        && failed.isGuestGone()));
    }

    /// Returns the urgent work of the cluster's plan. Each start or promotion in the plan counts as a recovery, even if it
    /// is not urgent yet.
    private static Set<UrgentWork> plannedIn(Snapshot cluster) {
        var planned = new HashSet<UrgentWork>();
        cluster.schedule().urgentWork().forEach(it -> planned.add(it.work()));
        for (Step step : cluster.schedule().graph().steps())
            if (step.kind() == Step.Kind.RESOURCE
                    && (step.operation().equals(Task.START)
                            || step.operation().equals(Task.PROMOTE)))
                planned.add(
                        new UrgentWork.Recovery(
                                InstanceName.base(step.resource().orElseThrow().id())));
        return planned;
    }

    private boolean isNonMigrationPending() {
        var histories = OperationHistories.of(now.document());
        return histories.nodes().stream()
                .filter(host -> CibValues.isOnline(now.document(), new NodeName(host)))
                .flatMap(host -> histories.on(host).values().stream())
                .flatMap(List::stream)
                .anyMatch(it -> ActiveOnHost.isPending(it) && !it.task().equals(Task.MIGRATE_TO));
    }
}
