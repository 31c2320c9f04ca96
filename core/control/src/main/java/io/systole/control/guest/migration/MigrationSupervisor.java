package io.systole.control.guest.migration;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.GuestCapability;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.transfer.UrgentWork;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Supervises the live migrations of one host for `systoled`: tracks their progress, makes them converge or aborts them,
/// and reports their results. Only [#notice] is thread-safe.
///
/// This class finds the migrations in the CIB. An [OutgoingMigration] steers each one that leaves the host, and
/// [LocalMigrationReports] passes the results to the scheduler. See "Aborting a migration" in ARCHITECTURE.md.
public final class MigrationSupervisor {
    /// How long an abort is remembered. [AbortPolicy] limits how often the work for one resource may abort a VM's
    /// migration, so that a resource that keeps failing can't keep a drain from finishing.
    private static final Duration ABORT_WINDOW = Duration.ofHours(1);

    /// A migration that was aborted in favour of urgent work.
    private record Yield(String resource, UrgentWork work, Instant at) {}

    private final NodeName host;
    private final Hypervisor hypervisor;
    private final LocalMigrationReports reports;
    private final JobRefusals jobRefusals;
    private final NewDepartures newDepartures;
    private final Consumer<String> log;

    /// The running migrations that leave this host, by transition key.
    private final Map<String, OutgoingMigration> outgoingMigrations = new LinkedHashMap<>();

    /// The transition keys of the operations whose result has been seen, so that each is reported once.
    private final Set<String> ended = new HashSet<>();

    private final List<Yield> yields = new ArrayList<>();
    private final PastMigrations past = new PastMigrations();

    /// Whether a migration is running on any online host.
    private boolean isAnyMigrating;

    /// The CIB that was processed last; null before the first update.
    private @Nullable Snapshot last;

    /// @param writer sets [MigrationReport#ATTRIBUTE] of the host, and returns whether that has worked
    public MigrationSupervisor(
            NodeName host, Hypervisor hypervisor, Predicate<String> writer, Consumer<String> log) {
        this.host = host;
        this.hypervisor = hypervisor;
        this.reports = new LocalMigrationReports(writer);
        this.jobRefusals = new JobRefusals(host);
        this.newDepartures = new NewDepartures(host);
        this.log = log;
    }

    /// Takes note of the migrations that begin. Call this with each CIB, in order.
    public void notice(Element document) {
        newDepartures.changed(document);
    }

    /// Updates all running migrations. Call this every second while the CIB is up to date.
    ///
    /// @return the progress of the VMs that are leaving, as far as the hypervisor reports it
    public Map<String, MigrationProgress> update(Snapshot now) {
        List<Element> beginnings = newDepartures.take();
        if (last == null || last.document() != now.document() || !beginnings.isEmpty())
            follow(now, beginnings);
        // Deferred reports wait until nothing migrates. A write aborts the transition, so queued
        // migrations would have to wait for the longest running migration.
        else if (!isAnyMigrating) reports.publishDeferred();
        outgoingMigrations.values().removeIf(it -> it.hasEndedUnseen(now.now()));
        var progress = new TreeMap<String, MigrationProgress>();
        for (OutgoingMigration outgoing : outgoingMigrations.values())
            outgoing.update(now.now()).ifPresent(it -> progress.put(outgoing.resource(), it));
        return progress;
    }

    public PastMigrations past() {
        return past;
    }

    /// Returns why the hypervisor can't be queried about a running migration, as of the last update.
    public Optional<String> problem() {
        return outgoingMigrations.values().stream()
                .flatMap(it -> it.problem().stream())
                .findFirst();
    }

    /// Returns whether [#update] may have work to do even if the CIB does not change.
    public boolean isBusy() {
        return !outgoingMigrations.isEmpty() || reports.hasDeferred();
    }

    /// Processes a changed CIB.
    ///
    /// @param beginnings the CIBs in which migrations have begun since the last update
    private void follow(Snapshot now, List<Element> beginnings) {
        var histories = OperationHistories.of(now.document());
        past.addFrom(histories);
        isAnyMigrating =
                histories.migrations().stream()
                        .anyMatch(it ->
                                it.isPending()
                                        && CibValues.isOnline(
                                                now.document(), new NodeName(it.host())));
        // Take over the reports that an earlier run of systoled has published.
        if (last == null)
            CibValues.nodeState(now.document(), host)
                    .map(MigrationReport::in)
                    .ifPresent(reports::adopt);
        for (Element document : beginnings)
            superviseNew(
                    OperationHistories.of(document),
                    histories,
                    document == now.document() ? now : now.with(document));
        // The DC rewrites a history in two changes of the CIB. In between the history is empty,
        // which says nothing about the host's migrations.
        if (hasHistory(histories)) followHistory(histories, now);
        publishExcuses(now);
        for (OutgoingMigration it : outgoingMigrations.values())
            it.changed(
                    now,
                    histories,
                    yields.stream()
                            .filter(each -> each.resource().equals(it.resource()))
                            .map(Yield::work)
                            .toList());
        last = now;
    }

    private boolean hasHistory(OperationHistories histories) {
        return histories.nodes().stream()
                .anyMatch(it -> host.isSame(it) && !histories.on(it).isEmpty());
    }

