package io.systole.pacemaker.libqb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.pacemaker.libqb.IpcServer.Transport;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IpcTest {
    private static final int BUFFER = 128 * 1024;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @BeforeEach
    void libqbIsHere() {
        Libqb.assumeInstalled();
    }

    private static String name() {
        return "systole-test-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
    }

    /// libqb reads its own header: number and length.
    private static byte[] message(int length, int filling) {
        var bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        while (bytes.hasRemaining()) bytes.put((byte) filling);
        return bytes.putInt(0, 1).putInt(8, length).array();
    }

    @ParameterizedTest
    @EnumSource
    void aClientIsAnsweredAndToldMore(Transport transport) throws Exception {
        var server =
                new IpcServer(
                        name(),
                        transport,
                        BUFFER,
                        (connection, message) -> {
                            connection.sendResponse(message);
                            for (int i = 0; i < 20; i++)
                                connection.sendEvent(message(connection.bufferSize() - 100, i));
                        });
        var serving = Thread.ofPlatform().start(server::run);
        try (var client = new IpcClient(server.name(), BUFFER)) {
            client.send(message(100, 42));
            assertArrayEquals(message(100, 42), client.response(PATIENCE).orElseThrow());
            for (int i = 0; i < 20; i++) {
                byte[] event = client.event(PATIENCE).orElseThrow();
                assertEquals((byte) i, event[event.length - 1], "events come in their order");
            }
            assertEquals(Optional.empty(), client.event(Duration.ofMillis(1)));
        }
        server.stop();
        assertTrue(serving.join(PATIENCE));
    }

    @Test
    void aServiceThatIsNotThereIsRefusedWithItsName() {
        var refused = assertThrows(IpcException.class, () -> new IpcClient("nobody", BUFFER));
        assertTrue(refused.toString().contains("nobody"));
    }

    @Test
    void aServiceCanBeOpenedOnlyOnce() {
        var first = new IpcServer(name(), Transport.SHARED_MEMORY, BUFFER, (_, _) -> {});
        assertThrows(
                IpcException.class,
                () -> new IpcServer(first.name(), Transport.SHARED_MEMORY, BUFFER, (_, _) -> {}));
        first.stop();
        first.run();
    }

    @Test
    void whatTheListenerThrowsEndsTheServer() {
        var server =
                new IpcServer(
                        name(),
                        Transport.SHARED_MEMORY,
                        BUFFER,
                        (_, _) -> {
                            throw new IllegalArgumentException("no");
                        });
        Thread.ofPlatform()
                .start(() -> {
                    try (var client = new IpcClient(server.name(), BUFFER)) {
                        client.send(message(100, 1));
                        client.event(Duration.ofMillis(200));
                    } catch (IpcException ended) {
                        // as it should
                    }
                });
        var failure = assertThrows(IllegalStateException.class, server::run);
        assertEquals(
                IllegalArgumentException.class,
                Objects.requireNonNull(failure.getCause()).getClass());
    }
}
