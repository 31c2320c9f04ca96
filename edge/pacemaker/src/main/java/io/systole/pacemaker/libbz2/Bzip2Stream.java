package io.systole.pacemaker.libbz2;

import static java.lang.foreign.MemoryLayout.PathElement.groupElement;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Optional;

/// Wraps libbz2's native `bz_stream`, which either compresses or decompresses. Only the creating thread may use it.
final class Bzip2Stream implements AutoCloseable {
    /// The most bytes that one step reads or writes.
    static final int PIECE = 64 * 1024;

    private static final Optional<SymbolLookup> LIBRARY = load();

    /// The fields that `bz_stream` has twice, for input and for output: the next byte, the bytes available, and the total.
    private static final MemoryLayout BUFFER_FIELDS =
            MemoryLayout.structLayout(
                    ADDRESS.withName("next"),
                    JAVA_INT.withName("available"),
                    MemoryLayout.sequenceLayout(2, JAVA_INT).withName("total"),
                    MemoryLayout.paddingLayout(4));

    /// The layout of `bz_stream`. Its last four pointers are the library's state and an optional allocator.
    private static final MemoryLayout STREAM =
            MemoryLayout.structLayout(
                    BUFFER_FIELDS, BUFFER_FIELDS, MemoryLayout.sequenceLayout(4, ADDRESS));

    // Offsets in `bz_stream`.
    private static final long IN = 0;
    private static final long OUT = BUFFER_FIELDS.byteSize();
    private static final long AVAILABLE = BUFFER_FIELDS.byteOffset(groupElement("available"));

    // Two actions and a result, as `bzlib.h` defines them.
    private static final int RUN = 0;
    private static final int FINISH = 2;
    private static final int STREAM_END = 4;

    /// Holds the library's functions, which are looked up on first use, and so only if it is installed.
    private static final class Functions {
        static final MethodHandle BEGIN_PACKING = find("BZ2_bzCompressInit", 3);
        static final MethodHandle PACK = find("BZ2_bzCompress", 1);
        static final MethodHandle END_PACKING = find("BZ2_bzCompressEnd", 0);
        static final MethodHandle BEGIN_UNPACKING = find("BZ2_bzDecompressInit", 2);
        static final MethodHandle UNPACK = find("BZ2_bzDecompress", 0);
        static final MethodHandle END_UNPACKING = find("BZ2_bzDecompressEnd", 0);

        /// Looks up a function whose arguments are the stream and `numbers` ints.
        private static MethodHandle find(String name, int numbers) {
            var rest = Collections.nCopies(numbers, JAVA_INT).toArray(MemoryLayout[]::new);
            return Linker.nativeLinker()
                    .downcallHandle(
                            LIBRARY.orElseThrow().findOrThrow(name),
                            FunctionDescriptor.of(JAVA_INT, ADDRESS).appendArgumentLayouts(rest));
        }
    }

    private interface Call {
        int on(MemorySegment stream) throws Throwable;
    }

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment stream = arena.allocate(STREAM);
    private final MemorySegment input = arena.allocate(PIECE);
    private final MemorySegment output = arena.allocate(PIECE);
    private final MethodHandle end;

    private Bzip2Stream(Call begin, MethodHandle end) throws IOException {
        this.end = end;
        try {
            call(begin);
        } catch (IOException noMemory) {
            arena.close();
            throw noMemory;
        }
    }

    /// Returns the library, or empty if it is missing or the host is not a 64-bit one, which the layout above assumes.
    private static Optional<SymbolLookup> load() {
        if (ADDRESS.byteSize() != Long.BYTES) return Optional.empty();
        try {
            return Optional.of(SymbolLookup.libraryLookup("libbz2.so.1", Arena.global()));
        } catch (IllegalArgumentException missing) {
            return Optional.empty();
        }
    }

    static boolean isInstalled() {
        return LIBRARY.isPresent();
    }

    /// Begins to compress, with no log output and libbz2's default work factor (the two zeros).
    static Bzip2Stream compressing(int blockSize) throws IOException {
        return new Bzip2Stream(
                it -> (int) Functions.BEGIN_PACKING.invokeExact(it, blockSize, 0, 0),
                Functions.END_PACKING);
    }

    /// Begins to decompress, with no log output and without the slow mode that saves memory (the two zeros).
    static Bzip2Stream decompressing() throws IOException {
        return new Bzip2Stream(
                it -> (int) Functions.BEGIN_UNPACKING.invokeExact(it, 0, 0),
                Functions.END_UNPACKING);
    }

    void compress(ByteBuffer from, ByteBuffer to) throws IOException {
        step(it -> (int) Functions.PACK.invokeExact(it, RUN), from, to);
    }

    /// @return whether the end of the stream is reached
    boolean finishCompressing(ByteBuffer to) throws IOException {
        return step(it -> (int) Functions.PACK.invokeExact(it, FINISH), ByteBuffer.allocate(0), to);
    }

    /// @return whether the end of the stream is reached
    boolean decompress(ByteBuffer from, ByteBuffer to) throws IOException {
        return step(it -> (int) Functions.UNPACK.invokeExact(it), from, to);
    }

    /// Calls the library once, advances both buffers, and returns whether the stream has ended. The library works on
    /// off-heap copies, so that the garbage collector need not wait for it.
    @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
    private boolean step(Call work, ByteBuffer from, ByteBuffer to) throws IOException {
        int offered = Math.min(from.remaining(), PIECE);
        int room = Math.min(to.remaining(), PIECE);
        MemorySegment.copy(from.array(), from.position(), input, JAVA_BYTE, 0, offered);
        stream.set(ADDRESS, IN, input);
        stream.set(JAVA_INT, IN + AVAILABLE, offered);
        stream.set(ADDRESS, OUT, output);
        stream.set(JAVA_INT, OUT + AVAILABLE, room);
        int result = call(work);
        int produced = room - stream.get(JAVA_INT, OUT + AVAILABLE);
        MemorySegment.copy(output, JAVA_BYTE, 0, to.array(), to.position(), produced);
        to.position(to.position() + produced);
        from.position(from.position() + offered - stream.get(JAVA_INT, IN + AVAILABLE));
        return result == STREAM_END;
    }

    private int call(Call function) throws IOException {
        int result;
        try {
            result = function.on(stream);
        } catch (Throwable thrown) {
            throw new IllegalStateException("a native call failed", thrown);
        }
        if (result >= 0) return result;
        throw new IOException(
                switch (result) {
                    case -3 -> "there is no memory for bzip2";
                    case -4 -> "it is damaged";
                    case -5 -> "it is not compressed with bzip2";
                    default -> "error " + result + " of libbz2";
                });
    }

    @Override
    public void close() throws IOException {
        try (arena) {
            call(it -> (int) end.invokeExact(it));
        }
    }
}
