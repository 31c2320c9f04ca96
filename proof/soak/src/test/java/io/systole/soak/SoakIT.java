package io.systole.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.patch.CibVersion;
import io.systole.control.Cluster;
import io.systole.control.cluster.edit.Drain;
import io.systole.host.helper.HelperService;
import io.systole.host.ssh.SshHosts;
import io.systole.http.ApiServer;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.model.Policy;
import io.systole.operator.SteppedDaemon;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.pacemaker.live.ReportReader;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.schedulerd.CalledDaemon;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Period;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The scheduler daemon, `systoled` and the root helper do not grow after their first month. `-Dmonths=12` makes it a year.
@Tag("full")
class SoakIT {
    private static final int MONTHS = Integer.getInteger("months", 2);

    /// The time between two steps of the tasks while nothing happens. Each such step makes new reports.
    private static final Duration IDLE_STEP = Duration.ofMinutes(Integer.getInteger("step", 120));

    /// What the JVM and the HTTP libraries may add meanwhile, however long the run is.
    private static final long TOLERANCE = 500_000;

    /// @param heap the bytes of all live objects
    /// @param objects the live objects of Systole's own classes
    private record Size(long heap, long objects, long files, int reportLength) {}

    @TempDir Path root;
    private final Set<String> complaints = new ConcurrentSkipListSet<>();
    private AgingCluster cluster;
    private AgingHost host;
    private CalledDaemon scheduler;
    private SteppedDaemon daemon;
    private ApiServer server;
    private ApiClients clients;
    private int transitions;

    @BeforeEach
    void startDaemons() throws IOException {
        cluster = new AgingCluster(root.resolve("definitions"));
        host = new AgingHost(root, cluster);
        scheduler =
                new CalledDaemon(Files.createDirectory(root.resolve("inputs")), host, cluster::now);
        cluster.beginDay(scheduler::decide);
        Cluster connection =
                cluster.connection(new ReportReader(new PacemakerTools(host), cluster::now));
        var helper = new HelperService(host, root, root, _ -> new SshHosts(_ -> List.of("false")));
        Path journal = root.resolve("journal");
        daemon =
                new SteppedDaemon(
                        AgingCluster.HOST,
                        connection,
                        host,
                        helper,
                        journal,
                        Period.ofDays(7),
                        cluster::now,
                        line -> {
                            if (line.contains("Check `")) complaints.add(line);
                        });
        server =
                ApiServer.start(
                        new ServedCluster(
                                connection,
                                cluster::now,
                                _ -> Policy.CONTINUITY,
                                new JournalReader(journal),
                                "soak",
                                Optional::empty,
                                "0.9.0"),
                        List.of(new Listener.Loopback(0)),
                        ApiClients.EVERYBODY);
        clients = new ApiClients(HttpClient.newHttpClient(), server.port());
    }

    @AfterEach
    void stopServer() {
        clients.client().shutdownNow();
        server.close();
    }

    @Test
    void nothingGrowsAfterTheFirstMonth() throws Exception {
        Size first = playMonth(1);
        for (int month = 2; month <= MONTHS; month++) {
            Size later = playMonth(month);
            String growth = "from %s to %s in month %d".formatted(first, later, month);
            assertTrue(later.heap < first.heap + TOLERANCE, growth);
            // Their number depends on this machine's processes, and on the guests of the last 30
            // real seconds.
            assertTrue(later.objects < first.objects * 1.15, growth);
            assertTrue(later.files <= first.files + 5, growth);
            assertTrue(later.reportLength < first.reportLength * 1.2, growth);
        }
        // One VM is killed each day, and the two that stay are found dead after each midnight.
        int days = MONTHS * 31;
        String metrics = clients.get("/metrics");
        assertTrue(
                metrics.contains(
                        "outages_total{cause=\"crashed\"} %d\n".formatted(days + 2 * (days - 1))),
                metrics);
        assertTrue(
                metrics.contains("migrations_total{result=\"failed\"} %d\n".formatted(days)),
                metrics);
    }

    private Size playMonth(int month) throws Exception {
        for (int day = 0; day < 31; day++) playDay();
        clients.get("/v1/decisions");
        assertEquals(Set.of(), complaints, "all tasks work");
        Size size = measure();
        System.out.printf("month %d, %d transitions: %s%n", month, transitions, size);
        return size;
    }

    private void playDay() throws IOException, InterruptedException {
        cluster.beginDay(scheduler::decide);
        settleAfter(_ -> {});
        String vm = cluster.vms().getLast();
        clients.visit(vm);
        settleAfter(it ->
                it.change(it.document(), Drain.begin(it.document(), AgingCluster.HOST, it.now())));
        settleAfter(it ->
                it.change(it.document(), Drain.end(it.document(), AgingCluster.HOST, it.now())));
        settleAfter(it -> it.resourceFaults().crash(vm));
        settleAfter(it -> it.membership().breakDown(cluster.newestHost()));
        while (cluster.now().plus(IDLE_STEP).isBefore(cluster.midnight())) {
            pass(IDLE_STEP);
            clients.get("/metrics");
        }
        transitions += cluster.today().transitions();
        awaitApi();
    }

    /// Otherwise the API would skip states, and have fewer events than in real time.
    private void awaitApi() throws IOException, InterruptedException {
        clients.awaitState(CibVersion.of(cluster.today().document()).toString());
    }

    private void settleAfter(Consumer<SimulatedCluster> event)
            throws IOException, InterruptedException {
        cluster.act(event);
        for (int step = 0; step < 3 || !cluster.today().isIdle(); step++) {
            assertTrue(step < 100, "the cluster comes to rest");
            pass(Duration.ofSeconds(20));
            awaitApi();
        }
    }

    private void pass(Duration time) throws IOException {
        cluster.act(it -> it.runTo(it.now().plus(time)));
        host.update();
        daemon.step();
    }

    /// Measures by the JVM's histogram of live objects, whose columns are rank, objects, bytes and class.
    private Size measure() throws IOException, JMException {
        var histogram =
                (String)
                        ManagementFactory.getPlatformMBeanServer()
                                .invoke(
                                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                                        "gcClassHistogram",
                                        new Object[] {new String[0]},
                                        new String[] {String[].class.getName()});
        if (Boolean.getBoolean("histogram")) System.out.println(histogram);
        // Fillers are the gaps that the collector leaves.
        List<String[]> rows =
                histogram
                        .lines()
                        .map(it -> it.strip().split("\\s+"))
                        .filter(it ->
                                it[0].endsWith(":") && !it[3].contains("jdk.internal.vm.Filler"))
                        .toList();
        try (var files = Files.walk(root)) {
            return new Size(
                    rows.stream().mapToLong(it -> Long.parseLong(it[2])).sum(),
                    rows.stream()
                            .filter(it -> it[3].startsWith("io.systole."))
                            .mapToLong(it -> Long.parseLong(it[1]))
                            .sum(),
                    files.count(),
                    host.reportLength());
        }
    }
}
