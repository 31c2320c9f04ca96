package io.systole.operator;

import io.systole.control.history.CibUpdate;
import io.systole.control.history.LossDelay;
import io.systole.control.migration.PrecheckResult;
import io.systole.control.report.TaskFailure;
import io.systole.control.report.TaskStatus;
import io.systole.control.view.Snapshot;
import io.systole.http.ServedCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.operator.peer.Identity;
import io.systole.operator.peer.Peers;
import io.systole.operator.settings.Settings;
import io.systole.pacemaker.definition.CopyRepairer;
import io.systole.pacemaker.definition.GuestFollower;
import io.systole.pacemaker.facts.FactReporter;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.live.LiveCluster;
import io.systole.pacemaker.migration.LoadReporter;
import io.systole.pacemaker.migration.LocalHypervisor;
import io.systole.pacemaker.migration.MigrationReporter;
import io.systole.pacemaker.migration.PrecheckRunner;
import io.systole.pacemaker.migration.ReportedPrechecks;
import io.systole.pacemaker.tools.CorosyncTimeouts;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.xen.XenDomainMonitor;
import io.systole.pacemaker.xen.Xl;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.Period;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// All that `systoled` does on a host, put together.
final class Daemon {
    private static final Path HISTORY = Journal.DEFAULT_DIRECTORY;

    /// The scheduler follows long chains of dependencies link by link. Only what is used of it costs memory.
    private static final int STACK = 64 * 1024 * 1024;

    /// Time alone may settle a cluster.
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    private static final String BUG =
            "This is a bug in Systole, please report it with the archive of `systole report`. The cluster is not affected.";

    private final Settings settings;
    private final Consumer<String> log;
    private final InstantSource clock = InstantSource.system();
    private final PacemakerTools tools = new PacemakerTools(Programs.ofThisHost());
    private final ThisHost thisHost = new ThisHost(tools);
    private final FailingTasks tasks;
    private final RecurringFailure connection;
    private final HistoryWriter history;
    private final MissedHistory missed;
    private volatile Optional<Duration> lossDelay = Optional.empty();
    private volatile Optional<Identity> self = Optional.empty();

    Daemon(Settings settings, Consumer<String> log) {
        this.settings = settings;
        this.log = log;
        Period kept = settings.keptHistory();
        connection = new RecurringFailure(log);
        tasks = new FailingTasks(log);
        history = new HistoryWriter(HISTORY, kept, clock, tasks);
        missed =
                new MissedHistory(
                        HISTORY, kept, thisHost, new Peers(tools), MissedHistory.PAUSES, log);
    }

    /// Returns when everything runs.
    void start() {
        history.open();
        LiveCluster cluster = connect();
        log.accept("Connected to the cluster. Its history is written to %s.".formatted(HISTORY));
        var driver =
                new RequestDriver(
                        cluster,
                        thisHost::isCoordinator,
                        clock,
                        tasks.task("requests", "Operator requests continue."));
        start(
                "requests",
                () -> {
                    // Before the server starts, which takes seconds.
                    driver.step();
                    start("service", () -> serve(cluster));
                    start("history", () -> missed.run(() -> self));
                    drive(cluster, driver);
                });
        start("migrations", () -> superviseMigrations(cluster));
        start("xen", () -> watchDomains(cluster));
        start("checks", () -> runChecks(cluster));
        start("load", () -> measureAndBalance(cluster));
        start("failures", () -> publishFailures(cluster));
        start("memory", Daemon::giveMemoryBack);
    }

    @FunctionalInterface
    private interface Work {
        void run() throws InterruptedException;
    }

    private static void start(String name, Work work) {
        Thread.ofPlatform()
                .name(name)
                .stackSize(STACK)
                .start(() -> {
                    try {
                        work.run();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException("this thread is never interrupted", e);
                    }
                });
    }

    /// Waits for Pacemaker as long as need be.
    private LiveCluster connect() {
        while (true) {
            try {
                return LiveCluster.connect(this::write);
            } catch (ToolException absent) {
                connection.is(absent.getMessage());
            }
        }
    }

