package io.systole.pacemaker.libqb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayDeque;
import java.util.Queue;

/// The server's end of a libqb connection to one client. Only the thread of its [IpcServer] may use it.
public final class IpcConnection {
    private static final MethodHandle SEND_EVENT =
            Native.libqb("qb_ipcs_event_send", Native.returningLong(ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle SEND_RESPONSE =
            Native.libqb(
                    "qb_ipcs_response_send", Native.returningLong(ADDRESS, ADDRESS, JAVA_LONG));
    private static final MethodHandle BUFFER_SIZE =
            Native.libqb("qb_ipcs_connection_get_buffer_size", Native.returningInt(ADDRESS));

    /// libqb's result `-EAGAIN`: the buffer is full, and the client has to read first.
    private static final long TRY_AGAIN = -11;

    private final MemorySegment connection;
    private final Queue<byte[]> unsentEvents = new ArrayDeque<>();

    IpcConnection(MemorySegment connection) {
        this.connection = connection;
    }

    /// Returns the maximum size of a message, in bytes.
    public int bufferSize() {
        try {
            return (int) BUFFER_SIZE.invokeExact(connection);
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    /// Sends an event as soon as the client's buffer has room for it.
    public void sendEvent(byte[] message) {
        unsentEvents.add(message);
        flush();
    }

    /// Answers the message that is being handled. A response that can't be delivered at once is lost.
    public void sendResponse(byte[] message) {
        send(SEND_RESPONSE, message);
    }

    /// Sends the queued events, and returns whether none is left. Events for a disconnected client are dropped.
    boolean flush() {
        while (!unsentEvents.isEmpty()) {
            if (send(SEND_EVENT, unsentEvents.element()) == TRY_AGAIN) return false;
            unsentEvents.remove();
        }
        return true;
    }

    private long send(MethodHandle function, byte[] message) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment copy = arena.allocateFrom(JAVA_BYTE, message);
            return (long) function.invokeExact(connection, copy, (long) message.length);
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }
}
