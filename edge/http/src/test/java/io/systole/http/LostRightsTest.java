package io.systole.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.access.UserRole;
import io.systole.control.cluster.edit.CibValues;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class LostRightsTest {
    private static final String ANNA = "{\"user\":\"anna\",\"password\":\"secret\"}";

    private static int status(TestServer server, String[] header, String method, String path)
            throws Exception {
        return server.send(
                        server.request(path)
                                .headers(header)
                                .method(method, BodyPublishers.noBody()))
                .statusCode();
    }

    @Test
    void aRightThatIsTakenAwayIsGoneAtTheNextRequestAndEndsTheEvents() throws Exception {
        try (var server = TestServer.withSignIn()) {
            String[] cookie = {
                "Cookie",
                server.send("POST", "/v1/session", ANNA)
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow()
                        .split(";", 2)[0]
            };
            String[] basic = {
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString("anna:secret".getBytes(UTF_8))
            };
            for (String[] header : List.of(cookie, basic)) {
                server.roles.put("anna", UserRole.OPERATOR);
                var events =
                        server.client.send(
                                server.request("/v1/events").headers(header).build(),
                                BodyHandlers.ofLines());
                assertEquals(200, events.statusCode());

                server.roles.put("anna", UserRole.VIEWER);
                assertEquals(403, status(server, header, "POST", "/v1/fencings/kvm1/confirm"));
                assertEquals(403, status(server, header, "POST", "/v1/resources/db/cleanup"));
                assertEquals(List.of(), server.cluster.deeds);

                server.roles.remove("anna");
                assertEquals(401, status(server, header, "GET", "/v1/state"));

                server.roles.put("anna", UserRole.EXCLUDED);
                assertEquals(403, status(server, header, "GET", "/v1/state"));
                assertEquals(204, status(server, header, "DELETE", "/v1/session"));
                Element document = server.cluster.document();
                server.cluster.change(document, CibValues.withOption(document, "news", header[0]));
                assertTimeoutPreemptively(
                        Duration.ofMinutes(1),
                        () ->
                                assertTrue(
                                        events.body().noneMatch(line -> line.contains(header[0]))));
            }
        }
    }
}
