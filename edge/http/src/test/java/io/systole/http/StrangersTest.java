package io.systole.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.Limits;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Requests that are wrong in one way or another, byte by byte: a client that knows HTTP would not send all of them.
@Tag("ci")
class StrangersTest {
    private static final String HEADERS = "\r\nHost: localhost\r\nConnection: close\r\n";
    private static final String JSON = "Content-Type: application/json\r\n";

    /// The status that each has for somebody who is signed in.
    private static final Map<String, Integer> WRONG = new LinkedHashMap<>();

    static {
        for (String method : Set.of("POST", "PATCH", "OPTIONS", "TRACE", "PROPFIND", "NONSENSE"))
            WRONG.put(method + " /v1/state HTTP/1.1" + HEADERS + "\r\n", 404);
        WRONG.put("GET /v1/nothing HTTP/1.1" + HEADERS + "\r\n", 404);
        WRONG.put("HEAD /v1/nothing HTTP/1.1" + HEADERS + "\r\n", 404);
        WRONG.put("GET /nothing.js HTTP/1.1" + HEADERS + "\r\n", 404);
        WRONG.put("GET /v1/moves?from=x HTTP/1.1" + HEADERS + "\r\n", 400);
        for (String path : Set.of("/v1/drains", "/v1/session")) {
            String post = "POST " + path + " HTTP/1.1" + HEADERS;
            WRONG.put(post + JSON + "Content-Length: 2\r\n\r\n{x", 400);
            WRONG.put(post + JSON + "Transfer-Encoding: chunked\r\n\r\nxyz\r\n", 400);
            WRONG.put(post + "Content-Length: 2\r\n\r\n{}", 415);
            WRONG.put(post + JSON + "Content-Length: 150000\r\n\r\n" + "x".repeat(150_000), 413);
        }
        // The client reads the refusal only when it has sent the whole configuration.
        int largest = Limits.ofRequests(Runtime.getRuntime().maxMemory()).bytes();
        String outdated = "If-Match: \"9.9\"\r\nContent-Length: " + largest + "\r\n\r\n";
        WRONG.put("PUT /v1/configuration HTTP/1.1" + HEADERS + outdated + " ".repeat(largest), 412);
    }

    private static int status(TestServer server, String request) throws IOException {
        int port = URI.create(server.url).getPort();
        try (var socket =
                server.client.sslContext().getSocketFactory().createSocket("localhost", port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] answer = socket.getInputStream().readNBytes("HTTP/1.1 401".length());
            return Integer.parseInt(new String(answer, StandardCharsets.US_ASCII).split(" ")[1]);
        }
    }

    private static String head(String request) {
        return request.substring(0, request.indexOf("\r\n\r\n"));
    }

    @Test
    void whateverIsWrongAStrangerLearnsOnlyThatNobodyIsSignedIn() throws Exception {
        try (var server = TestServer.withSignIn()) {
            for (String request : WRONG.keySet())
                assertEquals(401, status(server, request), head(request));
            assertEquals(401, status(server, "HEAD /v1/state HTTP/1.1" + HEADERS + "\r\n"));
            assertEquals(401, status(server, "GET /v1/why/%zz HTTP/1.1" + HEADERS + "\r\n"));
            assertEquals(401, status(server, "nonsense\r\n\r\n"));
        }
    }

    @Test
    void whoIsSignedInLearnsWhatIsWrong() throws Exception {
        String anna = Base64.getEncoder().encodeToString("anna:secret".getBytes(UTF_8));
        try (var server = TestServer.withSignIn()) {
            for (var wrong : WRONG.entrySet()) {
                String request =
                        wrong.getKey()
                                .replace(
                                        HEADERS, HEADERS + "Authorization: Basic " + anna + "\r\n");
                assertEquals(wrong.getValue(), status(server, request), head(request));
            }
        }
    }

    @Test
    void thePageIsForEverybody() throws Exception {
        try (var server = TestServer.withSignIn()) {
            assertEquals(200, status(server, "GET / HTTP/1.1" + HEADERS + "\r\n"));
            assertEquals(200, status(server, "HEAD /index.html HTTP/1.1" + HEADERS + "\r\n"));
        }
    }
}
