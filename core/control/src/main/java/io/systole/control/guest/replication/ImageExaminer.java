package io.systole.control.guest.replication;

import io.systole.cib.document.Element;
import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.ImageClearance;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.CibStore;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.guest.facts.CopyReport;
import io.systole.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A task of `systoled` that examines the images of the VMs that have ended uncleanly, and publishes the [ImageClearance] for which their
/// starts on this host wait. A newer image is first noted in the CIB, which keeps the VM down. Not thread-safe.
public final class ImageExaminer {
    /// A recovery waits for this task, and an update costs nothing while the CIB stays the same.
    public static final Duration PAUSE = Duration.ofMillis(200);

    private static final Duration RETRY = Duration.ofSeconds(2);

    /// Sets this host's attribute [ImageClearance#ATTRIBUTE], or deletes it for an empty value.
    @FunctionalInterface
    public interface Publisher {
        void publish(String value) throws IOException;
    }

    private final NodeName host;
    private final CibStore cluster;
    private final NoteWriter writer;
    private final DefinitionHelper helper;
    private final Publisher publisher;
    private final InstantSource clock;
    private final TaskStatus status;
    private final Consumer<String> log;

    /// The CIB for which nothing is left to do.
    private @Nullable Element settled;

    private Set<String> examined = Set.of();
    private Instant failedAt = Instant.EPOCH;

    public ImageExaminer(
            NodeName host,
            CibStore cluster,
            DefinitionHelper helper,
            Publisher publisher,
            InstantSource clock,
            TaskStatus status,
            Consumer<String> log) {
        this.host = host;
        this.cluster = cluster;
        this.writer = new NoteWriter(host, cluster);
        this.helper = helper;
        this.publisher = publisher;
        this.clock = clock;
        this.status = status;
        this.log = log;
    }

    /// Call this periodically while the CIB is up to date.
    public void update() {
        Element document = cluster.document();
        if (document == settled
                || !CibValues.hasJoined(document, host)
                || Duration.between(failedAt, clock.instant()).abs().compareTo(RETRY) < 0) return;
        try {
            if (update(document)) settled = document;
            status.succeeded();
        } catch (IOException failure) {
            failedAt = clock.instant();
            // Without the attribute no start waits, and other tasks report a root helper that does
            // not answer.
            if (published(document).isEmpty()) return;
            status.failed(
                    "The images of a VM can't be examined (%s), so its recovery on this host is delayed, and may miss a last snapshot."
                            .formatted(failure.getMessage()),
                    "Check its storage, and `systemctl status %s`.".formatted(helper.unit()));
        }
    }

    private String published(Element document) {
        return CibValues.transientAttribute(document, host, ImageClearance.ATTRIBUTE).orElse("");
    }

    /// Returns whether the CIB has the right attribute.
    private boolean update(Element document) throws IOException {
        List<String> vms = PossibleGuests.vms(document).toList();
        var histories = OperationHistories.of(document);
        var active = new ActiveOnHost(document, histories);
        var clearance = new ImageClearance(document, histories);
        var running = new HashSet<String>();
        CibValues.hosts(document).keySet().forEach(it -> running.addAll(active.on(it)));
        var due = new LinkedHashMap<String, String>();
        for (String vm : vms)
            if (!running.contains(vm) && clearance.isNeeded(vm) && mayStartHere(vm, document))
                due.put(vm, clearance.entry(vm, host));
        String published = published(document);
        List<String> errors =
                vms.isEmpty() ? List.of() : examine(due, /* isFirst= */ published.isEmpty());
        String value = vms.isEmpty() ? "" : ImageClearance.format(new TreeSet<>(examined));
        // A change aborts the transition, so one that no start waits for waits itself.
        if (!value.equals(published)
                && (!ImageClearance.parse(published).containsAll(examined)
                        || !active.isAnyOperationPending())) publisher.publish(value);
        if (!errors.isEmpty()) throw new IOException(errors.getFirst());
        return value.equals(published) && examined.size() == due.size();
    }

    /// An outdated copy of the definition would name an old image, too.
    private boolean mayStartHere(String vm, Element document) {
        return !TargetRole.isStopped(document, vm)
                && !DefinitionNotes.of(document, vm).outdatedHosts().contains(host);
    }

    /// Examines the VMs that have a new entry, and returns the errors.
    ///
    /// @param due     the entries by VM
    /// @param isFirst whether the root helper must show that it answers, before starts begin to wait for it
    private List<String> examine(Map<String, String> due, boolean isFirst) throws IOException {
        var entries = new HashSet<>(examined);
        entries.retainAll(new HashSet<>(due.values()));
        List<String> vms =
                withCurrentCopies(
                        due.keySet().stream()
                                .filter(it -> !entries.contains(due.get(it)))
                                .toList());
        var found =
                vms.isEmpty() && !isFirst
                        ? new DefinitionHelper.NewerDisks(Map.of(), List.of())
                        : helper.findNewerImages(vms);
        for (var it : found.disks().entrySet()) {
            if (!it.getValue().isEmpty()) note(it.getKey(), it.getValue());
            entries.add(Objects.requireNonNull(due.get(it.getKey())));
        }
        examined = entries;
        return found.errors();
    }

    /// Leaves out the VMs whose copies are older than the CIB knows so far, as after they were restored from a backup.
    private List<String> withCurrentCopies(List<String> vms) throws IOException {
        var versions = new LinkedHashMap<String, DefinitionVersion>();
        for (String vm : vms)
            DefinitionNotes.of(cluster.document(), vm)
                    .version()
                    .ifPresent(it -> versions.put(vm, it));
        var current = new ArrayList<>(vms);
        if (!versions.isEmpty())
            for (CopyReport it : helper.compare(versions).reports())
                if (it.state() == CopyReport.State.OLDER) current.remove(it.vm());
        return current;
    }

    private void note(String vm, List<OutdatedDisk> disks) throws IOException {
        List<OutdatedDisk> noted = DefinitionNotes.of(cluster.document(), vm).outdatedDisks();
        if (disks.stream()
                .allMatch(it -> noted.stream().anyMatch(known -> known.used().equals(it.used()))))
            return;
        // The guest may have gone on to a further image since an earlier note.
        writer.change(document -> {
            DefinitionNotes notes = DefinitionNotes.of(document, vm);
            return ActiveOnHost.hosts(document, vm).isEmpty()
                    ? notes.withOutdatedDisks(disks)
                            .withFurtherOutdatedDisks(notes.outdatedDisks())
                            .in(document, vm)
                    : document;
        });
        log.accept(
                "%1$s is not started, because %2$s. Name the right image: systole edit %1$s"
                        .formatted(vm, disks.getFirst().describe()));
    }
}
