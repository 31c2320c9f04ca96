package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Main;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.http.client.RemoteCluster;
import io.systole.http.client.RemoteServer;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class DevServerTest {
    private static String firstConfiguration(String url) {
        var server = new RemoteServer(URI.create(url), Optional.empty(), _ -> false);
        try (var cluster = RemoteCluster.connect(server)) {
            return cluster.configurations(Instant.EPOCH, Disclosure.MASKED)
                    .changes()
                    .getFirst()
                    .number();
        }
    }

    private static String lastDecision(String url) {
        var server = new RemoteServer(URI.create(url), Optional.empty(), _ -> false);
        try (var cluster = RemoteCluster.connect(server)) {
            var drainAndRefill =
                    cluster.past(Disclosure.MASKED).since(Instant.EPOCH, _ -> true).decisions();
            assertTrue(drainAndRefill.size() >= 2, drainAndRefill.toString());
            return drainAndRefill.getLast().number();
        }
    }

    @Test
    void aSimulatedClusterIsOperatedByTheUsualCommands() throws Exception {
        var url = new CompletableFuture<String>();
        var keyboard = new DevSession.Keyboard();
        var session =
                Thread.ofPlatform()
                        .start(() -> {
                            var dev =
                                    new DevSession(
                                            Documents.read(Example.FOUNDING).root(),
                                            "test",
                                            new ClockSpeed.Times(200),
                                            1,
                                            Thread::sleep);
                            try (var server = dev.serve(0)) {
                                url.complete(server.url());
                                dev.runInteractive(keyboard, true, _ -> {});
                            } catch (InterruptedException ended) {
                                url.completeExceptionally(ended);
                            }
                        });
        assertEquals(0, Main.run("drain", "xen1", "--server", url.join()));
        assertEquals(0, Main.run("undrain", "xen1", "--server", url.join()));
        assertEquals(0, Main.run("why", "domU1", "--server", url.join()));
        assertEquals(0, Main.run("history", "domU1", "--server", url.join()));
        assertEquals(
                0, Main.run("history", "show", lastDecision(url.join()), "--server", url.join()));
        assertEquals(66, Main.run("history", "show", "0.999", "--server", url.join()));
        assertEquals(66, Main.run("history", "domU7", "--server", url.join()));
        String first = firstConfiguration(url.join());
        assertEquals(0, Main.run("pin", "domU1", "xen1", "--server", url.join()));
        assertEquals(0, Main.run("config", "history", "--server", url.join()));
        assertEquals(0, Main.run("config", "diff", first, "--server", url.join()));
        assertEquals(66, Main.run("config", "diff", "0.999", "--server", url.join()));
        assertEquals(0, Main.run("config", "rollback", first, "--yes", "--server", url.join()));
        assertEquals(0, Main.run("remove", "domU1", "--server", url.join()));
        keyboard.closed();
        session.join();
    }
}
