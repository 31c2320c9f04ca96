package io.systole.control.request.service;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.control.CibStore;
import io.systole.control.QuorateWriter;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.CutOffNotes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.ServiceObservation;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.cluster.workflow.HardStop;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The task of `systoled` that checks services regularly. It publishes what this host observes. For the VMs that run here it
/// also notes failures in the CIB, and begins restarts: only their own host can ask the hypervisor why a guest is silent.
/// Not thread-safe.
public final class ServiceSupervisor {
    /// The usual pause between two calls of [#update].
    public static final Duration PAUSE = Duration.ofSeconds(1);

    /// After a longer time without a call, or a step of the clock, nothing is known about the time in between.
    private static final Duration GAP = Duration.ofSeconds(15);

    private final NodeName self;
    private final QuorateWriter writer;
    private final ServiceHost host;
    private final Supplier<Snapshot> snapshots;

    private final TaskStatus status;
    private final Consumer<String> log;
    private final PeerReports peers;
    private final GuestTerminator terminator;
    private final ServiceRestarter restarter;
    private final AgentWatches agents;
    private final Map<String, ServiceWatch> watches = new LinkedHashMap<>();

    private @Nullable Element configuration;
    private Map<String, CheckSettings> checks = Map.of();
    private List<String> hardStops = List.of();
    private boolean limitsStops;
    private @Nullable CheckedVms vms;
    private Instant updatedAt = Instant.EPOCH;
    private Instant listenedAt = Instant.EPOCH;
    private ServiceReport published = ServiceReport.EMPTY;
    private List<PrecheckResult> defects = List.of();

    /// @param snapshots gives the present CIB and time
    public ServiceSupervisor(
            NodeName self,
            CibStore cluster,
            ServiceHost host,
            Supplier<Snapshot> snapshots,
            Supplier<DaemonReports> reports,
            TaskStatus status,
            Consumer<String> log) {
        this.self = self;
        this.writer = new QuorateWriter(cluster);
        this.host = host;
        this.snapshots = snapshots;
        this.status = status;
        this.log = log;
        peers = new PeerReports(self);
        agents = new AgentWatches(self, host, peers);
        terminator = new GuestTerminator(self, host, log);
        restarter = new ServiceRestarter(writer, terminator, reports, log);
    }

    /// Whether the CIB gives any supervisor work.
    public static boolean isNeeded(Element document) {
        return CheckSettings.all(document).values().stream().anyMatch(it -> it.isRegular())
                || !HardStop.marked(document).isEmpty()
                || ClusterShutdown.limitsStops(document);
    }

    /// Returns the time until the next call of [#update]. It is short while a migration waits for its watch.
    public Duration pause() {
        return peers.isAnyWatching() ? PAUSE.dividedBy(4) : PAUSE;
    }

    /// Returns the VMs that this host alone no longer reaches.
    public List<PrecheckResult> defects() {
        return defects;
    }

    /// Call this periodically while the CIB is up to date.
    public void update() {
        Snapshot present = snapshots.get();
        Instant now = present.now();
        if (!CibValues.isOnline(present.document(), self)) return;
        try {
            boolean isRead = peers.isDue(now);
            if (isRead) peers.update(host.reports(), present.document(), now);
            readConfiguration(present.document(), now);
            Optional<String> error = Optional.empty();
            try {
                if (agents.notice(present, checks.keySet())
                        || !watches.isEmpty()
                        || !hardStops.isEmpty()
                        || limitsStops
                        || restarter.isBusy()) error = supervise(present);
                else vms = null;
            } finally {
                updatedAt = now;
                publish(present, isRead);
            }
            error.ifPresentOrElse(
                    it -> status.failed(it, "Power it off with the hypervisor's own command."),
                    status::succeeded);
        } catch (IOException failure) {
            status.failed(
                    "The service checks can't take effect (%s).".formatted(failure.getMessage()),
                    "Check `systemctl status pacemaker`.");
        }
    }

    private void readConfiguration(Element document, Instant now) {
        Element present = document.child("configuration").orElse(document);
        if (present == configuration) return;

        configuration = present;
        checks = CheckSettings.all(document);
        hardStops = HardStop.marked(document);
        limitsStops = ClusterShutdown.limitsStops(document);
        if (!checks.isEmpty()) peers.expectNews(now);
        watches.entrySet()
                .removeIf(it ->
                        !checks.containsKey(it.getKey())
                                || !check(it.getKey()).isRegular()
                                || !check(it.getKey()).spec().equals(it.getValue().spec));
        checks.forEach((vm, it) -> {
            if (it.isRegular())
                watches.computeIfAbsent(vm, _ -> new ServiceWatch(self, host, vm, it, peers));
        });
    }

    private CheckSettings check(String vm) {
        return Objects.requireNonNull(checks.get(vm));
    }

