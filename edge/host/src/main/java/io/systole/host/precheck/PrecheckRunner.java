package io.systole.host.precheck;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.MissedPrecheck.Reason;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.facts.DefectFinder;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PastMigrations;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.control.guest.migration.PrecheckReport;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.control.guest.vm.VmResources;
import io.systole.host.facts.FactReporter;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A task of `systoled` that runs the migration prechecks of this host, and publishes a [PrecheckReport]. The VMs' files are also
/// checked between reports, because the [FactReporter] needs those results more often.
///
/// Not thread-safe. A hung mount may block its thread; the host's report is then late.
public final class PrecheckRunner {
    /// The pause between two calls of [#update]. A request for new prechecks may wait this long.
    public static final Duration PAUSE = Duration.ofMillis(500);

    private static final Duration INTERVAL = PrecheckReport.INTERVAL;

    /// The least time between reports when only the VMs or hosts have changed, because every host logs each report. It is
    /// also the time after which the prechecks are repeated if the root helper has failed.
    private static final Duration AFTER_A_CHANGE = Duration.ofSeconds(30);

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private static final Path INIT = Path.of("/proc/1/stat");

    /// The index of the start time in `/proc/PID/stat`, counted after the name of the process.
    private static final int START_TIME = 19;

    /// The VMs and target hosts to precheck.
    ///
    /// @param guests the VMs that may migrate
    /// @param files the VMs whose files can be checked now, because the cluster has started their storage and bridges here
    /// @param local those of `guests` that run here
    /// @param running all VMs that run here
    private record Subjects(
            List<Guest> guests,
            List<Guest> files,
            List<Guest> local,
            List<NodeName> targets,
            Set<String> running) {}

    /// Supplies the findings of this host's other tasks, which are published with the prechecks.
    @FunctionalInterface
    public interface FurtherFindings {
        /// Brings the findings up to date.
        default void refresh() {}

        List<PrecheckResult> latest();

        /// Takes the results for the VMs' files, before they are published.
        default void checked(List<PrecheckResult> results, Set<String> running) {}
    }

    private final NodeName host;
    private final PacemakerTools tools;
    private final HelperPrechecks helper;
    private final FactReporter facts;
    private final FurtherFindings further;
    private final PastMigrations past;
    private final ConnectionTests connections;

    /// Hashes the configuration for the root helper, which reads the configuration again only if the hash has changed.
    private final ConfigurationToken token = new ConfigurationToken();

    private final Supplier<Snapshot> cluster;
    private final TaskStatus status;
    private final Consumer<String> log;

    private Subjects subjects = new Subjects(List.of(), List.of(), List.of(), List.of(), Set.of());

    /// All libvirt and Xen VMs of the cluster, whether they run or not.
    private List<DefectFinder.Vm> vms = List.of();

    // What the last report was made from. A difference makes a new report due.
    private Subjects reportedSubjects = subjects;
    private List<PrecheckResult> reportedFiles = List.of();
    private List<PrecheckResult> reportedFindings = List.of();
    private List<PrecheckResult> reportedConnections = List.of();

    // From which CIB, and when, `subjects` and `vms` were computed.
    private @Nullable Element subjectsCib;
    private Instant subjectsAt = Instant.EPOCH;

    private Optional<PrecheckReport> published = Optional.empty();
    private boolean hasHelperFailed;

    /// The causes of missed prechecks that have been logged, and still last.
    private Set<String> logged = Set.of();

    public PrecheckRunner(
            NodeName host,
            PacemakerTools tools,
            RootHelper helper,
            FactReporter facts,
            FurtherFindings further,
            PastMigrations past,
            Supplier<Snapshot> cluster,
            TaskStatus status,
            Consumer<String> log) {
        this.host = host;
        this.tools = tools;
        this.helper = new HelperPrechecks(helper);
        this.facts = facts;
        this.further = further;
        this.past = past;
        this.connections = new ConnectionTests(this.helper);
        this.cluster = cluster;
        this.status = status;
        this.log = log;
    }

    /// Makes the next update publish again. Call this when Pacemaker has been unreachable, because a restart loses the report.
    public void forget() {
        published = Optional.empty();
    }

