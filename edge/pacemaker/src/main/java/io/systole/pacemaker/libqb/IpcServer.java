package io.systole.pacemaker.libqb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// A libqb server, to which other processes of this host connect by its service name. The scheduler daemon serves Pacemaker's
/// controller with it.
///
/// One thread runs the server and its listener; other threads may call only [#stop] and [#sendEvents].
public final class IpcServer {
    /// How messages travel, with libqb's own numbers.
    public enum Transport {
        SOCKET(0),
        SHARED_MEMORY(1);

        private final int number;

        Transport(int number) {
            this.number = number;
        }
    }

    /// Receives each message. An exception stops the server, and [#run] throws it.
    public interface Listener {
        void received(IpcConnection connection, byte[] message);
    }

    private static final MethodHandle CREATE =
            Native.libqb(
                    "qb_ipcs_create",
                    Native.returningPointer(ADDRESS, JAVA_INT, JAVA_INT, ADDRESS));
    private static final MethodHandle SET_POLL_HANDLERS =
            Native.libqb("qb_ipcs_poll_handlers_set", Native.returningNothing(ADDRESS, ADDRESS));
    private static final MethodHandle ENFORCE_BUFFER_SIZE =
            Native.libqb("qb_ipcs_enforce_buffer_size", Native.returningNothing(ADDRESS, JAVA_INT));
    private static final MethodHandle RUN =
            Native.libqb("qb_ipcs_run", Native.returningInt(ADDRESS));
    private static final MethodHandle DESTROY =
            Native.libqb("qb_ipcs_destroy", Native.returningNothing(ADDRESS));
    private static final MethodHandle SET_ACCESS =
            Native.libqb(
                    "qb_ipcs_connection_auth_set",
                    Native.returningNothing(ADDRESS, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle OWN_GROUP = Native.libc("getegid", Native.returningInt());

    /// The user id that leaves the owner of the buffers as it is.
    private static final int UNCHANGED = -1;

    private static final int OWNER_AND_GROUP = 0660;
    private static final int RETRY_MILLISECONDS = 10;

    private final EventLoop loop = new EventLoop();
    private final Arena arena = Arena.ofShared();
    private final Map<MemorySegment, IpcConnection> connections = new LinkedHashMap<>();
    private final Queue<Runnable> pendingSends = new ConcurrentLinkedQueue<>();
    private final String name;
    private final Listener listener;
    private final MemorySegment service;
    private @Nullable RuntimeException failure;

    /// Opens the service.
    ///
    /// @param bufferSize the smallest size of the buffers that clients and server share
    public IpcServer(String name, Transport transport, int bufferSize, Listener listener) {
        this.name = name;
        this.listener = listener;
        try {
            service =
                    (MemorySegment)
                            CREATE.invokeExact(
                                    arena.allocateFrom(name),
                                    /* service id */ 0,
                                    transport.number,
                                    serviceHandlers());
            if (service.equals(MemorySegment.NULL))
                throw new IpcException("libqb refused to create the service " + name);
            SET_POLL_HANDLERS.invokeExact(service, pollHandlers());
            ENFORCE_BUFFER_SIZE.invokeExact(service, bufferSize);
            int error = (int) RUN.invokeExact(service);
            if (error != 0)
                throw new IpcException(
                        "the service %s can't be opened (error %d): another process may have it already"
                                .formatted(name, -error));
        } catch (IpcException refused) {
            throw refused;
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
    }

    public String name() {
        return name;
    }

    /// Serves until it is stopped or the listener throws, then closes the service and removes its files.
    public void run() {
        loop.run(this::flushEvents);
        try {
            DESTROY.invokeExact(service);
        } catch (Throwable thrown) {
            throw Native.unexpected(thrown);
        }
        if (failure != null) throw failure;
    }

    public void stop() {
        loop.stop();
    }

    /// Queues events for the server's thread to send, unless the client has disconnected by then.
    public void sendEvents(IpcConnection to, List<byte[]> messages) {
        pendingSends.add(() -> {
            if (connections.containsValue(to)) messages.forEach(to::sendEvent);
        });
        loop.wake();
    }

    /// Sends the queued events, and returns the loop's next timeout in milliseconds: short if a client's buffer was full,
    /// or else -1 for none.
    private int flushEvents() {
        while (!pendingSends.isEmpty()) pendingSends.remove().run();
        boolean allSent = true;
        for (IpcConnection connection : connections.values()) allSent &= connection.flush();
        return allSent ? -1 : RETRY_MILLISECONDS;
    }

    // ---- Callbacks of libqb. They must not throw.

    /// Builds libqb's `qb_ipcs_service_handlers`. The strings name methods of this class.
    private MemorySegment serviceHandlers() {
        FunctionDescriptor simple = Native.returningInt(ADDRESS);
        return structure(
                pointer("accept", Native.returningInt(ADDRESS, JAVA_INT, JAVA_INT)),
                pointer("created", Native.returningNothing(ADDRESS)),
                pointer("received", Native.returningInt(ADDRESS, ADDRESS, JAVA_LONG)),
                pointer("closed", simple),
                pointer("destroyed", Native.returningNothing(ADDRESS)));
    }

    /// Builds libqb's `qb_ipcs_poll_handlers`: no function to add a job, then those to add, modify and delete a descriptor.
    private MemorySegment pollHandlers() {
        FunctionDescriptor watching =
                Native.returningInt(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);
        return structure(
                MemorySegment.NULL,
                pointer("watch", watching),
                pointer("watch", watching),
                pointer("forget", Native.returningInt(JAVA_INT)));
    }

    private MemorySegment pointer(String method, FunctionDescriptor signature) {
        return Native.pointerTo(MethodHandles.lookup(), this, method, signature, arena);
    }

    private MemorySegment structure(MemorySegment... pointers) {
        MemorySegment structure = arena.allocate(ADDRESS, pointers.length);
        for (int i = 0; i < pointers.length; i++) structure.setAtIndex(ADDRESS, i, pointers[i]);
        return structure;
    }

    @SuppressWarnings("unused") // called by libqb
    private int watch(
            int priority, int descriptor, int events, MemorySegment data, MemorySegment function) {
        loop.watch(descriptor, events, data, function);
        return 0;
    }

    @SuppressWarnings("unused") // called by libqb
    private int forget(int descriptor) {
        loop.forget(descriptor);
        return 0;
    }

    /// Accepts each client. One that is not root reaches the shared buffers through the group of this process.
    @SuppressWarnings("unused") // called by libqb
    private int accept(MemorySegment connection, int user, int group) {
        try {
            if (user != 0) {
                int ownGroup = (int) OWN_GROUP.invokeExact();
                SET_ACCESS.invokeExact(connection, UNCHANGED, ownGroup, OWNER_AND_GROUP);
            }
        } catch (Throwable thrown) {
            endWith(thrown);
        }
        return 0;
    }

    @SuppressWarnings("unused") // called by libqb
    private void created(MemorySegment connection) {
        connections.put(connection, new IpcConnection(connection));
    }

    @SuppressWarnings("unused") // called by libqb
    private int received(MemorySegment connection, MemorySegment data, long size) {
        try {
            byte[] message = data.reinterpret(size).toArray(ValueLayout.JAVA_BYTE);
            IpcConnection from = connections.get(connection);
            if (from != null) listener.received(from, message);
        } catch (Throwable thrown) {
            endWith(thrown);
        }
        return 0;
    }

    @SuppressWarnings("unused") // called by libqb
    private int closed(MemorySegment connection) {
        connections.remove(connection);
        return 0;
    }

    @SuppressWarnings("unused") // called by libqb
    private void destroyed(MemorySegment connection) {}

    private void endWith(Throwable thrown) {
        failure = new IllegalStateException("a message could not be handled", thrown);
        loop.stop();
    }
}