    private void followHistory(OperationHistories histories, Snapshot now) {
        List<RecordedMigration> own =
                histories.migrations().stream().filter(it -> host.isSame(it.host())).toList();
        reports.follow(histories, own);
        for (RecordedMigration it : own) {
            // Report each new result once.
            if (it.isPending() || !ended.add(it.transitionKey())) continue;
            // Results in the first CIB are old. So are those in a history that the DC has
            // rewritten, unless their migration is still supervised here.
            boolean isOld =
                    last == null
                            || (it.entry().isRewritten()
                                    && !outgoingMigrations.containsKey(it.transitionKey()));
            if (!isOld && it.isPlannedByContinuity()) reportResult(it, now);
        }
        dropEnded(histories, now);
        superviseNew(histories, histories, now);
        // Forget the operations that are neither supervised nor in the history any more.
        var keys = new HashSet<>(outgoingMigrations.keySet());
        own.forEach(it -> keys.add(it.transitionKey()));
        ended.retainAll(keys);
        reports.retain(keys);
    }

    /// Drops the migrations that have ended. One whose record was erased while it runs stays supervised.
    private void dropEnded(OperationHistories histories, Snapshot now) {
        for (var each : List.copyOf(outgoingMigrations.entrySet())) {
            OutgoingMigration it = each.getValue();
            if (!ended.contains(each.getKey()) && it.mayBeRunning(now, histories)) continue;
            it.yieldedTo().ifPresent(work -> yields.add(new Yield(it.resource(), work, now.now())));
            outgoingMigrations.remove(each.getKey());
        }
        yields.removeIf(it -> it.at().plus(ABORT_WINDOW).isBefore(now.now()));
    }

    /// Begins to supervise the migrations that were running in `cluster`, unless they have a result by now.
    ///
    /// @param then the histories of `cluster`
    private void superviseNew(
            OperationHistories then, OperationHistories present, Snapshot cluster) {
        for (RecordedMigration it : then.migrations())
            if (it.isDeparture()
                    && it.isPending()
                    && host.isSame(it.host())
                    && !outgoingMigrations.containsKey(it.transitionKey())
                    && present.migrations(it.resource()).stream()
                            .filter(same -> same.transitionKey().equals(it.transitionKey()))
                            .allMatch(RecordedMigration::isPending)) supervise(it, cluster);
    }

    private void supervise(RecordedMigration operation, Snapshot now) {
        var migration = now.observe().runningMigration(operation.resource());
        if (migration.isEmpty()) return;
        Snapshot beforeMigration = last == null ? now : last;
        BlockedWork blocked =
                outgoingMigrations.values().stream()
                        .flatMap(it -> it.blockedWorkOf(operation).stream())
                        .findFirst()
                        .orElseGet(() -> new BlockedWork(now));
        Hypervisor.Guest guest = guest(operation, now);
        // Not every hypervisor estimates the end of the migration: `xl` does so only for its first
        // pass over the guest's memory.
        boolean estimatesEnd =
                now.observe()
                        .guestKind(operation.resource())
                        .filter(kind -> kind.has(GuestCapability.CONVERGENCE))
                        .isPresent();
        outgoingMigrations.put(
                operation.transitionKey(),
                new OutgoingMigration(
                        operation,
                        migration.get(),
                        CibValues.dc(now.document()),
                        beforeMigration,
                        blocked,
                        guest,
                        estimatesEnd,
                        hypervisor,
                        reports,
                        log));
    }

    /// Reports what the agent does not record about an ended operation: the guest's pause after an arrival, or the
    /// hypervisor's error after a failure.
    private void reportResult(RecordedMigration operation, Snapshot now) {
        String key = operation.transitionKey();
        // The VM has left, so its earlier aborts no longer count.
        if (operation.isDeparture() && !operation.hasFailed())
            yields.removeIf(it -> it.resource().equals(operation.resource()));
        if (!operation.isDeparture() && !operation.hasFailed())
            hypervisor
                    .lastPause(guest(operation, now))
                    .ifPresent(it -> reports.defer(new MigrationReport.Paused(key, it)));
        boolean wasAborted =
                Optional.ofNullable(outgoingMigrations.get(key))
                        .filter(OutgoingMigration::wasAborted)
                        .isPresent();
        // An abort has its report already.
        if (operation.isDenied() && !wasAborted) reportFailure(operation, now);
    }

    /// Reports why a `migrate_to` has failed whose agent says that the guest has not left.
    private void reportFailure(RecordedMigration operation, Snapshot now) {
        String key = operation.transitionKey();
        jobRefusals.failed(operation, now.now());
        if (publishExcuses(now).contains(key)) return;
        Optional<String> error =
                hypervisor
                        .lastError(guest(operation, now))
                        .map(Secrets.of(now.document())::maskedIn);
        // If the guest is gone all the same, probes will find that out. But they wait for running
        // migrations, so in that case the hypervisor is asked now.
        boolean probesWait =
                isAnyMigrating
                        || outgoingMigrations.values().stream()
                                .anyMatch(OutgoingMigration::runsBesideAnother);
        if (probesWait
                && hypervisor.job(guest(operation, now)) instanceof Hypervisor.Unknown it
                && it.isGuestGone())
            reports.publish(MigrationReport.Failed.withoutGuest(key, error));
        else error.ifPresent(it -> reports.publish(new MigrationReport.Failed(key, it)));
    }

    /// Reports as aborts the failures that only a backup or a block job has caused, which *excuses* them; see
    /// [JobRefusals].
    ///
    /// @return the keys of the failed operations that count as no attempt
    private List<String> publishExcuses(Snapshot now) {
        List<MigrationReport> excuses = jobRefusals.excuses(now);
        excuses.forEach(reports::publish);
        return excuses.stream().map(MigrationReport::key).toList();
    }

    private Hypervisor.Guest guest(RecordedMigration operation, Snapshot now) {
        return new Hypervisor.Guest(
                operation.resource(), now.observe().parameters(operation.resource(), host));
    }
}
