package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.ExplainedDecision;
import io.systole.http.client.RemoteCluster;
import io.systole.http.client.RemoteServer;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemoteHistoryTest {
    private static final Instant YESTERDAY = FakeCluster.NOW.minus(Duration.ofDays(1));

    /// The number of decisions on a page.
    private static final int PAGE = 500;

    private int transitions;

    /// Records a decision that starts the resource.
    private void start(TestServer server, String resource, Instant at) {
        String call = Integer.toString(++transitions);
        String key = "1:%s:0:x".formatted(call);
        Element operation =
                Element.of("lrm_rsc_op", "id", resource + "_last_0", "operation", "start")
                        .with("transition-key", key)
                        .with("transition-magic", "0:0;" + key)
                        .with("call-id", call)
                        .with("rc-code", "0")
                        .with("op-status", "0")
                        .with("interval", "0")
                        .with("last-rc-change", Long.toString(at.getEpochSecond()));
        Element history = Element.of("lrm_resource", "id", resource).adding(operation);
        Element node =
                Element.of("node_state", "id", "1", "uname", "kvm1", "in_ccm", "true")
                        .with("crmd", "online")
                        .with("join", "member")
                        .adding(
                                Element.of("lrm")
                                        .adding(Element.of("lrm_resources").adding(history)));
        server.cluster.time = at;
        server.cluster.changeStatus(
                it -> CibValues.withStatus(it, Element.of("status").adding(node)));
    }

    private static List<Instant> startsOfDb(TestServer server) {
        try (var remote =
                RemoteCluster.connect(
                        new RemoteServer(URI.create(server.url), Optional.empty(), _ -> false))) {
            return remote
                    .past(Disclosure.MASKED)
                    .since(Instant.EPOCH, it -> it.resource().equals("db"))
                    .decisions()
                    .stream()
                    .map(ExplainedDecision::at)
                    .toList();
        }
    }

    @Test
    void decisionsOfTheSameTimeAreFoundOnBothSidesOfAPageBreak() throws Exception {
        try (var server = TestServer.open()) {
            start(server, "web", YESTERDAY.minusSeconds(60));
            start(server, "db", YESTERDAY);
            start(server, "db", YESTERDAY);
            for (int i = 1; i < PAGE; i++) start(server, "web", YESTERDAY.plusSeconds(i));
            assertEquals(List.of(YESTERDAY, YESTERDAY), startsOfDb(server));
        }
    }

    @Test
    void aDecisionAtTheEndOfThePeriodDoesNotShortenThePage() throws Exception {
        try (var server = TestServer.open()) {
            start(server, "web", YESTERDAY.minus(Duration.ofDays(4)));
            start(server, "db", YESTERDAY.minus(Duration.ofDays(3)));
            start(server, "web", YESTERDAY);
            String page = server.get("/v1/decisions?limit=1&before=" + YESTERDAY).body();
            assertTrue(page.contains("\"db\""), page);
        }
    }

    @Test
    void thePastIsFoundForAsLongAsTheJournalHasIt() throws Exception {
        Instant longAgo = YESTERDAY.minus(Duration.ofDays(200));
        try (var server = TestServer.open()) {
            start(server, "web", longAgo.minusSeconds(60));
            start(server, "db", longAgo);
            String number = "0." + server.cluster.document().attribute("epoch", "");
            server.change(it -> CibValues.withOption(it, "cluster-name", "bureau"));
            assertEquals(200, server.get("/v1/configurations/" + number).statusCode());
            assertEquals(List.of(longAgo), startsOfDb(server));
        }
    }
}
