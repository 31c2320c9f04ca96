package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.http.ApiServer;
import io.systole.http.Authenticator;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.model.Policy;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.pacemaker.live.ReportReader;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What can't be asked is shown as unknown, never as fine.
class UnknownReportsTest extends SimulatedCommands {
    /// By the name of the method.
    private final Map<String, Supplier<Object>> answers = new HashMap<>();

    @Override
    Cluster asked() {
        return (Cluster)
                Proxy.newProxyInstance(
                        Cluster.class.getClassLoader(),
                        new Class<?>[] {Cluster.class},
                        (_, method, arguments) -> {
                            Supplier<Object> answer = answers.get(method.getName());
                            return answer != null
                                    ? answer.get()
                                    : method.invoke(cluster, arguments);
                        });
    }

    @Test
    void unreadableSchedulersAreNotTakenForEqualOnes() {
        var tools = new PacemakerTools((_, _) -> new Programs.Result(1, "", "broken"));
        answers.put(
                "reports",
                () ->
                        new ReportReader(tools, cluster::now)
                                .reports(cluster.document(), Optional.empty()));
        assertEquals(10, type("doctor"));
        assertReported("Warning: The hosts' reports can't be read");
    }

    @Test
    void anUnreadableFencingHistoryIsNotAnEmptyOne() {
        answers.put("fencings", () -> new Reported.Unknown<>("no fencer"));
        answers.put(
                "reports",
                () ->
                        new DaemonReports(
                                cluster.votes(),
                                new Reported.Unknown<>("no fencer"),
                                cluster.prechecks(),
                                cluster.reportAttributes(),
                                List.of(),
                                RunCommandState.UNKNOWN));
        type("status");
        assertReported("whether a fencing has failed");
        for (String command : List.of("fence status", "doctor")) {
            type(command);
            assertReported("The fencing history can't be read (no fencer).");
            assertFalse(out.contains("since the cluster started"), out);
        }
    }

    @Test
    void historyWarnsIfFencingsMayBeMissing(@TempDir Path journal) throws IOException {
        answers.put("fencings", () -> new Reported.Unknown<>("no fencer"));
        var served =
                new ServedCluster(
                        asked(),
                        cluster::now,
                        _ -> Policy.CONTINUITY,
                        new JournalReader(journal),
                        "test",
                        Optional::empty,
                        "0.9.0");
        try (var server =
                ApiServer.start(
                        served, List.of(new Listener.Loopback(0)), Authenticator.REJECT_ALL)) {
            assertEquals(0, type("history --server http://127.0.0.1:" + server.port()), () -> err);
            assertTrue(err.contains("the fencing history can't be read (no fencer)"), err);
        }
    }

    @Test
    void anEarlierFencingIsNotTakenForTheRequestedOne() {
        type("drain xen2");
        assertEquals(0, type("fence test xen2"));
        cluster.runTo(cluster.now().plusSeconds(300));
        var calls = new AtomicInteger();
        answers.put(
                "fencings",
                () ->
                        calls.incrementAndGet() <= 2
                                ? new Reported.Unknown<>("no fencer")
                                : cluster.fencings());
        // As by a server: the request is accepted, and nothing comes of it.
        answers.put("fence", ClusterReply::accepted);
        assertNotEquals(0, type("fence xen2 --yes --timeout 30s"), () -> out + err);
        assertReported("Whether it has worked is not known");
        assertFalse(out.contains("was fenced"), out);
    }

    @Test
    void noHostIsRebootedIfTheCommandCannotTellWhereItRuns() {
        answers.put("thisHost", () -> new Reported.Unknown<>("crm_node has timed out"));
        assertEquals(69, type("maintenance run xen1 xen2 --reboot"), () -> out + err);
        assertTrue(err.contains("crm_node has timed out"), err);
        assertEquals(Optional.of("1"), cluster.prechecks().boot(XEN1));
    }

    @Test
    void balancingNamesChecksThatCouldNotBeRepeated() {
        cluster = started(document -> withoutHomes(document));
        type("migrate domU1 xen1");
        type("migrate domU2 xen1");
        List.of("domU1", "domU2").forEach(it -> cluster.load().set(it, 7));
        cluster.runTo(cluster.now().plus(Duration.ofHours(3)));
        answers.put(
                "reports",
                () ->
                        new DaemonReports(
                                        cluster.votes(),
                                        List.of(),
                                        cluster.prechecks().notRepeated("no route"))
                                .with(cluster.reportAttributes()));
        assertEquals(10, type("balance --plan"), () -> out + err);
        assertReported("The checks on xen1 and xen2 could not be repeated (no route)");
    }

    private void reportLoads(String... texts) {
        var hosts = List.of(XEN1, XEN2);
        var loads =
                IntStream.range(0, texts.length)
                        .mapToObj(i -> LoadReport.parse(hosts.get(i), texts[i]).orElseThrow())
                        .toList();
        answers.put(
                "reports",
                () ->
                        new DaemonReports(cluster.votes(), List.of(), HostPrechecks.NONE)
                                .with(ReportAttributes.ofLoads(loads)));
    }

    @Test
    void aDaemonThatIsSilentIsNamed() {
        long now = cluster.now().getEpochSecond();
        String load = " 30 16.00 65536 0.00 0";
        reportLoads(now + load, (now - 600) + load);
        type("status");
        assertReported("systoled on xen2: Its last report is out of date.");
        assertFalse(out.contains("systoled on xen1"), out);
        reportLoads(now + load);
        type("doctor");
        assertReported("There is no report from systoled on xen2.");
    }

    @Test
    void doctorNamesASilentDaemonOnce() {
        long now = cluster.now().getEpochSecond();
        for (var reason : List.of(MissedPrecheck.Reason.NO_REPORT, MissedPrecheck.Reason.ENDED)) {
            var loads = new ArrayList<LoadReport>();
            loads.add(LoadReport.parse(XEN1, now + " 30 16.00 65536 0.00 0").orElseThrow());
            if (reason == MissedPrecheck.Reason.ENDED)
                loads.add(
                        LoadReport.parse(XEN2, (now - 600) + " 30 16.00 65536 0.00 0")
                                .orElseThrow());
            var missed = List.of(MissedPrecheck.of(reason, XEN2, ""));
            var checks =
                    new HostPrechecks(
                            List.of(), Map.of(), List.of(), missed, List.of(), List.of(), Map.of());
            answers.put(
                    "reports",
                    () ->
                            new DaemonReports(cluster.votes(), List.of(), checks)
                                    .with(ReportAttributes.ofLoads(loads)));
            type("doctor");
            assertEquals(
                    1,
                    out.lines()
                            .dropWhile(headline -> !headline.isEmpty())
                            .filter(it -> it.contains("systoled") && it.contains("on xen2"))
                            .count(),
                    out);
        }
    }
}
