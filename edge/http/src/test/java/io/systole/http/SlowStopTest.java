package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlowStopTest {
    @Test
    void theServerStopsAlthoughARequestDoesNotEnd() throws Exception {
        var begun = new Semaphore(0);
        var mayEnd = new Semaphore(0);
        var server = TestServer.open();
        server.cluster.duringCleanUp =
                () -> {
                    begun.release();
                    mayEnd.acquireUninterruptibly();
                };
        int port = URI.create(server.url).getPort();
        try (var client = new Socket("localhost", port)) {
            String request =
                    "POST /v1/resources/db/cleanup?acceptOutages=true HTTP/1.1\r\nHost: localhost:%d\r\nContent-Type: application/json\r\nContent-Length: 0\r\n\r\n"
                            .formatted(port);
            client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            assertTrue(begun.tryAcquire(60, TimeUnit.SECONDS), "the request has not begun");
            server.close();
            assertThrows(IOException.class, () -> new Socket("localhost", port).close());
        } finally {
            mayEnd.release();
        }
    }
}