    /// Call this periodically while the CIB is up to date.
    public void update() {
        Snapshot snapshot = cluster.get();
        try {
            if (!CibValues.hasJoined(snapshot.document(), host)) forget();
            else
                update(
                        snapshot,
                        PrecheckReport.highestRequest(tools.reports(HostSignals.CHECK_REQUEST)));
        } catch (ToolException | IOException failure) {
            status.failed(
                    "The checks before migrations can't be reported (%s)."
                            .formatted(failure.getMessage()),
                    "Check `systemctl status pacemaker`.");
            forget();
        }
    }

    /// Publishes a new report if it is requested, if the last one is old, or if the findings, the VMs, the hosts or the
    /// results for the files have changed.
    ///
    /// @param request the highest number with which any host has requested new prechecks
    private void update(Snapshot snapshot, long request) throws ToolException, IOException {
        Duration interval = hasHelperFailed ? AFTER_A_CHANGE : INTERVAL;
        boolean isReportDue =
                published
                                .filter(it ->
                                        it.request() == request
                                                && isWithin(interval, it.at(), snapshot))
                                .isEmpty()
                        || !further.latest().equals(reportedFindings);
        boolean areFilesDue = facts.isCheckDue(snapshot);
        if (!isReportDue && !connections.results(snapshot.now()).equals(reportedConnections))
            publish(snapshot, request);
        if (!isReportDue && !areFilesDue) return;
        if (snapshot.document() != subjectsCib || !isWithin(INTERVAL, subjectsAt, snapshot)) {
            vms = DefectFinder.Vm.all(snapshot, host);
            subjects = subjects(snapshot);
            subjectsCib = snapshot.document();
            subjectsAt = snapshot.now();
        }
        boolean isRecent =
                published.filter(it -> isWithin(AFTER_A_CHANGE, it.at(), snapshot)).isPresent();
        if (isReportDue || (!isRecent && !subjects.equals(reportedSubjects)))
            checkAndPublish(snapshot, request);
        else {
            // Only the files are due. A changed result is reported at once, unless the VMs or hosts
            // have changed too: then the report waits for AFTER_A_CHANGE.
            List<PrecheckResult> files = checkFilesAndUpdateFacts(snapshot);
            if (subjects.equals(reportedSubjects) && !files.equals(reportedFiles))
                checkAndPublish(snapshot, request);
        }
    }

    /// Runs all prechecks, and publishes the report. If the connection tests are slow, a first report goes out without
    /// them.
    private void checkAndPublish(Snapshot snapshot, long request)
            throws ToolException, IOException {
        connections.begin(subjects.local(), subjects.targets(), snapshot.now());
        further.refresh();
        reportedFindings = further.latest();
        reportedFiles = checkFilesAndUpdateFacts(snapshot);
        reportedSubjects = subjects;
        connections.awaitBriefly();
        publish(snapshot, request);
        if (!hasHelperFailed) status.succeeded();
    }

    private void publish(Snapshot snapshot, long request) throws ToolException, IOException {
        reportedConnections = connections.results(snapshot.now());
        var results = new ArrayList<>(reportedFiles);
        results.addAll(reportedConnections);
        results.addAll(reportedFindings);
        results.addAll(past.all());
        var report = new PrecheckReport(snapshot.now(), request, bootId(), results);
        tools.publish(PrecheckReport.TYPE, report);
        // The first report withdraws the signal that the former run of the daemon has ended.
        if (published.isEmpty() && tools.reports(HostSignals.ENDED).containsKey(host))
            tools.withdraw(HostSignals.ENDED);
        published = Optional.of(report);
        // The other hosts read a long report truncated.
        if (report.isFinal()) logMissed(PrecheckReport.parse(report.format()).orElse(report));
    }

    /// Logs each cause of a missed precheck once while it lasts. The task's status logs a failure of the helper.
    private void logMissed(PrecheckReport report) {
        if (hasHelperFailed) return;
        Set<String> before = logged;
        logged = new HashSet<>();
        for (MissedPrecheck missed : PrecheckPolicy.missed(host, report.results())) {
            String cause = missed.reason() + " " + missed.target() + " " + missed.detail();
            logged.add(cause);
            if (missed.reason() != Reason.NOT_READY && !before.contains(cause))
                MissedPrecheck.warnings(List.of(missed))
                        .forEach(it -> log.accept(it.sentence() + " " + it.advice()));
        }
    }

