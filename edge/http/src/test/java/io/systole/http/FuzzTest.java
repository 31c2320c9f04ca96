package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.http.RandomRequests.Sent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random requests, made from the description of the API. `-Dsystole.seed=N` repeats those of a failure, `-Dsystole.requests=N` makes
/// more.
@Tag("ci")
class FuzzTest {
    private static final long SEED = Long.getLong("systole.seed", System.nanoTime());
    private static final int REQUESTS = Integer.getInteger("systole.requests", 300);
    private static final int NOT_SENT = 0;
    private static final Set<String> OWN_SESSION = Set.of("POST", "DELETE");

    private static String basic(String user) {
        byte[] text = (user + ":secret").getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(text);
    }

    /// On a loaded machine a query may run out of time. The server then asks to try again, which must help.
    private static int status(TestServer server, Sent sent, String user) throws Exception {
        int status = send(server, sent, user);
        return status == 503 ? send(server, sent, user) : status;
    }

    /// Reads no more than the beginning of an endless answer.
    private static int send(TestServer server, Sent sent, String user) throws Exception {
        HttpRequest.Builder request = server.request("/");
        try {
            request.uri(URI.create(server.url + sent.path()));
            sent.headers().forEach(request::header);
        } catch (IllegalArgumentException notSendable) {
            return NOT_SENT;
        }
        if (!user.isEmpty()) request.header("Authorization", basic(user));
        request.method(
                sent.method(),
                sent.body().isEmpty()
                        ? BodyPublishers.noBody()
                        : BodyPublishers.ofString(sent.body()));
        try {
            var response = server.client.send(request.build(), BodyHandlers.ofInputStream());
            try (var body = response.body()) {
                body.read();
            }
            return response.statusCode();
        } catch (IOException lost) {
            throw new AssertionError("no response, " + reported(sent), lost);
        }
    }

    private static String reported(Sent sent) {
        return "seed " + SEED + ": " + sent;
    }

    @Test
    void noRequestMakesTheServerFail() throws Exception {
        try (var server = TestServer.open()) {
            var requests = new RandomRequests(server.get("/v1/openapi.json").body(), SEED);
            for (int i = 0; i < REQUESTS; i++) {
                Sent sent = requests.next();
                int status = status(server, sent, "");
                assertTrue(status < 500, () -> status + ", " + reported(sent));
            }
            assertEquals(200, server.get("/v1/state").statusCode());
        }
    }

    @Test
    void aViewerChangesNothingAndStrangersSeeNothing() throws Exception {
        try (var server = TestServer.withSignIn()) {
            var read = server.request("/v1/openapi.json").header("Authorization", basic("otto"));
            var requests = new RandomRequests(server.send(read).body(), SEED);
            var before = server.cluster.document();
            for (int i = 0; i < REQUESTS; i++) {
                Sent sent = requests.next();
                int status = status(server, sent, "otto");
                assertTrue(status < 500, () -> status + ", " + reported(sent));
                int toStranger = status(server, sent, "");
                boolean isOwnSession =
                        sent.path().startsWith("/v1/session")
                                && OWN_SESSION.contains(sent.method());
                if (!isOwnSession)
                    assertTrue(
                            List.of(NOT_SENT, 401, 403).contains(toStranger),
                            () -> toStranger + " to a stranger, " + reported(sent));
            }
            assertSame(before, server.cluster.document(), "seed " + SEED);
            assertEquals(List.of(), server.cluster.deeds, "seed " + SEED);
        }
    }

    @Test
    void bytesThatAreNoRequestAreAnsweredOrHungUpOn() throws Exception {
        var random = new Random(SEED);
        try (var server = TestServer.open()) {
            int port = URI.create(server.url).getPort();
            for (int i = 0; i < REQUESTS / 4; i++) {
                byte[] bytes = new byte[random.nextInt(2000)];
                random.nextBytes(bytes);
                String start = random.nextBoolean() ? "GET /v1/state HTTP/1.1\r\nHost: " : "";
                try (var socket = new Socket()) {
                    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                    socket.setSoTimeout(10_000);
                    socket.getOutputStream().write(start.getBytes(StandardCharsets.US_ASCII));
                    socket.getOutputStream().write(bytes);
                    socket.shutdownOutput();
                    byte[] answer = socket.getInputStream().readNBytes(12);
                    String status = new String(answer, StandardCharsets.US_ASCII);
                    assertTrue(!status.startsWith("HTTP/1.1 5"), () -> status + ", seed " + SEED);
                }
            }
            assertEquals(200, server.get("/v1/state").statusCode());
        }
    }
}
