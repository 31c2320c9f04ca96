package io.systole.control.guest.migration;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.cib.status.ResourceHistory;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.transfer.UrgentWork;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the [UrgentWork], such as a fencing or a recovery, that waits for the migrations of one transition. Pacemaker's
/// controller plans nothing while they run. [AbortPolicy] decides whether the work aborts a migration.
///
/// Work is blocked if the controller begins no further step, and the scheduler would begin that work once the migrations were
/// aborted. So no plan is made while the transition proceeds.
final class BlockedWork {
    /// How long the controller may take to begin the next step of a transition.
    private static final Duration MAX_STEP_DELAY = Duration.ofSeconds(5);

    /// How long a fencing may take that is part of the migrations' own transition. The CIB doesn't show whether it runs.
    private static final Duration USUAL_FENCING = Duration.ofSeconds(30);

    /// The cluster when the first of the migrations began.
    private final Snapshot first;

    private final AbortForecast forecast;
    private Snapshot latest;

    /// Whether a change has aborted the transition, so that the controller only waits for the running operations.
    private boolean isAborted;

    /// Whether an operation other than `migrate_to` is running, whose end may let the next step begin.
    private boolean isOtherStepRunning;

    /// The work that would begin after an abort; null if the latest CIB has not been planned.
    private @Nullable List<UrgentWork> due;

    private Optional<Instant> dueChangesAt = Optional.empty();

    /// When each of the due fencings was first found.
    private final Map<UrgentWork, Instant> fencings = new HashMap<>();

    /// The urgent work of the migrations' own transition; null until it is needed. Emptied once no fencing is due, because
    /// any later one is new.
    private @Nullable List<UrgentWork> planned;

    private @Nullable Set<String> enabled;

    BlockedWork(Snapshot first) {
        this.first = first;
        this.latest = first;
        this.forecast = new AbortForecast(first.document());
        this.isOtherStepRunning = isOtherStepRunning(first.document());
    }

    /// Processes a changed CIB.
    void changed(Snapshot now) {
        if (now.document() == latest.document()) return;
        latest = now;
        due = null;
        forecast.changed(now.document());
        isAborted = isAborted || !TreeEdit.same(inputs(first.document()), inputs(now.document()));
        isOtherStepRunning = !isAborted && isOtherStepRunning(now.document());
    }

    /// Returns a blocked fencing that has become due since the migrations began.
    Optional<UrgentWork> newFencing(Instant now) {
        return due(now).stream()
                .filter(it -> it instanceof UrgentWork.Fencing && !planned().contains(it))
                .findFirst();
    }

    /// Returns the blocked work. A fencing is included only once it should have ended.
    List<UrgentWork> all(Instant now) {
        return due(now).stream()
                .filter(it ->
                        !fencings.containsKey(it)
                                || !now.isBefore(fencings.get(it).plus(USUAL_FENCING)))
                .toList();
    }

    /// Returns the VMs that are migrating, also those whose record has been erased.
    Set<String> migrating() {
        return forecast.migrating();
    }

    private List<UrgentWork> due(Instant now) {
        boolean isStalled = !isOtherStepRunning && !now.isBefore(latest.now().plus(MAX_STEP_DELAY));
        if (!isAborted && !isStalled) return List.of();
        if (due == null || dueChangesAt.filter(it -> !now.isBefore(it)).isPresent())
            due = plan(now);
        return due;
    }

    private List<UrgentWork> plan(Instant now) {
        Schedule plan = new Snapshot(forecast.document(), now, latest.choice()).schedule();
        dueChangesAt = plan.recheckBy();
        List<UrgentWork> work =
                plan.urgentWorkBeside(forecast.migrating()).stream()
                        .filter(it -> isWorthAnAbort(it, plan))
                        .toList();
        fencings.keySet().retainAll(work);
        for (UrgentWork it : work)
            if (it instanceof UrgentWork.Fencing) fencings.putIfAbsent(it, now);
        if (plan.urgentWork().stream().noneMatch(UrgentWork.Fencing.class::isInstance))
            planned = List.of();
        return work;
    }

    private List<UrgentWork> planned() {
        if (planned == null) planned = first.schedule().urgentWork();
        return planned;
    }

    /// Returns whether the work justifies an abort. Recoveries and probes do so only if a resource is probably down by a
    /// failure.
    private boolean isWorthAnAbort(UrgentWork work, Schedule plan) {
        return switch (work) {
            case UrgentWork.Fencing _, UrgentWork.Shutdown _, UrgentWork.RepeatedMonitor _ -> true;
            case UrgentWork.Recovery(var resource) -> wasEnabled(resource);
            case UrgentWork.Probes(var resource) -> isProbablyDead(resource) || hasFailure(plan);
        };
    }