    private void write(CibUpdate update) {
        boolean hasJustBegunToListen = update.patch().isEmpty();
        if (hasJustBegunToListen) lossDelay = CorosyncTimeouts.untilLoss(Programs.ofThisHost());
        history.write(
                lossDelay
                        .map(delay ->
                                new CibUpdate(
                                        LossDelay.notedIn(update.document(), delay),
                                        update.patch()))
                        .orElse(update));
        if (hasJustBegunToListen) missed.look();
    }

    private void serve(LiveCluster cluster) throws InterruptedException {
        var served =
                new ServedCluster(
                        cluster,
                        clock,
                        named -> named.orElse(Policy.PACEMAKER),
                        new JournalReader(HISTORY),
                        thisHost.name().map(NodeName::value).orElse(""),
                        thisHost::name);
        Path state = HISTORY.resolveSibling("");
        var service =
                new ApiService(
                        served, settings, state, ApiService.SOCKET, ApiService.PAUSE, tasks, log);
        self = Optional.of(service.start(new Peers(tools)));
        // Now the others can be told how to ask this host.
        missed.look();
    }

    /// By itself the serial collector frees old documents only when the heap has reached its limit.
    private static void giveMemoryBack() throws InterruptedException {
        long collected = 0;
        while (true) {
            Thread.sleep(Duration.ofSeconds(30));
            if (Runtime.getRuntime().totalMemory() <= collected) continue;
            System.gc();
            collected = Runtime.getRuntime().totalMemory();
        }
    }

    private void superviseMigrations(LiveCluster cluster) throws InterruptedException {
        var report =
                new MigrationReporter(
                        thisHost.awaitName(),
                        tools,
                        LocalHypervisor.ofThisHost(),
                        tasks.task(
                                "hypervisor", "The progress of migrations is no longer missing."),
                        log);
        repeat(
                tasks.task("migrations", "Migrations are supervised again."),
                "Migrations are not supervised",
                Duration.ofSeconds(1),
                () -> {
                    if (cluster.problem().isEmpty()) report.update(snapshot(cluster));
                });
    }

    private void watchDomains(LiveCluster cluster) throws InterruptedException {
        var watch =
                new XenDomainMonitor(
                        Xl.ofThisHost(),
                        tools,
                        cluster::document,
                        clock,
                        tasks.task("xen", "Xen's domains are listed again."),
                        log);
        while (true) {
            Thread.sleep(Duration.ofSeconds(1));
            if (cluster.problem().isEmpty()) thisHost.name().ifPresent(watch::update);
        }
    }

    private void runChecks(LiveCluster cluster) throws InterruptedException {
        var facts =
                new FactReporter(
                        thisHost.awaitName(),
                        Programs.ofThisHost(),
                        Xl.ofThisHost(),
                        Path.of("/"),
                        () -> snapshot(cluster),
                        tasks.task("facts", "This host's domains are reported again."),
                        log);
        start("facts", () -> reportFacts(cluster, facts));
        var checks =
                new PrecheckRunner(
                        thisHost.awaitName(),
                        tools,
                        LocalHypervisor.HELPER,
                        facts,
                        keepDefinitions(cluster),
                        () -> snapshot(cluster),
                        tasks.task("checks", "Migrations are checked again."),
                        log);
        repeat(
                tasks.task("checks", "Migrations are checked again."),
                "Migrations are not checked beforehand",
                PrecheckRunner.PAUSE,
                () -> {
                    if (cluster.problem().isEmpty()) checks.update();
                    else checks.forget();
                });
    }

