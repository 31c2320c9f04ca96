package io.systole.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastCibs;
import io.systole.http.ServedCluster;
import io.systole.model.Policy;
import io.systole.operator.certificate.TestCertificates;
import io.systole.operator.peer.Identity;
import io.systole.operator.peer.Peer;
import io.systole.operator.peer.PeerConnection;
import io.systole.operator.peer.Peers;
import io.systole.operator.settings.Settings;
import io.systole.pacemaker.live.FailingTasks;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs.Result;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ApiServiceTest {
    @TempDir private Path directory;

    private final LinkedBlockingQueue<String> log = new LinkedBlockingQueue<>();

    /// The attribute `systoled` of xen2.
    private volatile String announced = "";

    private final Peers peers =
            new Peers(
                    new PacemakerTools((_, command) -> {
                        String last = command.getLast();
                        // As attrd_updater, which takes such a value for options.
                        if (command.contains("--update") && last.startsWith("-"))
                            return new Result(64, "", "Unknown option");
                        if (command.contains("--update")) announced = last;
                        if (last.startsWith("--update="))
                            announced = last.substring("--update=".length());
                        return new Result(
                                0,
                                "name=\"systoled\" host=\"xen2\" value=\"%s\"".formatted(announced),
                                "");
                    }));

    private static final class NoPast implements PastCibs {
        @Override
        public Optional<JournalEntry> at(Instant moment) {
            return Optional.empty();
        }

        @Override
        public void between(Instant from, Instant until, Consumer<JournalEntry> reader) {}
    }

    private ApiService service(InetSocketAddress address) {
        var cluster =
                new SimulatedCluster(
                        Element.of("cib").adding(Element.of("configuration")),
                        SimulatedCluster.Setup.usual(1));
        return new ApiService(
                new ServedCluster(
                        cluster,
                        cluster::now,
                        _ -> Policy.PACEMAKER,
                        new NoPast(),
                        "test",
                        Optional::empty,
                        "0.9.0"),
                new Settings(address, Optional.empty(), Period.ofDays(1)),
                directory,
                directory.resolve("api.sock"),
                Duration.ofMillis(100),
                new FailingTasks(log::add),
                log::add);
    }

    private String reported() throws InterruptedException {
        return String.valueOf(log.poll(30, TimeUnit.SECONDS));
    }

    /// Its certificate is an administrator's: for servers only, and with many names.
    @Test
    void anotherDaemonSignsInOnceItHasAnnouncedItsCertificate() throws Exception {
        InetSocketAddress address;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = new InetSocketAddress(free.getInetAddress(), free.getLocalPort());
        }
        String fingerprint = service(address).start(peers).certificate().fingerprint();
        var server = new Peer("localhost:" + address.getPort(), fingerprint);
        var caller =
                new Identity(Optional.empty(), TestCertificates.forServers(directory, "RSA", 200));

        var refusal =
                assertThrows(
                        IOException.class, () -> PeerConnection.get(caller, server, "/v1/session"));
        assertTrue(String.valueOf(refusal.getMessage()).startsWith("it does not accept this host"));

        peers.announce(caller);
        assertEquals("- " + caller.certificate().fingerprint(), announced);
        try (var answer = PeerConnection.get(caller, server, "/v1/session")) {
            String session = new String(answer.readAllBytes(), UTF_8);
            assertTrue(session.contains("\"mayChange\":false"), session);
        }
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
                                service(address).start(peers);
                            } catch (InterruptedException failure) {
                                throw new AssertionError(failure);
                            }
                        });
        String trouble = reported();
        assertTrue(trouble.contains("can't be served at "), trouble);
        assertTrue(Files.exists(directory.resolve("api.sock")), "this host is served all the same");
        assertNull(log.poll(500, TimeUnit.MILLISECONDS), "it is told once");
        taken.close();
        String success = reported();
        assertTrue(success.startsWith("The API and the web UI are served at "), success);
        starting.join();
        new Socket(loopback, address.getPort()).close();
        assertEquals(0, log.size());
    }
}
