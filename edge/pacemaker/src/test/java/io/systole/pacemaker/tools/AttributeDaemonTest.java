package io.systole.pacemaker.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.pacemaker.libqb.IpcConnection;
import io.systole.pacemaker.libqb.IpcServer;
import io.systole.pacemaker.libqb.Libqb;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MalformedMessageException;
import io.systole.pacemaker.wire.Message;
import io.systole.pacemaker.wire.MessageReader;
import io.systole.pacemaker.wire.MessageWriter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AttributeDaemonTest {
    private static final int BUFFER = 128 * 1024;
    private static final String LARGE = "0123456789".repeat(30_000);

    private final String service =
            "systole-attrd-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
    private final AtomicInteger queries = new AtomicInteger();

    /// Answers as Pacemaker 2.1.5 and 3.0.0 do.
    private final class FakeDaemon implements AutoCloseable {
        private final HeaderLayout layout;

        /// Pacemaker 2.1.2 to 2.1.4 don't send it.
        private volatile String subtype = " subt=\"query\"";

        private final IpcServer server =
                new IpcServer(
                        service, IpcServer.Transport.SHARED_MEMORY, 8 * BUFFER, this::received);
        private final Thread thread;

        FakeDaemon(HeaderLayout layout) {
            this.layout = layout;
            thread = Thread.ofPlatform().start(server::run);
        }

        private void received(IpcConnection connection, byte[] bytes) {
            queries.incrementAndGet();
            try {
                Message message = new MessageReader().read(bytes).orElseThrow();
                if (message.layout() != layout) return;
                String nodes =
                        new String(message.text().whole(), UTF_8).contains("attr_name=\"known\"")
                                ? """
                                <node attr_host="n1" attr_value="a &quot;b&quot;"/><node attr_host="n2" attr_value=""/>
                                <node attr_host="n3"/><node attr_host="n4" attr_value="%s"/>\
                                """
                                        .formatted(LARGE)
                                : "";
                String answer =
                        "<build_query_reply t=\"attrd\"%s>%s</build_query_reply>"
                                .formatted(subtype, nodes);
                MessageWriter.request(layout, message.number(), answer, BUFFER)
                        .forEach(connection::sendResponse);
            } catch (MalformedMessageException impossible) {
                throw new AssertionError(impossible);
            }
        }

        @Override
        public void close() throws InterruptedException {
            server.stop();
            thread.join();
        }
    }

    @BeforeEach
    void libqbIsHere() {
        Libqb.assumeInstalled();
    }

    @ParameterizedTest
    @EnumSource
    void emptyAndDeletedValuesAreLeftOut(HeaderLayout layout) throws InterruptedException {
        try (var _ = new FakeDaemon(layout);
                var client = new AttributeDaemon(service, () -> layout)) {
            assertEquals(Optional.of(Map.of("n1", "a \"b\"", "n4", LARGE)), client.query("known"));
            assertEquals(Optional.of(Map.of()), client.query("unknown"));
        }
    }

    @Test
    void aDaemonThatIsGoneIsNoEmptyAnswerAndItsSuccessorIsAsked() throws InterruptedException {
        try (var client = new AttributeDaemon(service, () -> HeaderLayout.UNTIL_3_0_0)) {
            assertEquals(Optional.empty(), client.query("unknown"));
            for (int start = 0; start < 2; start++) {
                try (var _ = new FakeDaemon(HeaderLayout.UNTIL_3_0_0)) {
                    assertEquals(Optional.of(Map.of()), client.query("unknown"));
                }
                assertEquals(Optional.empty(), client.query("unknown"));
            }
        }
    }

    @Test
    void aSilentDaemonIsNotAskedAgainAtOnce() throws InterruptedException {
        try (var _ = new FakeDaemon(HeaderLayout.FROM_3_0_1);
                var client = new AttributeDaemon(service, () -> HeaderLayout.UNTIL_3_0_0)) {
            assertEquals(Optional.empty(), client.query("known"));
            assertEquals(Optional.empty(), client.query("known"));
            assertEquals(1, queries.get());
        }
    }

    @Test
    void anAnswerWithoutASubtypeIsUnderstood() throws InterruptedException {
        try (var daemon = new FakeDaemon(HeaderLayout.UNTIL_3_0_0);
                var client = new AttributeDaemon(service, () -> HeaderLayout.UNTIL_3_0_0)) {
            daemon.subtype = "";
            assertEquals(Optional.of(Map.of()), client.query("unknown"));
        }
    }
}