    private PrecheckRunner.FurtherFindings keepDefinitions(LiveCluster cluster)
            throws InterruptedException {
        NodeName host = thisHost.awaitName();
        var reports = new ReportedPrechecks(tools, clock);
        var follower =
                new GuestFollower(
                        host,
                        cluster,
                        LocalHypervisor.HELPER,
                        vm -> reports.areCopiesEqual(vm, cluster.document()),
                        clock,
                        tasks.task(
                                TaskFailure.GUESTS,
                                "The definitions follow this host's guests again."),
                        log);
        var repairer =
                new CopyRepairer(
                        host,
                        cluster,
                        LocalHypervisor.HELPER,
                        clock,
                        tasks.task("definitions", "This host's definitions are up to date again."),
                        log);
        start(
                "guests",
                () ->
                        repeat(
                                tasks.task(TaskFailure.GUESTS, "The guests are watched again."),
                                "The definitions do not follow this host's guests",
                                GuestFollower.PAUSE,
                                () -> {
                                    if (cluster.problem().isEmpty()) follower.update();
                                }));
        start(
                "definitions",
                () ->
                        repeat(
                                tasks.task("definitions", "The definitions are compared again."),
                                "This host's definitions are not kept up to date",
                                CopyRepairer.PAUSE,
                                () -> {
                                    if (cluster.problem().isEmpty()) repairer.update();
                                }));
        return new PrecheckRunner.FurtherFindings() {
            @Override
            public void refresh() {
                follower.update();
            }

            @Override
            public List<PrecheckResult> latest() {
                return Stream.concat(follower.findings().stream(), repairer.findings().stream())
                        .toList();
            }
        };
    }

    private void reportFacts(LiveCluster cluster, FactReporter facts) throws InterruptedException {
        repeat(
                tasks.task("facts", "This host's domains are reported again."),
                "This host's domains are not reported",
                FactReporter.PAUSE,
                () -> {
                    if (cluster.problem().isEmpty()) facts.update();
                });
    }

    private void measureAndBalance(LiveCluster cluster) throws InterruptedException {
        var reporter =
                new LoadReporter(
                        thisHost.awaitName(),
                        tasks.task("load", "The load of this host is measured again."),
                        tasks.task("load", "The load of each VM is measured again."));
        var balancer = new Balancer(cluster, thisHost::isCoordinator, clock, log);
        var status = tasks.task("balance", "The load is measured and balanced again.");
        while (true) {
            try {
                if (cluster.problem().isEmpty()) {
                    reporter.update(snapshot(cluster));
                    balancer.step()
                            .ifPresentOrElse(
                                    refusal ->
                                            status.failed(
                                                    "The cluster has refused a move for load balancing (%s)."
                                                            .formatted(refusal),
                                                    "It is retried every minute; `systole balance --plan` shows it."),
                                    status::succeeded);
                }
            } catch (RuntimeException fault) {
                status.failed("The load is not measured or balanced (%s).".formatted(fault), BUG);
            }
            Thread.sleep(reporter.pause());
        }
    }

    private void publishFailures(LiveCluster cluster) throws InterruptedException {
        NodeName host = thisHost.awaitName();
        var failures = new RecurringFailure(log);
        while (true) {
            try {
                if (cluster.problem().isEmpty()) tasks.publish(host, tools);
            } catch (ToolException failure) {
                failures.is(
                        "`systole status` may not show this host's failures: "
                                + failure.getMessage());
            }
            Thread.sleep(Duration.ofSeconds(5));
        }
    }

    /// A document on which the scheduler's code fails must not end the daemon again and again: the history would have a gap.
    private void repeat(TaskStatus status, String consequence, Duration pause, Runnable step)
            throws InterruptedException {
        while (true) {
            try {
                step.run();
                status.succeeded();
            } catch (RuntimeException fault) {
                status.failed("%s (%s).".formatted(consequence, fault), BUG);
            }
            Thread.sleep(pause);
        }
    }

    private Snapshot snapshot(LiveCluster cluster) {
        return new Snapshot(
                cluster.document(), clock.instant(), named -> named.orElse(Policy.PACEMAKER));
    }

    private void drive(LiveCluster cluster, RequestDriver driver) throws InterruptedException {
        var changes = new Semaphore(1);
        cluster.watch(_ -> changes.release());
        while (true) {
            // Several changes at once need one look.
            if (changes.tryAcquire(LONGEST_PAUSE.toSeconds(), TimeUnit.SECONDS))
                changes.drainPermits();
            var failures = cluster.problem();
            if (failures.isPresent()) {
                connection.is(
                        "Nothing is heard of the cluster (%s). Is Pacemaker running?"
                                .formatted(failures.get()));
            } else {
                connection.isOver("Connected to the cluster again.");
                driver.step();
            }
        }
    }
}
