package io.systole.operator;

import static io.systole.operator.PeriodicTask.startThread;

import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.LossDelay;
import io.systole.host.protocol.RootHelper;
import io.systole.http.ServedCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.operator.PeriodicTask.Pause;
import io.systole.operator.memory.HeapCleaner;
import io.systole.operator.peer.Identity;
import io.systole.operator.peer.Peers;
import io.systole.operator.settings.Settings;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.live.LiveCluster;
import io.systole.pacemaker.tools.CorosyncTimeouts;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.SystoleVersion;
import io.systole.pacemaker.tools.ToolException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.Period;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Assembles and starts the parts of `systoled`: the cluster connection, the journal, the API server and the periodic tasks.
final class Daemon {
    private static final Path JOURNAL_DIRECTORY = Journal.DEFAULT_DIRECTORY;

    /// Requests are advanced at least this often, because a step can become due without a change of the CIB.
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

    private final Settings settings;
    private final Consumer<String> log;
    private final InstantSource clock = InstantSource.system();
    private final PacemakerTools tools = new PacemakerTools(Programs.ofThisHost());
    private final ThisHost thisHost = new ThisHost(tools);
    private final FailingTasks tasks;
    private final RecurringFailure connection;
    private final HistoryWriter history;

    /// Fetches from the other hosts the CIBs that are missing in the journal.
    private final MissedHistory missed;

    /// How long Corosync takes to give up a silent host. It is added to each CIB in the journal, because the history must
    /// know that a host was lost that much earlier than the CIB shows.
    private volatile Optional<Duration> lossDelay = Optional.empty();

    /// This daemon's address and certificate; empty until the API is served.
    private volatile Optional<Identity> self = Optional.empty();

    Daemon(Settings settings, Consumer<String> log) {
        this.settings = settings;
        this.log = log;
        Period kept = settings.keptHistory();
        connection = new RecurringFailure(log);
        tasks = new FailingTasks(log);
        history = new HistoryWriter(JOURNAL_DIRECTORY, kept, clock, tasks);
        missed =
                new MissedHistory(
                        JOURNAL_DIRECTORY,
                        kept,
                        thisHost,
                        new Peers(tools),
                        MissedHistory.PAUSES,
                        log);
    }

    /// Connects to the cluster, waiting for Pacemaker if necessary, and starts the threads of all tasks.
    void start() {
        history.open();
        LiveCluster cluster = connect();
        log.accept(
                "Connected to the cluster. Its history is written to %s."
                        .formatted(JOURNAL_DIRECTORY));
        PeriodicTask requests = requestTask(cluster);
        startThread(
                "requests",
                () -> {
                    // Advance the requests first, because starting the API server takes seconds.
                    requests.runOnce();
                    startThread("service", () -> serve(cluster));
                    startThread("history", () -> missed.run(() -> self));
                    requests.repeat();
                });
        var balancer =
                new Balancer(
                        cluster,
                        thisHost::isDc,
                        clock,
                        tasks.task("balance", "The load is measured and balanced again."),
                        log);
        startThread(
                "host",
                () ->
                        new HostTasks(
                                        thisHost.awaitName(),
                                        cluster,
                                        () -> cluster.problem().isEmpty(),
                                        tools,
                                        RootHelper.ofThisHost(),
                                        tasks,
                                        clock,
                                        log,
                                        PeriodicTask::start)
                                .start(balancer));
        new PeriodicTask(
                        "memory",
                        Pause.of(Duration.ofSeconds(30)),
                        tasks.task("memory", /* recovery= */ ""),
                        "Unused memory is not released",
                        new HeapCleaner()::collectIfDueOrGrown)
                .start();
    }

    /// Retries until Pacemaker answers. No pause is needed, because each attempt waits for the first CIB.
    private LiveCluster connect() {
        while (true) {
            try {
                return LiveCluster.connect(this::writeToJournal);
            } catch (ToolException absent) {
                connection.report(absent.getMessage());
            }
        }
    }

    /// Writes an update to the journal. An update without a patch means that the whole CIB was read again, as after a new
    /// connection. Changes may then have been missed, so the other hosts are asked for them.
    private void writeToJournal(CibUpdate update) {
        boolean isFullRead = update.patch().isEmpty();
        if (isFullRead) lossDelay = CorosyncTimeouts.untilLoss(Programs.ofThisHost());
        history.write(
                lossDelay
                        .map(delay ->
                                new CibUpdate(
                                        LossDelay.notedIn(update.document(), delay),
                                        update.patch()))
                        .orElse(update));
        if (isFullRead) missed.trigger();
    }

    private void serve(LiveCluster cluster) throws InterruptedException {
        var served =
                new ServedCluster(
                        cluster,
                        clock,
                        named -> named.orElse(Policy.PACEMAKER),
                        new JournalReader(JOURNAL_DIRECTORY),
                        thisHost.name().map(NodeName::value).orElse(""),
                        thisHost::name,
                        SystoleVersion.read());
        Path stateDirectory = JOURNAL_DIRECTORY.resolveSibling("");
        var service =
                new ApiService(
                        served,
                        settings,
                        stateDirectory,
                        ApiService.SOCKET,
                        ApiService.PAUSE,
                        tasks,
                        log);
        self = Optional.of(service.start(new Peers(tools)));
        // This host's address can now be announced to the others.
        missed.trigger();
    }

    /// Creates the task that advances operator requests after each change of the CIB. On the DC it takes the next step of a
    /// maintenance run, and removes the location rules and notes of finished requests.
    private PeriodicTask requestTask(LiveCluster cluster) {
        String recovery = "Operator requests continue.";
        var status = tasks.task("requests", recovery);
        var driver = new RequestDriver(cluster, thisHost::isDc, clock, status);
        var changes = new Semaphore(0);
        cluster.watch(_ -> changes.release());
        Pause untilChange =
                () -> {
                    // Several changes at once need only one step.
                    if (changes.tryAcquire(LONGEST_PAUSE.toSeconds(), TimeUnit.SECONDS))
                        changes.drainPermits();
                };
        return new PeriodicTask(
                "requests",
                untilChange,
                tasks.task("requests", recovery),
                "Operator requests do not continue",
                () -> {
                    if (!checkConnection(cluster)) return;
                    try {
                        if (thisHost.isDc(cluster.document())) cluster.completeChange();
                        driver.step();
                    } catch (ToolException problem) {
                        status.failed(
                                "An interrupted change of the hosts' attributes can't be completed (%s)."
                                        .formatted(problem.getMessage()),
                                "It will be retried.");
                    }
                });
    }

    /// Returns whether the cluster is connected, and logs the loss and the return of the connection.
    private boolean checkConnection(LiveCluster cluster) {
        Optional<String> problem = cluster.problem();
        if (problem.isPresent())
            connection.report(
                    "Nothing is heard of the cluster (%s). Is Pacemaker running?"
                            .formatted(problem.get()));
        else connection.reportRecovery("Connected to the cluster again.");
        return problem.isEmpty();
    }
}
