package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ShutdownApiTest {
    private final TestServer server = TestServer.open();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aShutdownIsPlannedMadeAndCancelled() throws Exception {
        server.expect(
                200,
                "The order of the stops",
                "POST",
                "/v1/plan",
                "{'shutdown': {'within': '30m'}}");
        server.expect(202, "", "POST", "/v1/shutdown", "{'acceptOutages': true}");
        assertTrue(ClusterShutdown.isInForce(server.cluster.document()));
        server.expect(202, "", "DELETE", "/v1/shutdown", "");
        assertFalse(ClusterShutdown.isInForce(server.cluster.document()));
    }

    @Test
    void aRefusalChangesNothing() throws Exception {
        Element before = server.cluster.document();
        server.expect(409, "urn:systole:would-interrupt", "POST", "/v1/shutdown", "{}");
        server.expect(
                422,
                "no time such as",
                "POST",
                "/v1/shutdown",
                "{'within': '1m30s', 'acceptOutages': true}");
        server.expect(
                409,
                "Allow at least",
                "POST",
                "/v1/shutdown",
                "{'within': '5s', 'acceptOutages': true}");
        server.expect(400, "not the mark", "POST", "/v1/shutdown/marks/standby", "");
        assertEquals(before, server.cluster.document());
    }
}
