package io.systole.control.guest.replication;

import io.systole.cib.document.Element;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.CibStore;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.EditedDefinitions;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.guest.definition.DeviceChange;
import io.systole.control.guest.facts.CopyReport;
import io.systole.control.guest.facts.GuestReport;
import io.systole.control.guest.facts.GuestTracker;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.control.guest.replication.DefinitionHelper.Inspection;
import io.systole.control.guest.replication.DefinitionHelper.NewVersion;
import io.systole.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A task of `systoled` that updates a VM's definition when its guest on this host switches to another disk image, as after a
/// snapshot. Thread-safe.
///
/// The change is first noted in the CIB. The note is quick to write, and keeps the VM from starting on the old image. If Systole
/// manages the definition, the files are then updated and the note is removed.
///
/// It also records a version that `systole edit` has written here, but not yet in the CIB.
public final class GuestFollower {
    /// The pause between two calls of [#update].
    public static final Duration PAUSE = Duration.ofSeconds(1);

    /// How long a failure stays unreported, because it may be a restart of libvirt or of the root helper.
    private static final Duration TOLERATED = Duration.ofSeconds(10);

    /// How long no files are written after a reported failure.
    private static final Duration BACKOFF = Duration.ofSeconds(5);

    private final NodeName host;
    private final CibStore cluster;
    private final NoteWriter writer;
    private final DefinitionHelper helper;
    private final Predicate<String> areCopiesEqual;
    private final InstantSource clock;
    private final TaskStatus status;
    private final Consumer<String> log;
    private final GuestTracker tracker = new GuestTracker();
    private final WatchedBlockJobs jobs = new WatchedBlockJobs();

    /// The CIB of the last poll, if that poll succeeded and found no outdated disk.
    private @Nullable Element settledCib;

    /// The VMs whose guests may run on this host.
    private List<String> candidates = List.of();

    private Inspection lastAnswer = Inspection.NONE;
    private Optional<Instant> failingSince = Optional.empty();

    /// The end of the [#BACKOFF].
    private Instant nextAttempt = Instant.EPOCH;

    /// Whether the root helper has answered in the last poll.
    private boolean hasAnswered;

    private volatile List<PrecheckResult> findings = List.of();
    private volatile List<String> guests = List.of();
    private volatile Instant inspectedAt = Instant.EPOCH;

    /// @param areCopiesEqual whether all hosts report the same definition of a VM
    public GuestFollower(
            NodeName host,
            CibStore cluster,
            DefinitionHelper helper,
            Predicate<String> areCopiesEqual,
            InstantSource clock,
            TaskStatus status,
            Consumer<String> log) {
        this.host = host;
        this.cluster = cluster;
        this.writer = new NoteWriter(host, cluster);
        this.helper = helper;
        this.areCopiesEqual = areCopiesEqual;
        this.clock = clock;
        this.status = status;
        this.log = log;
    }

    /// Returns the findings of the last poll.
    public List<PrecheckResult> findings() {
        return findings;
    }

    /// Returns the VMs whose guests the last poll has found running here.
    public List<String> guests() {
        return guests;
    }

    /// Returns when the root helper has last answered.
    public Instant inspectedAt() {
        return inspectedAt;
    }

    /// Call this periodically while the CIB is up to date.
    public synchronized void update() {
        Instant now = clock.instant();
        // An end that is much further away than `BACKOFF` means that the clock has been set back.
        boolean isBackingOff =
                now.isBefore(nextAttempt) && nextAttempt.isBefore(now.plus(TOLERATED));
        // If the helper has answered, polling continues during the backoff, without writing files.
        // A definition that can't be written must not delay the notes about further changes.
        if (isBackingOff && !hasAnswered) return;
        try {
            poll(/* writesFiles= */ !isBackingOff);
            if (isBackingOff) return;
            failingSince = Optional.empty();
            status.succeeded();
        } catch (IOException failure) {
            settledCib = null;
            failingSince = failingSince.or(() -> Optional.of(now));
            if (isBackingOff || now.isBefore(failingSince.get().plus(TOLERATED))) return;
            nextAttempt = now.plus(BACKOFF);
            status.failed(
                    "The definitions do not follow this host's guests (%s)."
                            .formatted(failure.getMessage()),
                    "Take no snapshots meanwhile. Check `systole doctor` and `systemctl status %s`."
                            .formatted(helper.unit()));
        }
    }

