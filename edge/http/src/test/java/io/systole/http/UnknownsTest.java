package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.patch.CibVersion;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.LoadReport.Amount;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.http.client.RemoteCluster;
import io.systole.http.client.RemoteServer;
import io.systole.model.NodeName;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("ci")
class UnknownsTest {
    private static RemoteCluster connect(TestServer server) {
        return RemoteCluster.connect(
                new RemoteServer(URI.create(server.url), Optional.empty(), _ -> false));
    }

    @Test
    void failingTasksAndAnUnknownFencingHistoryReachTheClient() throws Exception {
        try (var server = TestServer.open();
                var remote = connect(server)) {
            var failure =
                    new TaskFailure(
                            Optional.of(new NodeName("kvm1")), "history", "Full.", "See df.");
            server.cluster.failures = List.of(failure);
            server.cluster.isFencerDown = true;
            while (remote.failures().isEmpty()) remote.pause();
            assertEquals(List.of(failure), remote.failures());
            assertEquals(new Reported.Unknown<>("no fencer"), remote.fencings());
        }
    }

    @Test
    void unknownLeftoversAreNoAllClear() throws Exception {
        try (var server = TestServer.open();
                var remote = connect(server)) {
            server.cluster.areDomainsUnknown = true;
            while (remote.failures().isEmpty()) remote.pause();
            assertEquals(
                    "Leftovers of failed migrations are unknown (no attrd).",
                    remote.failures().getFirst().problem());
            server.cluster.areDomainsUnknown = false;
            while (!remote.failures().isEmpty()) remote.pause();
        }
    }

    @Test
    void noBalancingIsPlannedFromLoadsThatHaveExpired() throws Exception {
        try (var server = TestServer.open()) {
            var load =
                    new LoadReport(
                            new NodeName("kvm1"),
                            server.now,
                            60,
                            new Amount(8, 32_000),
                            new Amount(1, 2000),
                            List.of());
            server.cluster.attributes = ReportAttributes.ofLoads(List.of(load));
            assertEquals(1, plannedLoads(server).size());
            server.now = server.now.plus(LoadReport.TYPE.maxAge()).plusSeconds(1);
            assertEquals(List.of(), plannedLoads(server));
        }
    }

    private static List<?> plannedLoads(TestServer server) throws Exception {
        return (List<?>) Parts.of(TestServer.json(server.get("/v1/balance")), "before");
    }

    @Test
    void aStateThatCannotBeComputedIsMarkedAsOutOfDateUntilItCan() throws Exception {
        try (var server = TestServer.open();
                var remote = connect(server)) {
            server.cluster.hasBug = true;
            server.cluster.changeStatus(it -> it);
            while (remote.failures().isEmpty()) remote.pause();
            assertEquals(
                    List.of("state"), remote.failures().stream().map(TaskFailure::task).toList());
            server.cluster.hasBug = false;
            // A change of the reports, without a new document.
            server.cluster.isFencerDown = true;
            while (!remote.failures().isEmpty()) remote.pause();
            assertEquals(
                    CibVersion.of(server.cluster.document()).toString(),
                    TestServer.json(server.get("/v1/state")).get("index"));
        }
    }
}
