package io.systole.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.systole.cib.document.Element;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.model.NodeName;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DaemonReportsCacheTest {
    private static final Instant NOON = Instant.parse("2026-01-05T12:00:00Z");
    private static final NodeName HOST = new NodeName("n1");

    private final DaemonReportsCache cache = new DaemonReportsCache();
    private final List<String> asked = new ArrayList<>();
    private Element document = document("member");
    private Votes votes = Votes.oneEach(List.of(HOST), 1);

    private final Cluster cluster =
            (Cluster)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {Cluster.class},
                            (proxy, method, arguments) -> {
                                asked.add(method.getName());
                                return switch (method.getName()) {
                                    case "document" -> document;
                                    case "votes" -> Optional.of(votes);
                                    case "fencings" -> new Reported.Known<>(List.of());
                                    case "prechecks" -> HostPrechecks.NONE;
                                    default ->
                                            InvocationHandler.invokeDefault(
                                                    proxy, method, arguments);
                                };
                            });

    /// With `down` the host is lost.
    private static Element document(String join) {
        boolean isUp = join.equals("member");
        return Element.of("cib")
                .adding(
                        Element.of("configuration")
                                .adding(
                                        Element.of("nodes")
                                                .adding(
                                                        Element.of(
                                                                "node", "id", "1", "uname", "n1"))))
                .adding(
                        Element.of("status")
                                .adding(
                                        Element.of(
                                                "node_state",
                                                "id",
                                                "1",
                                                "uname",
                                                "n1",
                                                "in_ccm",
                                                String.valueOf(isUp),
                                                "crmd",
                                                isUp ? "online" : "offline",
                                                "join",
                                                join,
                                                "expected",
                                                "member")));
    }

    private DaemonReports reportsAt(int second) {
        return cache.of(
                cluster,
                NOON.plusSeconds(second),
                () -> DaemonReports.ofHosts(cluster.prechecks(), ReportAttributes.NONE, List.of()));
    }

    /// How often the checks, the votes and the fence history are asked for, if the reports are needed each second.
    private List<Integer> askedDuring(int from, int until) {
        asked.clear();
        for (int second = from; second < until; second++) reportsAt(second);
        return Stream.of("prechecks", "votes", "fencings")
                .map(it -> Collections.frequency(asked, it))
                .toList();
    }

    @Test
    void atRestWhatCostsAProgramIsAskedSeldom() {
        assertEquals(List.of(2, 2, 2), askedDuring(0, 20));
        assertEquals(List.of(8, 1, 1), askedDuring(20, 150));
        assertSame(reportsAt(150), reportsAt(1000));
    }

    @Test
    void aQuorumDeviceMayFailWithoutAChangeOfTheDocument() {
        votes = new Votes(List.of(new Votes.Voter(HOST, 1, true)), 1, 2, 2, false, false);
        askedDuring(0, 20);
        assertEquals(List.of(8, 8, 1), askedDuring(20, 150));
    }

    @Test
    void whileAHostIsLostAllIsAskedOften() {
        askedDuring(0, 20);
        document = document("down");
        assertEquals(List.of(4, 4, 4), askedDuring(20, 30));
    }
}