    /// Returns whether a resource has failed, or was lost with its host. Its recovery may be missing from the plan until the probes have
    /// found a dependant.
    private boolean hasFailure(Schedule plan) {
        var now = plan.explanation().observation().primitives();
        Set<String> active =
                now.stream()
                        .filter(it -> !it.nodes().isEmpty())
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        return now.stream().anyMatch(it -> it.failed() && it.managed())
                || first.observe().primitives().stream()
                        .filter(it -> it.managed() && !it.disabled() && !active.contains(it.id()))
                        .flatMap(it -> it.nodes().stream())
                        .anyMatch(it -> !CibValues.isOnline(latest.document(), it));
    }

    /// Returns whether the resource was meant to run when the migrations began. Otherwise an operator has just added or enabled
    /// it.
    private boolean wasEnabled(String resource) {
        if (enabled == null)
            enabled =
                    first.observe().primitives().stream()
                            .filter(it -> !it.disabled())
                            .map(PrimitiveState::id)
                            .collect(Collectors.toSet());
        return enabled.contains(resource);
    }

    /// Returns whether a failed migration has probably killed the VM. Most VMs keep running when their migration fails. The
    /// exceptions are a failure on the target, after the guest has left, and a source that is lost, has stopped the guest since, or
    /// no longer finds it.
    private boolean isProbablyDead(String vm) {
        if (isReportedAbsent(vm)) return true;
        var reports = MigrationReport.all(latest.document());
        var histories = OperationHistories.of(forecast.document());
        List<RecordedMigration> migrations = histories.migrations(vm);
        if (migrations.stream().anyMatch(this::hasLostItsSource)) return true;
        return migrations.stream()
                .filter(RecordedMigration::hasFailed)
                .anyMatch(it ->
                        !it.isDeparture()
                                || isGoneSince(it, histories)
                                || it.foundNothingToMigrate()
                                || (reports.get(it.transitionKey())
                                                instanceof MigrationReport.Failed failed
                                        && failed.isGuestGone()));
    }

    private static boolean isGoneSince(RecordedMigration departure, OperationHistories histories) {
        return histories.entries(departure.host(), departure.resource()).stream()
                .filter(it -> it.callId() > departure.entry().callId())
                .anyMatch(
                        it -> it.task().equals(Task.STOP) || it.exitCode() == ExitCode.NOT_RUNNING);
    }

    /// Without fencing, a host that was lost earlier keeps its pending migration, which is then long past.
    private boolean hasLostItsSource(RecordedMigration migration) {
        var source = new NodeName(migration.host());
        return migration.isDeparture()
                && migration.isPending()
                && CibValues.isOnline(first.document(), source)
                && !CibValues.isOnline(latest.document(), source);
    }

    private boolean isReportedAbsent(String vm) {
        return CibValues.onlineNodeStates(latest.document())
                .flatMap(state -> HostFact.in(state).stream())
                .anyMatch(fact ->
                        fact instanceof HostFact.Domain it
                                && it.resource().equals(vm)
                                && it.state() == HostFact.DomainState.ABSENT);
    }

    /// Returns the parts of a CIB whose change aborts a transition: the version of the configuration, and the online hosts
    /// with their transient attributes. These include the fail counts.
    private static Element inputs(Element document) {
        return Element.of("cib", "epoch", document.attribute("epoch", ""))
                .withChildren(
                        CibValues.onlineNodeStates(document)
                                .map(state ->
                                        Element.of("node_state", "id", state.id())
                                                .withChildren(
                                                        state.children("transient_attributes")
                                                                .toList()))
                                .toList());
    }

    private static boolean isOtherStepRunning(Element document) {
        return CibValues.onlineNodeStates(document)
                .flatMap(state -> ResourceHistory.in(state).stream())
                .flatMap(history -> history.entries().stream())
                .anyMatch(it -> it.isPending() && isAwaited(it));
    }

    /// The first run of an ordinary monitor may be pending for the whole of its `start-delay`, and nothing waits for it.
    private static boolean isAwaited(HistoryEntry pending) {
        return pending.interval().isRecurring()
                ? pending.note() instanceof AnnotatedStepNumber.Note.MonitorRetry
                : !pending.task().equals(Task.MIGRATE_TO);
    }
}