    /// Inspects the guests, notes their changes in the CIB, and then updates the definitions if `writesFiles` is set.
    private void poll(boolean writesFiles) throws IOException {
        Element document = cluster.document();
        boolean isCibUnchanged = document == settledCib;
        if (!isCibUnchanged)
            candidates =
                    writer.isOnline(document)
                            ? PossibleGuests.on(host, document, clock.instant())
                            : List.of();
        hasAnswered = false;
        Instant askedAt = clock.instant();
        Inspection answer = candidates.isEmpty() ? Inspection.NONE : helper.inspect(candidates);
        hasAnswered = true;
        inspectedAt = clock.instant();
        jobs.record(answer.reports(), askedAt);
        if (isCibUnchanged && answer.equals(lastAnswer)) return;
        List<GuestReport> reports = answer.reports();
        guests = reports.stream().map(GuestReport::vm).toList();
        var found = new ArrayList<>(answer.findings());
        var verdicts = new LinkedHashMap<String, GuestTracker.Verdict>();
        var errors = new ArrayList<String>();
        try {
            writer.change(
                    it -> jobs.withoutEnded(withVerdicts(it, reports, verdicts), clock.instant()));
            tracker.remember(reports);
        } catch (IOException refused) {
            // Without the note it is even more urgent to update the files.
            errors.add("the CIB can't be changed: " + refused.getMessage());
        }
        verdicts.values().forEach(it -> found.addAll(it.findings()));
        findings = List.copyOf(found);
        try {
            recordNewerCopies(reports, verdicts);
        } catch (IOException failure) {
            errors.add("a new version can't be recorded: " + failure.getMessage());
        }
        for (var it : verdicts.entrySet())
            try {
                if (writesFiles) follow(it.getKey(), it.getValue().notes());
            } catch (IOException failure) {
                errors.add(it.getKey() + ": " + failure.getMessage());
            }
        if (!errors.isEmpty()) throw new IOException(errors.getFirst());
        // While a disk is outdated, each poll judges again: the other hosts' copies may become
        // equal without a change of the CIB.
        boolean isSettled =
                verdicts.values().stream().allMatch(it -> it.notes().outdatedDisks().isEmpty());
        settledCib = isSettled ? document : null;
        lastAnswer = answer;
    }

    /// Fills `verdicts` from the reports, and returns the CIB with the resulting notes. A verdict says what the differences
    /// between a guest and its definition mean: a disk is outdated, the file was edited, or an operator must decide.
    private Element withVerdicts(
            Element document,
            List<GuestReport> reports,
            Map<String, GuestTracker.Verdict> verdicts) {
        if (reports.isEmpty()) return document;
        var all = DefinitionNotes.all(document);
        List<String> edited = EditedDefinitions.awaitingRestart(document);
        Element changed = document;
        for (GuestReport report : reports) {
            String vm = report.vm();
            DefinitionNotes notes = all.getOrDefault(vm, DefinitionNotes.NONE);
            var verdict =
                    tracker.judge(
                            report, notes, edited.contains(vm), () -> areCopiesEqual.test(vm));
            verdicts.put(vm, verdict);
            if (verdict.isEdited())
                changed = EditedDefinitions.withRestartNeeded(changed, vm, clock.instant());
            if (!verdict.notes().equals(notes)) changed = verdict.notes().in(changed, vm);
            // Without a version, Systole does not manage the definition. Tell the operator once.
            if (notes.version().isEmpty() && notes.abandonedDisks().isEmpty())
                for (OutdatedDisk disk : verdict.notes().abandonedDisks())
                    log.accept(
                            "%1$s will not be started again, because %2$s. To update the definition: systole edit %1$s --from-guest"
                                    .formatted(vm, disk.describe()));
        }
        return changed;
    }

    /// Records the guests' copies that are newer than the CIB says, so that no host starts the VM from an older one. This can't wait
    /// for the [CopyRepairer]: such a copy may name another state directory, and the former one is no longer kept current.
    private void recordNewerCopies(
            List<GuestReport> reports, Map<String, GuestTracker.Verdict> verdicts)
            throws IOException {
        var recorded = new LinkedHashMap<String, DefinitionVersion>();
        for (GuestReport report : reports)
            Optional.ofNullable(verdicts.get(report.vm()))
                    // With an outdated disk, `follow` records the version.
                    .filter(it -> it.notes().abandonedDisks().isEmpty())
                    .flatMap(it -> it.notes().version())
                    .filter(it -> !report.isByHand() && !it.digest().equals(report.digest()))
                    .ifPresent(it -> recorded.put(report.vm(), it));
        if (recorded.isEmpty()) return;
        writer.recordCopies(
                helper.compare(recorded).reports().stream()
                        .filter(it -> it.state() == CopyReport.State.NEWER)
                        .toList(),
                recorded,
                /* outdated= */ Map.of());
    }

    /// Writes a new version of a managed definition with the guest's disks, and removes the note of the outdated ones.
    private void follow(String vm, DefinitionNotes notes) throws IOException {
        List<OutdatedDisk> disks = notes.abandonedDisks();
        if (disks.isEmpty() || notes.version().isEmpty()) return;
        List<String> devices =
                disks.stream().map(it -> DeviceChange.keyOfDisk(it.target())).toList();
        NewVersion written = helper.follow(vm, notes.version().get(), devices, writer.peers());
        String change = FollowedDisks.describe(disks);
        writer.change(document ->
                ResourceSettings.with(
                        DefinitionNotes.of(document, vm)
                                .withVersion(written.version(), written.lacking())
                                .withOutdatedDisks(List.of())
                                .in(document, vm),
                        vm,
                        FollowedDisks.ATTRIBUTE,
                        change));
        log.accept("The definition of %s has followed its guest: %s.".formatted(vm, change));
    }
}
