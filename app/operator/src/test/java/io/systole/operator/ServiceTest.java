package io.systole.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.history.Entry;
import io.systole.control.history.PastDocuments;
import io.systole.http.ServedCluster;
import io.systole.model.Policy;
import io.systole.operator.settings.Settings;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.rehearsal.RehearsedCluster;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceTest {
    @TempDir private Path folder;

    private final LinkedBlockingQueue<String> log = new LinkedBlockingQueue<>();

    private static final class NoPast implements PastDocuments {
        @Override
        public Optional<Entry> at(Instant moment) {
            return Optional.empty();
        }

        @Override
        public void between(Instant from, Instant until, Consumer<Entry> reader) {}
    }

    private Service service(InetSocketAddress address) {
        var cluster =
                new RehearsedCluster(
                        Element.of("cib").adding(Element.of("configuration")),
                        RehearsedCluster.Setup.usual(1));
        return new Service(
                new ServedCluster(
                        cluster,
                        cluster::now,
                        _ -> Policy.PACEMAKER,
                        new NoPast(),
                        "test",
                        Optional::empty),
                new Settings(address, Optional.empty(), Period.ofDays(1)),
                folder,
                folder.resolve("api.sock"),
                Duration.ofMillis(100),
                new FailingTasks(log::add),
                log::add);
    }

    private String told() throws InterruptedException {
        return String.valueOf(log.poll(30, TimeUnit.SECONDS));
    }

    @Test
    void aPortThatIsTakenIsServedAsSoonAsItIsFree() throws Exception {
        var loopback = InetAddress.getLoopbackAddress();
        var taken = new ServerSocket(0, 1, loopback);
        var address = new InetSocketAddress(loopback, taken.getLocalPort());
        Thread starting =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                service(address).start();
                            } catch (InterruptedException never) {
                                throw new AssertionError(never);
                            }
                        });
        String trouble = told();
        assertTrue(trouble.contains("can't be served at "), trouble);
        assertTrue(Files.exists(folder.resolve("api.sock")), "this host is served all the same");
        assertNull(log.poll(500, TimeUnit.MILLISECONDS), "it is told once");
        taken.close();
        String success = told();
        assertTrue(success.startsWith("The API and the web UI are served at "), success);
        starting.join();
        new Socket(loopback, address.getPort()).close();
        assertEquals(0, log.size());
    }
}