    /// @return why a guest could not be powered off
    private Optional<String> supervise(Snapshot present) throws IOException {
        if (vms == null || vms.cluster.document() != present.document())
            vms = new CheckedVms(present, checks);
        CheckedVms current = vms;
        Instant now = present.now();
        watchReboots(now);
        boolean hasGap = Duration.between(updatedAt, now).abs().compareTo(GAP) > 0;
        var notes = agents.advance(current, checks.keySet(), now);
        var cutOffs = new LinkedHashMap<String, CutOffNote>();
        var due = new LinkedHashMap<String, RestartTimer>();
        watches.forEach((vm, watch) -> {
            if (hasGap) watch.interrupt(now);
            watch.advance(check(vm), current, now);
            watch.missingVerdict().ifPresent(it -> notes.put(vm, Optional.of(it)));
            if (watch.hosted().isEmpty()
                    || watch.observation().isEmpty()
                    || current.host(vm).isEmpty()) return;
            HostedService service = watch.hosted().get();
            ServiceObservation own = watch.observation().get();

            Optional<FailedCheck> note = service.judge(own, check(vm), current.note(vm), now);
            if (!note.equals(current.note(vm))) notes.put(vm, note);
            CutOffNote cutOff =
                    service.cutOff(self, current.cutOff(vm), note, watch.isSettled(current, now));
            if (!cutOff.equals(current.cutOff(vm)) && current.cluster.policy() == Policy.CONTINUITY)
                cutOffs.put(vm, cutOff);
            if (check(vm)
                    .restartAfter()
                    .filter(it -> service.isRestartDue(own, it, current, now))
                    .isPresent()) due.put(vm, service.timer);
        });
        Optional<String> error = terminator.update(current, hardStops, now);
        restarter.proceed(current, present);
        if (!notes.isEmpty() || !cutOffs.isEmpty()) write(notes, cutOffs, present);
        // One at a time, because each changes the plan of the next.
        if (!due.isEmpty())
            restarter.begin(
                    current.note(due.firstEntry().getKey()).orElseThrow(),
                    due.firstEntry().getValue(),
                    present);
        return error;
    }

    /// All hosts do that, because a guest may arrive and reboot at any time.
    private void watchReboots(Instant now) {
        if (Duration.between(listenedAt, now).abs().compareTo(GAP) < 0) return;
        var restartable =
                watches.keySet().stream()
                        .filter(it -> check(it).restartAfter().isPresent())
                        .toList();
        if (restartable.isEmpty()) return;
        listenedAt = now;
        host.watchReboots(restartable);
    }

    private void write(
            Map<String, Optional<FailedCheck>> notes,
            Map<String, CutOffNote> cutOffs,
            Snapshot present)
            throws IOException {
        Element changed = present.document();
        for (var it : cutOffs.entrySet())
            changed = CutOffNotes.with(changed, it.getKey(), it.getValue());
        for (var it : notes.entrySet())
            changed =
                    it.getValue().isPresent()
                            ? FailedCheckNotes.with(changed, it.getValue().get())
                            : FailedCheckNotes.without(changed, it.getKey());
        // A failed `migration-check` that is still in a history would be noted again at once.
        changed = FailedCheckNotes.due(present.with(changed)).orElse(changed);
        if ((cutOffs.isEmpty()
                        && FailedCheckNotes.noted(changed)
                                .equals(FailedCheckNotes.noted(present.document())))
                || !new UnfinishedMigrations(present).endangers(changed).isEmpty()) return;
        if (writer.commit(present, changed, "the note of a failed check"))
            notes.forEach((vm, note) ->
                    log.accept(
                            note.map(it -> it.describe() + ". See `systole status`.")
                                    .orElse("The check of %s passes again.".formatted(vm))));
    }

    /// @param isRead whether the reports have just been read. This host's is lost when Pacemaker restarts
    private void publish(Snapshot present, boolean isRead) throws IOException {
        var observations = new LinkedHashMap<String, ServiceObservation>();
        var left = new ArrayList<String>();
        var kept = new LinkedHashMap<String, String>();
        var announced = new LinkedHashMap<>(agents.announcements());
        var arrived = new ArrayList<>(agents.arrivedWell().toList());
        var unreached = new ArrayList<PrecheckResult>();
        ServiceObservation passing = ServiceObservation.passing(self);
        watches.forEach((vm, watch) -> {
            watch.observation().ifPresent(it -> observations.put(vm, it.passes() ? passing : it));
            if (watch.hasLeftWell()) left.add(vm);
            watch.announcement().ifPresent(it -> announced.put(vm, it));
            if (watch.hasArrivedWell(present.now())) arrived.add(vm);
            watch.defect(check(vm), present.now()).ifPresent(unreached::add);
            watch.hosted()
                    .filter(_ -> check(vm).restartAfter().isPresent())
                    .flatMap(it -> it.timer.obstacle())
                    .or(() -> restarter.refusal(vm))
                    .ifPresent(it -> kept.put(vm, it));
        });
        defects = unreached;
        var report =
                new ServiceReport(
                        peers.isAnyFailing()
                                ? present.now().getEpochSecond() / PeerReports.BEAT.toSeconds()
                                : 0,
                        host.commands(),
                        observations,
                        left,
                        kept,
                        announced,
                        arrived);
        if (report.equals(published)
                && !(isRead
                        && peers.of(self)
                                .filter(it -> it.format().equals(report.format()))
                                .isEmpty())) return;
        host.publish(report);
        kept.forEach((vm, cause) -> {
            if (!cause.equals(published.kept().get(vm)))
                log.accept(
                        "%s is not restarted, because %s. See `systole why %1$s`."
                                .formatted(vm, cause));
        });
        published = report;
    }
}