    /// Returns an id of this boot. A container shares the kernel's boot id, so the start of process 1 is added, in clock ticks.
    private static String bootId() throws IOException {
        String kernel = Files.readString(BOOT_ID).strip();
        if (!Files.isReadable(INIT)) return kernel;
        String stat = Files.readString(INIT);
        return kernel + "+" + stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_TIME];
    }

    private static boolean isWithin(Duration time, Instant since, Snapshot snapshot) {
        return Duration.between(since, snapshot.now()).abs().compareTo(time) < 0;
    }

    private Subjects subjects(Snapshot snapshot) {
        List<Guest> guests = PrecheckPolicy.guests(snapshot, host);
        List<Guest> all = vms.stream().map(DefectFinder.Vm::guest).toList();
        return new Subjects(
                guests,
                PrecheckPolicy.checkable(all, snapshot, host),
                PrecheckPolicy.local(guests, snapshot, host),
                snapshot.clusterNodes().stream()
                        .filter(it ->
                                !it.equals(host) && CibValues.isOnline(snapshot.document(), it))
                        .toList(),
                PrecheckPolicy.local(all, snapshot, host).stream()
                        .map(Guest::resource)
                        .collect(Collectors.toSet()));
    }

    /// Checks the files. The host facts are published first, so that the scheduler has them before a command that has requested
    /// the prechecks sees the report.
    private List<PrecheckResult> checkFilesAndUpdateFacts(Snapshot snapshot) throws ToolException {
        var results = new LinkedHashMap<NodeName, List<PrecheckResult>>();
        // The other hosts' results are an input of the facts, too.
        if (!vms.isEmpty())
            tools.reports(PrecheckReport.TYPE)
                    .forEach((other, it) -> results.put(other, it.results()));
        results.values().forEach(past::addFrom);
        results.put(host, checkFiles(snapshot));
        // `checked` publishes the facts. A new defect counts only after a second check finds it.
        boolean needsConfirmation = facts.checked(snapshot, vms, results);
        if (needsConfirmation) {
            results.put(host, checkFiles(snapshot));
            facts.checked(cluster.get(), vms, results);
        }
        further.checked(results.getOrDefault(host, List.of()), subjects.running());
        return withUnmanagedDefinitions(results.getOrDefault(host, List.of()), snapshot);
    }

    /// Adds a finding for each VM running here whose definition Systole could manage, but does not.
    private List<PrecheckResult> withUnmanagedDefinitions(
            List<PrecheckResult> results, Snapshot snapshot) {
        var notes = DefinitionNotes.all(snapshot.document());
        var own = new ArrayList<>(results);

        for (Guest vm : subjects.files())
            if (subjects.running().contains(vm.resource())
                    && notes.getOrDefault(vm.resource(), DefinitionNotes.NONE).version().isEmpty()
                    && VmResources.whyNotManageable(vm).isEmpty())
                own.add(new PrecheckResult.Found(vm.resource(), VmFinding.Kind.UNMANAGED, ""));
        return own;
    }

    /// Has the root helper check the VMs' files. A VM that may migrate but can't be checked here gets the result "not
    /// ready".
    private List<PrecheckResult> checkFiles(Snapshot before) {
        List<Guest> checkable = subjects.files();
        var results = new ArrayList<PrecheckResult>();
        try {
            results.addAll(
                    helper.files(checkable, subjects.running(), token.of(before.document())));
            hasHelperFailed = false;
        } catch (IOException failure) {
            hasHelperFailed = true;
            status.failed(
                    "The checks before migrations can't run (%s).".formatted(failure.getMessage()),
                    "Check `systemctl status %s`.".formatted(RootHelper.SOCKET));
            String cause = "the root helper has failed (%s)".formatted(failure.getMessage());
            for (Guest guest : checkable)
                results.add(PrecheckResult.Unchecked.of(guest.resource(), Reason.FILES, cause));
        }
        // A file may be missing only because the cluster has stopped its storage during the check.
        // Such a VM counts as not checked.
        Snapshot after = cluster.get();
        if (after.document() != before.document()
                && results.stream().anyMatch(PrecheckResult.Lacks.class::isInstance))
            checkable = PrecheckPolicy.checkable(checkable, after, host);
        Set<String> checked = checkable.stream().map(Guest::resource).collect(Collectors.toSet());
        results.removeIf(
                it -> !checked.contains(it.resource()) && !it.resource().equals(VmFinding.ALL));
        for (Guest guest : subjects.guests())
            if (!checked.contains(guest.resource()))
                results.add(PrecheckResult.Unchecked.of(guest.resource(), Reason.NOT_READY, ""));
        return results;
    }
}
