package io.systole.control.guest.replication;

import io.systole.cib.document.Element;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.CibStore;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.guest.facts.CopyReport;
import io.systole.control.guest.facts.CopyReport.State;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.ExitCode;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// A task of `systoled` that fetches this host's missing or outdated copies of VM definitions from other hosts, and records in
/// the CIB whether the copies are current. It covers only managed definitions, which have a version in the CIB. Not thread-safe.
///
/// A copy can also be newer than the CIB's version, if its writer could not record it. It then becomes the current version.
public final class CopyRepairer {
    /// The pause between two calls of [#update].
    public static final Duration PAUSE = Duration.ofSeconds(1);

    /// The longest time between two scans. A *scan* compares each copy with its version in the CIB, and gives a
    /// [CopyReport] for each VM. A change of the notes in the CIB causes a scan at once.
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);

    /// The pause before a fetch is repeated: `RETRY` for a missing or older copy, `RARE_RETRY` for an edited or unnumbered one.
    private static final Duration RETRY = Duration.ofSeconds(10);

    private static final Duration RARE_RETRY = Duration.ofMinutes(5);

    /// Copies are fetched in batches, so that a new host can start the first VMs soon.
    private static final int BATCH = 50;

    /// A fetch, and the circumstances in which it was tried. If they change, it is repeated at once.
    private record Attempt(
            DefinitionVersion version, State state, List<NodeName> peers, Instant at) {}

    private final NodeName host;
    private final CibStore cluster;
    private final Function<String, ClusterReply> cleanUp;
    private final DefinitionHelper helper;
    private final NoteWriter writer;
    private final InstantSource clock;
    private final TaskStatus status;
    private final Consumer<String> log;
    private final Map<String, Attempt> attempts = new HashMap<>();

    /// By VM, what the CIB records about its definition: the current version, the hosts that lack it, and the outdated
    /// disks.
    private Map<String, DefinitionNotes> notes = Map.of();

    /// The section from which `notes` was read. It is compared by identity, to save reading the notes each second.
    private @Nullable Element configuration;

    private Instant scannedAt = Instant.EPOCH;
    private List<CopyReport> lastReports = List.of();

    /// The reports of the first scan. A copy that they show may date from before this host's boot.
    private @Nullable List<CopyReport> firstReports;

    private String fetchError = "";
    private volatile List<PrecheckResult> findings = List.of();

    /// @param cleanUp erases the history of a resource on this host
    public CopyRepairer(
            NodeName host,
            CibStore cluster,
            Function<String, ClusterReply> cleanUp,
            DefinitionHelper helper,
            InstantSource clock,
            TaskStatus status,
            Consumer<String> log) {
        this.host = host;
        this.cluster = cluster;
        this.writer = new NoteWriter(host, cluster);
        this.cleanUp = cleanUp;
        this.helper = helper;
        this.clock = clock;
        this.status = status;
        this.log = log;
    }

    /// Returns the findings of the last scan. Any thread may call this.
    public List<PrecheckResult> findings() {
        return findings;
    }

    /// Call this periodically while the CIB is up to date.
    public void update() {
        Element document = cluster.document();
        if (!writer.isOnline(document)) return;
        Element present = document.child("configuration").orElse(document);
        Map<String, DefinitionNotes> before = notes;
        if (present != configuration) notes = DefinitionNotes.all(document);
        configuration = present;
        if (notes.equals(before) && isWithin(SCAN_INTERVAL, scannedAt)) return;
        scannedAt = clock.instant();
        try {
            repair();
            status.succeeded();
        } catch (IOException failure) {
            status.failed(
                    "This host's definitions can't be brought up to date (%s)."
                            .formatted(failure.getMessage()),
                    "Root must reach the other hosts by ssh without a prompt. `systole edit --sync` on another host copies them, too.");
        }
    }

    private boolean isWithin(Duration time, Instant since) {
        return Duration.between(since, clock.instant()).abs().compareTo(time) < 0;
    }

    private DefinitionVersion version(String vm) {
        return notes.getOrDefault(vm, DefinitionNotes.NONE).version().orElseThrow();
    }

    private Map<String, DefinitionVersion> versions(List<String> vms) {
        var versions = new LinkedHashMap<String, DefinitionVersion>();
        vms.forEach(it -> versions.put(it, version(it)));
        return versions;
    }

    /// Scans the copies, fetches those that are due, and records the results in the CIB.
    ///
    /// @throws IOException if a copy is still missing or older than the current version, or a result can't be recorded
    private void repair() throws IOException {
        List<String> managed =
                notes.entrySet().stream()
                        .filter(it -> it.getValue().version().isPresent())
                        .map(Map.Entry::getKey)
                        .toList();
        var reports = new LinkedHashMap<String, CopyReport>();
        if (!managed.isEmpty())
            helper.compare(versions(managed)).reports().forEach(it -> reports.put(it.vm(), it));
        var errors = new ArrayList<>(recordScan(List.copyOf(reports.values())));
        reports.values().stream()
                .filter(it -> !it.needsFetch())
                .forEach(it -> attempts.remove(it.vm()));
        attempts.keySet().retainAll(reports.keySet());
        fetchDue(reports);
        findings =
                reports.values().stream()
                        .filter(it -> it.state() == State.EDITED)
                        .<PrecheckResult>map(it ->
                                new PrecheckResult.Found(it.vm(), VmFinding.Kind.COPY_EDITED, ""))
                        .toList();
        List<String> lacking =
                reports.values().stream()
                        .filter(it -> it.needsFetch() && blocksStart(it.state()))
                        .map(CopyReport::vm)
                        .toList();
        if (!lacking.isEmpty())
            errors.add("that of %s: %s".formatted(NameList.and(lacking), fetchError));
        if (!errors.isEmpty()) throw new IOException(errors.getFirst());
    }

    /// Fetches the copies that are due, and replaces their entries in `reports` by the results.
    private void fetchDue(Map<String, CopyReport> reports) throws IOException {
        List<NodeName> peers = writer.peers();
        List<CopyReport> due = reports.values().stream().filter(it -> isDue(it, peers)).toList();
        due.forEach(it ->
                attempts.put(
                        it.vm(),
                        new Attempt(version(it.vm()), it.state(), peers, clock.instant())));
        for (List<CopyReport> batch : due.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            var answer = helper.fetch(versions(batch.stream().map(CopyReport::vm).toList()), peers);
            fetchError =
                    answer.errors().stream().findFirst().orElse("no host that is online has it");
            List<CopyReport> fetched = answer.reports();
            fetched.forEach(it -> reports.put(it.vm(), it));
            // A newer copy is left to `recordScan`, which first checks its disk images.
            recordInCib(
                    fetched.stream().filter(it -> it.state() != State.NEWER).toList(), Map.of());
            cleanUpRepaired(
                    fetched.stream().filter(it -> !it.needsFetch()).map(CopyReport::vm).toList());
        }
    }

    /// Records a scan in the CIB, and returns why any newer copy could not be recorded.
    private List<String> recordScan(List<CopyReport> reports) throws IOException {
        // The first scan counts as its own predecessor, so its newer copies are recorded at once.
        if (firstReports == null) firstReports = lastReports = reports;
        var recordable = new ArrayList<CopyReport>();
        var outdated = new HashMap<String, List<OutdatedDisk>>();
        var errors = new ArrayList<String>();
        for (CopyReport report : reports)
            try {
                if (report.state() == State.NEWER) {
                    // The program that wrote the copy is usually about to record it. So the copy is
                    // recorded here only if two scans in a row have found it.
                    if (!lastReports.contains(report)) continue;
                    outdated.put(
                            report.vm(), abandonedImages(report, firstReports.contains(report)));
                }
                recordable.add(report);
            } catch (IOException failure) {
                errors.add("that of %s: %s".formatted(report.vm(), failure.getMessage()));
            }
        recordInCib(recordable, outdated);
        lastReports = reports;
        return errors;
    }

    /// Returns the disks for which a newer copy may name an image that the guest has abandoned. That happens if a host follows a
    /// snapshot and dies before any other knows of it: the VM is then started on the former image, and its latest data is there.
    ///
    /// @param isFromBeforeBoot whether this host has been away with the copy, so that the VM may have run elsewhere meanwhile
    private List<OutdatedDisk> abandonedImages(CopyReport newer, boolean isFromBeforeBoot)
            throws IOException {
        List<NodeName> active = ActiveOnHost.hosts(cluster.document(), newer.vm());
        // There is nothing to compare if all hosts share the file, or the VM runs on this host.
        if (newer.isShared() || active.contains(host)) return List.of();
        // The witnesses are the hosts whose copies show which images the VM has used meanwhile.
        var witnesses = new LinkedHashSet<>(active);
        if (isFromBeforeBoot) witnesses.addAll(writer.peers());
        return helper.compareImages(newer.vm(), version(newer.vm()), List.copyOf(witnesses));
    }

    private static boolean blocksStart(State state) {
        return state == State.MISSING || state == State.OLDER;
    }

    private boolean isDue(CopyReport report, List<NodeName> peers) {
        Attempt last = attempts.get(report.vm());
        if (!report.needsFetch()) return false;
        if (last == null) return true;
        boolean hasSameCircumstances =
                last.equals(new Attempt(version(report.vm()), report.state(), peers, last.at));
        return !hasSameCircumstances
                || !isWithin(blocksStart(report.state()) ? RETRY : RARE_RETRY, last.at);
    }

    private void recordInCib(List<CopyReport> reports, Map<String, List<OutdatedDisk>> outdated)
            throws IOException {
        writer.recordCopies(
                reports, versions(reports.stream().map(CopyReport::vm).toList()), outdated);
    }

    /// Cleans up the histories of the repaired VMs. If the definition was missing, the resource agent has reported "not
    /// installed", which bans the VM from this host.
    private void cleanUpRepaired(List<String> repaired) throws IOException {
        if (repaired.isEmpty()) return;
        repaired.forEach(attempts::remove);
        log.accept(
                "This host has fetched the current definition of %s."
                        .formatted(NameList.and(repaired)));
        var histories = OperationHistories.of(cluster.document());
        for (String vm : repaired)
            if (histories.entries(host.value(), vm).stream()
                    .anyMatch(it -> it.exitCode() == ExitCode.NOT_INSTALLED)) {
                if (cleanUp.apply(vm) instanceof ClusterReply.Refused(var reason))
                    throw new IOException(reason);
            }
    }
}
