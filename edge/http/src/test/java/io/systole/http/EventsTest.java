package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.http.feed.ClusterFeed;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class EventsTest {
    private static final List<NodeName> HOSTS =
            List.of(new NodeName("kvm1"), new NodeName("kvm2"), new NodeName("kvm3"));

    private final TestServer server = TestServer.open();
    private final KnownState known = new KnownState();
    private String lastId = "";

    @AfterEach
    void close() {
        server.close();
    }

    /// Hears events until so many lines have come, and then hangs up, in the middle of whatever is told.
    private void listen(int lines) throws Exception {
        var request = server.request("/v1/events");
        if (!lastId.isEmpty()) request.header("Last-Event-ID", lastId);
        var response = server.client.send(request.build(), BodyHandlers.ofInputStream());
        try (var in =
                new BufferedReader(
                        new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            String event = "";
            String id = lastId;
            String data = "";
            for (int i = 0; i < lines && !isUpToDate(); i++) {
                String line = in.readLine();
                if (line == null) return;
                if (line.startsWith("event: ")) event = line.substring(7);
                if (line.startsWith("id: ")) id = line.substring(4);
                if (line.startsWith("data: ")) data = line.substring(6);
                if (!line.isEmpty() || data.isEmpty()) continue;
                known.hear(event, data);
                lastId = id;
                data = "";
            }
        }
    }

    private boolean isUpToDate() {
        return known.index().equals(CibVersion.of(server.cluster.document()).toString());
    }

    private void change(Random random) {
        Element document = server.cluster.document();
        NodeName host = HOSTS.get(random.nextInt(HOSTS.size()));
        if (random.nextInt(4) == 0)
            server.cluster.changeStatus(
                    it -> it.with("have-quorum", random.nextBoolean() ? "1" : "0"));
        else if (random.nextInt(3) == 0)
            server.cluster.change(
                    document, CibValues.withOption(document, "x", "" + random.nextInt()));
        else
            server.cluster.change(
                    document,
                    Drain.isOn(document, host)
                            ? Drain.endWithoutReturn(document, host)
                            : Drain.begin(document, host, FakeCluster.NOW));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aReaderThatIsCutOffAgainAndAgainMissesNothing(long seed) {
        assertTimeoutPreemptively(
                Duration.ofMinutes(1),
                () -> {
                    var random = new Random(seed);
                    for (int round = 0; round < 25; round++) {
                        change(random);
                        listen(1 + random.nextInt(200));
                    }
                    while (!isUpToDate()) listen(1 + random.nextInt(200));
                    var now = new KnownState();
                    now.hear("state", server.get("/v1/state").body());
                    assertEquals(now.all(), known.all());
                });
    }

    @Test
    void aReaderThatKnowsNothingGetsTheWholeState() throws Exception {
        lastId = "0.0.99";
        listen(4);
        assertTrue(isUpToDate());
        var now = new KnownState();
        now.hear("state", server.get("/v1/state").body());
        assertEquals(now.all(), known.all());
    }

    @Test
    void theServerStopsAlthoughSomebodyListens() {
        assertTimeoutPreemptively(
                Duration.ofSeconds(20),
                () -> {
                    var request = server.request("/v1/events").build();
                    var response = server.client.send(request, BodyHandlers.ofInputStream());
                    try (var in = response.body()) {
                        in.read();
                        server.close();
                        in.readAllBytes();
                    } catch (IOException hungUp) {
                        // So it should.
                    }
                });
    }

    @Test
    void theFirstClientAfterAQuietTimeGetsThePresentState() throws Exception {
        var feed =
                ClusterFeed.start(server.cluster, () -> server.now, _ -> Policy.CONTINUITY, "test");
        try (feed) {
            var random = new Random(1);
            change(random);
            // It goes to sleep after this update and a pause.
            while (feed.seconds() == 0) Thread.sleep(10);
            Thread.sleep(2100);
            change(random);
            assertSame(server.cluster.document(), feed.latest().document());
        }
    }
}
