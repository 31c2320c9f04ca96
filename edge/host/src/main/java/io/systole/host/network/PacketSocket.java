package io.systole.host.network;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.ObjIntConsumer;

/// A socket of `packet(7)` for the frames of [TestFrame#ETHER_TYPE], with a thread that receives them. Thread-safe.
final class PacketSocket implements AutoCloseable {
    private static final short AF_PACKET = 17;
    private static final int SOCK_RAW_NONBLOCK_CLOEXEC = 3 | 0x800 | 0x80000;
    private static final short ETH_P_ALL = 3;
    private static final int SOL_SOCKET = 1;
    private static final int SO_ATTACH_FILTER = 26;
    private static final short POLLIN = 1;
    private static final byte PACKET_OUTGOING = 4;

    // The size of `struct sockaddr_ll`, and the offsets of its members.
    private static final int ADDRESS_SIZE = 20;
    private static final int PROTOCOL = 2;
    private static final int DEVICE = 4;
    private static final int PACKET_TYPE = 10;

    /// A guest may send such frames without end.
    private static final int MAX_PER_TENTH_SECOND = 1000;

    private static final MethodHandle SOCKET =
            function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle BIND =
            function("bind", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle SETSOCKOPT =
            function("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle SENDTO =
            function(
                    "sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle RECVFROM =
            function(
                    "recvfrom",
                    JAVA_LONG,
                    JAVA_INT,
                    ADDRESS,
                    JAVA_LONG,
                    JAVA_INT,
                    ADDRESS,
                    ADDRESS);
    private static final MethodHandle POLL =
            function("poll", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle CLOSE = function("close", JAVA_INT, JAVA_INT);

    private final int descriptor;
    private volatile boolean isClosed;

    /// @param port the index of a bridge's port, whose frames are then seen before the bridge filters them; 0 for the frames that any device delivers to this host
    /// @param receiver takes each frame with the index of its device
    PacketSocket(int port, ObjIntConsumer<byte[]> receiver) throws IOException {
        descriptor = (int) call(SOCKET, AF_PACKET, SOCK_RAW_NONBLOCK_CLOEXEC, 0);
        if (descriptor < 0) throw new IOException("the root helper may not open a packet socket");
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment filter = filter(arena);
            if ((port > 0
                            && call(
                                            SETSOCKOPT,
                                            descriptor,
                                            SOL_SOCKET,
                                            SO_ATTACH_FILTER,
                                            filter,
                                            (int) filter.byteSize())
                                    < 0)
                    || call(
                                    BIND,
                                    descriptor,
                                    address(
                                            arena,
                                            port > 0 ? ETH_P_ALL : TestFrame.ETHER_TYPE,
                                            port),
                                    ADDRESS_SIZE)
                            < 0) {
                call(CLOSE, descriptor);
                throw new IOException("a packet socket can't be bound");
            }
        }
        Thread.ofPlatform().daemon().name("test frames").start(() -> receive(receiver));
    }

    private static MethodHandle function(
            String name, MemoryLayout result, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(result, parameters));
    }

    private static long call(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable bug) {
            throw new IllegalStateException("a native call failed", bug);
        }
    }

    private static MemorySegment address(Arena arena, short protocol, int device) {
        MemorySegment address = arena.allocate(ADDRESS_SIZE, Integer.BYTES);
        address.set(JAVA_SHORT, 0, AF_PACKET);
        address.set(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), PROTOCOL, protocol);
        address.set(JAVA_INT, DEVICE, device);
        return address;
    }

    /// Returns the `struct sock_fprog` of `tcpdump -dd ether proto 0x88b5`, so that the kernel passes on no traffic of the guests.
    private static MemorySegment filter(Arena arena) {
        int[][] program = {
            {0x28, 0, 0, TestFrame.TYPE_OFFSET},
            {0x15, 0, 1, Short.toUnsignedInt(TestFrame.ETHER_TYPE)},
            {0x06, 0, 0, TestFrame.SIZE},
            {0x06, 0, 0, 0}
        };
        MemorySegment instructions = arena.allocate(JAVA_LONG, program.length);
        ByteBuffer bytes = instructions.asByteBuffer().order(ByteOrder.nativeOrder());
        for (int[] it : program)
            bytes.putShort((short) it[0]).put((byte) it[1]).put((byte) it[2]).putInt(it[3]);
        MemorySegment filter = arena.allocate(ADDRESS, 2);
        filter.set(JAVA_SHORT, 0, (short) program.length);
        filter.setAtIndex(ADDRESS, 1, instructions);
        return filter;
    }

    /// A frame that the device refuses is lost like any other.
    synchronized void send(byte[] frame, int device) {
        if (isClosed) return;
        try (Arena arena = Arena.ofConfined()) {
            call(
                    SENDTO,
                    descriptor,
                    arena.allocateFrom(JAVA_BYTE, frame),
                    frame.length,
                    0,
                    address(arena, ByteBuffer.wrap(frame).getShort(TestFrame.TYPE_OFFSET), device),
                    ADDRESS_SIZE);
        }
    }

    private void receive(ObjIntConsumer<byte[]> receiver) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment polled = arena.allocateFrom(JAVA_INT, descriptor, 0);
            polled.set(JAVA_SHORT, Integer.BYTES, POLLIN);
            MemorySegment frame = arena.allocate(TestFrame.SIZE);
            MemorySegment sender = arena.allocate(ADDRESS_SIZE, Integer.BYTES);
            MemorySegment size = arena.allocate(JAVA_INT);
            for (long count = 1; !isClosed; count++) {
                call(POLL, polled, 1, /* milliseconds */ 5000);
                size.set(JAVA_INT, 0, ADDRESS_SIZE);
                long length = call(RECVFROM, descriptor, frame, TestFrame.SIZE, 0, sender, size);
                if (length > 0 && sender.get(JAVA_BYTE, PACKET_TYPE) != PACKET_OUTGOING)
                    receiver.accept(
                            frame.asSlice(0, length).toArray(JAVA_BYTE),
                            sender.get(JAVA_INT, DEVICE));
                if (count % MAX_PER_TENTH_SECOND == 0) Thread.sleep(100);
            }
        } catch (InterruptedException end) {
            Thread.currentThread().interrupt();
        } finally {
            close();
            call(CLOSE, descriptor);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
