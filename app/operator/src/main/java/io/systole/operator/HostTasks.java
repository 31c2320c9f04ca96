package io.systole.operator;

import io.systole.control.Cluster;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.report.JobLimit;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.facts.StorageNotes;
import io.systole.control.guest.migration.PastMigrations;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.control.guest.network.NetworkMonitor;
import io.systole.control.guest.replication.CopyRepairer;
import io.systole.control.guest.replication.GuestFollower;
import io.systole.control.guest.replication.ImageExaminer;
import io.systole.control.guest.replication.NoteWriter;
import io.systole.control.request.service.ServiceSupervisor;
import io.systole.host.definition.HelperDefinitions;
import io.systole.host.facts.CapabilityReporter;
import io.systole.host.facts.ClearanceAttribute;
import io.systole.host.facts.DrbdReporter;
import io.systole.host.facts.FactReporter;
import io.systole.host.facts.ForeignGuestReporter;
import io.systole.host.facts.XenDomainMonitor;
import io.systole.host.load.LoadReporter;
import io.systole.host.migration.LocalHypervisor;
import io.systole.host.migration.MigrationReporter;
import io.systole.host.precheck.LocalNetworkHost;
import io.systole.host.precheck.PrecheckRunner;
import io.systole.host.protocol.RootHelper;
import io.systole.host.service.LocalServiceHost;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.operator.PeriodicTask.Pause;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.live.ReportReader;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.SystoleVersion;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The [PeriodicTask]s by which `systoled` supervises its own host and publishes the host's reports.
///
/// They pause while the connection to Pacemaker is lost, because the CIB may then be out of date.
///
/// @param starter runs a task forever
record HostTasks(
        NodeName host,
        Cluster cluster,
        BooleanSupplier isConnected,
        PacemakerTools tools,
        RootHelper helper,
        FailingTasks tasks,
        InstantSource clock,
        Consumer<String> log,
        Consumer<PeriodicTask> starter) {

    /// Starts all tasks. Each call of `tasks.task(name, recovery)` creates an independent status, which logs and publishes
    /// the failures reported to it, and logs `recovery` at the next success. Most tasks have two, possibly with one name:
    /// the worker reports its expected failures to one, and [PeriodicTask] reports unexpected exceptions to the other.
    ///
    /// @param balancer runs after each measurement of the load
    void start(Balancer balancer) {
        PastMigrations past = superviseMigrations();
        monitorXenDomains();
        examineImages();
        FactReporter facts = reportFacts();
        GuestFollower follower = followGuests(facts);
        runPrechecks(
                facts,
                follower,
                repairCopies(),
                reportCapabilities(follower),
                monitorNetworks(facts),
                past);
        measureAndBalance(balancer);
        superviseServices(facts);
        powerOffAfterShutdown();
        publishFailures();
        publishVersion();
    }

    /// Starts a task whose step is skipped while Pacemaker is unreachable.
    ///
    /// @param consequence what does not work while the step throws
    /// @param recovery the sentence to log when the step succeeds again
    private void repeat(
            String name, Pause pause, String consequence, String recovery, Runnable step) {
        starter.accept(
                new PeriodicTask(
                        name,
                        pause,
                        tasks.task(name, recovery),
                        consequence,
                        () -> {
                            if (isConnected.getAsBoolean()) step.run();
                        }));
    }

    private PastMigrations superviseMigrations() {
        var reporter =
                new MigrationReporter(
                        host,
                        tools,
                        new LocalHypervisor(helper),
                        tasks.task(
                                "hypervisor", "The progress of migrations is no longer missing."),
                        log);
        cluster.watch(reporter::notice);
        repeat(
                "migrations",
                Pause.of(Duration.ofSeconds(1)),
                "Migrations are not supervised",
                "Migrations are supervised again.",
                () -> reporter.update(snapshot()));
        return reporter.past();
    }

    private void monitorXenDomains() {
        String recovery = "Xen's domains are listed again.";
        var monitor =
                new XenDomainMonitor(
                        helper, tools, cluster::document, clock, tasks.task("xen", recovery), log);
        repeat(
                "xen",
                Pause.of(Duration.ofSeconds(1)),
                "Leftovers of failed migrations are not seen",
                recovery,
                () -> monitor.update(host));
    }

    private FactReporter reportFacts() {
        String recovery = "This host's domains are reported again.";
        var reporter =
                new FactReporter(
                        host, tools, helper, this::snapshot, tasks.task("facts", recovery), log);
        repeat(
                "facts",
                reporter::pause,
                "This host's domains are not reported",
                recovery,
                reporter::update);
        return reporter;
    }

    private GuestFollower followGuests(FactReporter facts) {
        var reports = new ReportReader(tools, clock);
        var follower =
                new GuestFollower(
                        host,
                        cluster,
                        new HelperDefinitions(helper, cluster),
                        vm -> reports.precheckReports(cluster.document()).areCopiesEqual(vm),
                        clock,
                        tasks.task(
                                TaskFailure.GUESTS,
                                "The definitions follow this host's guests again."),
                        log);
        repeat(
                TaskFailure.GUESTS,
                Pause.of(GuestFollower.PAUSE),
                "The definitions do not follow this host's guests",
                "The guests are watched again.",
                () -> inspectGuests(follower, facts));
        return follower;
    }

    /// Compares the running guests with their definitions, and passes the findings on, because disk jobs and crashes
    /// are host facts.
    private static void inspectGuests(GuestFollower follower, FactReporter facts) {
        follower.update();
        facts.inspected(follower.guests(), follower.findings(), follower.inspectedAt());
    }

    private CapabilityReporter reportCapabilities(GuestFollower follower) {
        String recovery = "This host's memory and processor are reported again.";
        var reporter =
                new CapabilityReporter(
                        host, tools, helper, cluster, tasks.task("capabilities", recovery));
        repeat(
                "capabilities",
                Pause.of(CapabilityReporter.PAUSE),
                "This host's memory and processor are not reported",
                recovery,
                () -> reporter.update(snapshot(), follower.guests()));
        return reporter;
    }

    private CopyRepairer repairCopies() {
        var repairer =
                new CopyRepairer(
                        host,
                        cluster,
                        vm -> cluster.cleanUp(vm, host),
                        new HelperDefinitions(helper, cluster),
                        clock,
                        tasks.task("definitions", "This host's definitions are up to date again."),
                        log);
        repeat(
                "definitions",
                Pause.of(CopyRepairer.PAUSE),
                "This host's definitions are not kept up to date",
                "The definitions are compared again.",
                repairer::update);
        return repairer;
    }

    /// Starts the prechecks, whose report also carries the findings of other tasks. After a lost connection the
    /// report is published again, because a restart of Pacemaker loses it.
    private void runPrechecks(
            FactReporter facts,
            GuestFollower follower,
            CopyRepairer repairer,
            CapabilityReporter capabilities,
            NetworkMonitor networks,
            PastMigrations past) {
        DrbdReporter drbd = reportDrbd();
        ForeignGuestReporter foreign = reportForeignGuests(facts);
        TaskStatus notes = tasks.task("storage", "The storage of the VMs is noted again.");
        var findings =
                new PrecheckRunner.FurtherFindings() {
                    @Override
                    public void checked(List<PrecheckResult> results, Set<String> running) {
                        noteStorage(results, running, notes);
                    }

                    @Override
                    public void refresh() {
                        networks.refresh();
                        drbd.refresh(snapshot());
                        foreign.update(snapshot());
                        capabilities.refresh();
                        inspectGuests(follower, facts);
                    }

                    @Override
                    public List<PrecheckResult> latest() {
                        return Stream.of(
                                        follower.findings(),
                                        repairer.findings(),
                                        facts.suspicions())
                                .flatMap(List::stream)
                                .toList();
                    }
                };
        String recovery = "Migrations are checked again.";
        var runner =
                new PrecheckRunner(
                        host,
                        tools,
                        helper,
                        facts,
                        findings,
                        past,
                        this::snapshot,
                        tasks.task("checks", recovery),
                        log);
        starter.accept(
                new PeriodicTask(
                        "checks",
                        Pause.of(PrecheckRunner.PAUSE),
                        tasks.task("checks", recovery),
                        "Migrations are not checked beforehand",
                        () -> {
                            if (!isConnected.getAsBoolean()) runner.forget();
                            else if (!capabilities.delaysRefill(snapshot())) runner.update();
                        }));
    }

    private void noteStorage(List<PrecheckResult> results, Set<String> running, TaskStatus status) {
        try {
            var writer = new NoteWriter(host, cluster);
            writer.change(it -> StorageNotes.updated(snapshot().with(it), host, results, running));
            writer.change(it -> StorageNotes.withDiskHosts(snapshot().with(it), host, running));
            status.succeeded();
        } catch (IOException failure) {
            status.failed(
                    "The scheduler does not learn which storage the VMs use (%s)."
                            .formatted(failure.getMessage()),
                    "Add the constraints that `systole doctor` names.");
        }
    }

    private ForeignGuestReporter reportForeignGuests(FactReporter facts) {
        String recovery = "Guests outside the cluster are noticed again.";
        var reporter =
                new ForeignGuestReporter(
                        host, tools, helper, facts::domains, tasks.task("foreign", recovery));
        repeat(
                "foreign",
                Pause.of(ForeignGuestReporter.PAUSE),
                "Guests outside the cluster are not noticed",
                recovery,
                () -> reporter.update(snapshot()));
        return reporter;
    }

    private void examineImages() {
        String recovery = "Images are examined before a recovery again.";
        var examiner =
                new ImageExaminer(
                        host,
                        cluster,
                        new HelperDefinitions(helper, cluster),
                        new ClearanceAttribute(host, tools, this::snapshot),
                        clock,
                        tasks.task("images", recovery),
                        log);
        repeat(
                "images",
                Pause.of(ImageExaminer.PAUSE),
                "Images are not examined before a recovery",
                recovery,
                examiner::update);
    }

    private DrbdReporter reportDrbd() {
        String recovery = "DRBD's state is reported again.";
        var reporter = new DrbdReporter(host, cluster, tools, helper, tasks.task("drbd", recovery));
        repeat(
                "drbd",
                Pause.of(DrbdReporter.PAUSE),
                "DRBD's state is not reported",
                recovery,
                () -> reporter.update(snapshot()));
        return reporter;
    }

    private void measureAndBalance(Balancer balancer) {
        var reporter =
                new LoadReporter(
                        host,
                        tools,
                        helper,
                        Path.of("/proc"),
                        tasks.task("load", "The load of this host is measured again."));
        repeat(
                "balance",
                () -> Thread.sleep(reporter.pause()),
                "The load is not measured or balanced",
                "The load is measured and balanced again.",
                () -> {
                    reporter.update(snapshot());
                    balancer.step();
                });
    }

    private NetworkMonitor monitorNetworks(FactReporter facts) {
        String recovery = "The guests' networks are supervised again.";
        var monitor =
                new NetworkMonitor(
                        host,
                        cluster,
                        new LocalNetworkHost(tools, helper, cluster::document),
                        this::snapshot,
                        it -> facts.suspected("networks", it),
                        tasks.task("networks", recovery),
                        log);
        repeat(
                "networks",
                Pause.of(NetworkMonitor.PAUSE),
                "The guests' networks are not supervised",
                recovery,
                monitor::update);
        return monitor;
    }

    private void superviseServices(FactReporter facts) {
        String recovery = "The services are checked again.";
        var supervisor =
                new ServiceSupervisor(
                        host,
                        cluster,
                        new LocalServiceHost(tools, helper, cluster::document),
                        this::snapshot,
                        cluster::reports,
                        tasks.task("services", recovery),
                        log);
        repeat(
                "services",
                () -> Thread.sleep(supervisor.pause()),
                "The services are not checked",
                recovery,
                () -> {
                    supervisor.update();
                    facts.suspected("services", supervisor.defects());
                });
    }

    private void powerOffAfterShutdown() {
        String recovery = "Nothing keeps this host from powering off any more.";
        var task = new PowerOffTask(host, tools, helper, tasks.task("poweroff", recovery), log);
        repeat(
                "poweroff",
                Pause.of(Duration.ofSeconds(2)),
                "A shutdown does not power this host off",
                recovery,
                () -> task.step(snapshot()));
    }

    private void publishVersion() {
        String version = SystoleVersion.read();
        String recovery = "This host's version is published again.";
        TaskStatus status = tasks.task("version", recovery);
        repeat(
                "version",
                Pause.of(Duration.ofSeconds(10)),
                "This host's version is not published",
                recovery,
                () -> {
                    try {
                        if (CibValues.hasJoined(cluster.document(), host)
                                && HostSignals.DAEMON.isNew(
                                        host, version, tools.reports(HostSignals.DAEMON))) {
                            tools.publish(JobLimit.TYPE, jobLimit());
                            tools.publish(HostSignals.DAEMON, version);
                        }
                        status.succeeded();
                    } catch (ToolException | IOException failure) {
                        status.failed(
                                "This host's version is not published (%s)."
                                        .formatted(failure.getMessage()),
                                "Check `systemctl status pacemaker`.");
                    }
                });
    }

    private static JobLimit jobLimit() throws IOException {
        var environment = new StringBuilder();
        for (Path file :
                List.of(Path.of("/etc/sysconfig/pacemaker"), Path.of("/etc/default/pacemaker")))
            if (Files.isReadable(file))
                environment
                        .append(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .append('\n');
        return JobLimit.of(Files.readString(Path.of("/proc/stat")), environment.toString());
    }

    private void publishFailures() {
        repeat(
                "failures",
                Pause.of(Duration.ofSeconds(5)),
                "This host's failures are not published",
                "This host's failures are published again.",
                failurePublisher(host, tools, tasks, log));
    }

    /// Returns the step that publishes the failures of the tasks. Its own failure can only be logged.
    static Runnable failurePublisher(
            NodeName host, PacemakerTools tools, FailingTasks tasks, Consumer<String> log) {
        var publication = new RecurringFailure(log);
        return () -> {
            try {
                tasks.publish(host, tools);
                publication.reportRecovery("`systole status` shows this host's failures again.");
            } catch (ToolException failure) {
                publication.report(
                        "`systole status` may not show this host's failures: "
                                + failure.getMessage());
            }
        };
    }

    /// Returns the present cluster, under the policy that its CIB names, or `pacemaker` if it names none.
    private Snapshot snapshot() {
        return new Snapshot(
                cluster.document(), clock.instant(), named -> named.orElse(Policy.PACEMAKER));
    }
}
