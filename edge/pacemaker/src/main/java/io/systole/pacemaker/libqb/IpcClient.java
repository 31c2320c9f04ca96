package io.systole.pacemaker.libqb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.Optional;

/// A libqb client connection to a service of this host, such as a Pacemaker daemon. Not thread-safe.
public final class IpcClient implements AutoCloseable {
    private static final MethodHandle CONNECT =
            Native.libqb("qb_ipcc_connect", Native.returningPointer(ADDRESS, JAVA_LONG));
    private static final MethodHandle DISCONNECT =
            Native.libqb("qb_ipcc_disconnect", Native.returningNothing(ADDRESS));
    private static final MethodHandle BUFFER_SIZE =
            Native.libqb("qb_ipcc_get_buffer_size", Native.returningInt(ADDRESS));
    private static final MethodHandle SEND =
            Native.libqb("qb_ipcc_send", Native.returningLong(ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle RECEIVE =
            Native.libqb(
                    "qb_ipcc_recv", Native.returningLong(ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle RECEIVE_EVENT =
            Native.libqb(
                    "qb_ipcc_event_recv",
                    Native.returningLong(ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT));

    // libqb returns negated error numbers. These are EAGAIN and ETIMEDOUT.
    private static final long TRY_AGAIN = -11;
    private static final long TIMED_OUT = -110;

    private final String service;
    private final MemorySegment connection;
    private final Arena arena = Arena.ofShared();
    private final MemorySegment buffer;

    /// @param bufferSize the smallest buffer that will do; the service may want a larger one
    public IpcClient(String service, int bufferSize) {
        this.service = service;
        try {
            connection =
                    (MemorySegment)
                            CONNECT.invokeExact(arena.allocateFrom(service), (long) bufferSize);
            if (connection.equals(MemorySegment.NULL))
                throw new IpcException("the service %s does not answer".formatted(service));
            buffer = arena.allocate((int) BUFFER_SIZE.invokeExact(connection));
        } catch (IpcException refused) {
            arena.close();
            throw refused;
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    public void send(byte[] message) {
        try (Arena once = Arena.ofConfined()) {
            MemorySegment copy = once.allocateFrom(JAVA_BYTE, message);
            long sent = (long) SEND.invokeExact(connection, copy, (long) message.length);
            if (sent < 0)
                throw new IpcException(
                        "a message to %s could not be sent (error %d)".formatted(service, -sent));
        } catch (IpcException refused) {
            throw refused;
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    /// Returns the response to a message, or empty after the timeout.
    public Optional<byte[]> response(Duration timeout) {
        return receive(RECEIVE, timeout);
    }

    /// Returns the next event, a message outside of request and response, or empty after the timeout.
    public Optional<byte[]> event(Duration timeout) {
        return receive(RECEIVE_EVENT, timeout);
    }

    private Optional<byte[]> receive(MethodHandle function, Duration timeout) {
        try {
            long length =
                    (long)
                            function.invokeExact(
                                    connection,
                                    buffer,
                                    buffer.byteSize(),
                                    (int) timeout.toMillis());
            if (length == TRY_AGAIN || length == TIMED_OUT) return Optional.empty();
            if (length < 0)
                throw new IpcException(
                        "the connection to %s is lost (error %d)".formatted(service, -length));
            return Optional.of(buffer.asSlice(0, length).toArray(JAVA_BYTE));
        } catch (IpcException lost) {
            throw lost;
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    @Override
    public void close() {
        try {
            DISCONNECT.invokeExact(connection);
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
        arena.close();
    }
}
