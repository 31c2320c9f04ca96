package io.systole.pacemaker.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// An input stream whose source a background thread opens, reads a little ahead, and closes. It lets decompression overlap with
/// parsing.
final class ReadAhead extends InputStream {
    private static final int PIECE = 64 * 1024;
    private static final int PIECES = 16;

    private final BlockingQueue<ByteBuffer> free = new ArrayBlockingQueue<>(PIECES);

    /// Has room for all pieces and for the empty one that marks the end.
    private final BlockingQueue<ByteBuffer> filled = new ArrayBlockingQueue<>(PIECES + 1);

    private final Thread filler;
    private ByteBuffer current = ByteBuffer.allocate(PIECE).limit(0);
    private volatile @Nullable Throwable failure;

    ReadAhead(Callable<InputStream> source) {
        for (int i = 1; i < PIECES; i++) free.add(ByteBuffer.allocate(PIECE));
        filler = Thread.ofPlatform().daemon().name("read-ahead").start(() -> fill(source));
    }

    private void fill(Callable<InputStream> source) {
        try (InputStream in = source.call()) {
            int count;
            do {
                ByteBuffer piece = free.take();
                count = in.readNBytes(piece.array(), piece.arrayOffset(), PIECE);
                filled.add(piece.clear().limit(count));
            } while (count == PIECE);
        } catch (Throwable thrown) {
            failure = thrown;
        }
        filled.add(ByteBuffer.allocate(0));
    }

    @Override
    public int read() throws IOException {
        return advance() ? Byte.toUnsignedInt(current.get()) : -1;
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
        if (most > 0 && !advance()) return -1;
        int count = Math.min(most, current.remaining());
        current.get(into, from, count);
        return count;
    }

    /// Moves on to the next piece if the current one is used up, and returns whether a byte is left. A piece without
    /// capacity marks the end.
    private boolean advance() throws IOException {
        try {
            while (!current.hasRemaining() && current.capacity() > 0) {
                ByteBuffer next = filled.take();
                free.add(current);
                current = next;
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the program ends");
        }
        Throwable thrown = failure;
        if (thrown != null) throw new IOException(thrown.getMessage(), thrown);
        return current.hasRemaining();
    }

    @Override
    public void close() {
        filler.interrupt();
    }
}
