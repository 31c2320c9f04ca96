package io.systole.pacemaker.libbz2;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;

/// Creates bzip2 streams. They use the native libbz2, which needs no JIT warm-up, or a Java implementation where it is missing.
///
/// A stream must be used and closed by the thread that has opened it.
public final class Bzip2 {
    private Bzip2() {}

    /// @param blockSize in 100 kB, from 1 to 9
    public static OutputStream compressing(OutputStream to, int blockSize) throws IOException {
        return Bzip2Stream.isInstalled()
                ? new Compressing(to, blockSize)
                : new BZip2CompressorOutputStream(to, blockSize);
    }

    public static InputStream decompressing(byte[] compressed) throws IOException {
        return Bzip2Stream.isInstalled()
                ? new Decompressing(compressed)
                : new BZip2CompressorInputStream(new ByteArrayInputStream(compressed));
    }

    private static final class Compressing extends OutputStream {
        private final ByteBuffer compressed = ByteBuffer.allocate(Bzip2Stream.PIECE);
        private final OutputStream to;
        private final Bzip2Stream stream;
        private boolean isClosed;

        Compressing(OutputStream to, int blockSize) throws IOException {
            this.to = to;
            this.stream = Bzip2Stream.compressing(blockSize);
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one});
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            var text = ByteBuffer.wrap(bytes, from, length);
            while (text.hasRemaining()) {
                stream.compress(text, compressed.clear());
                writeCompressed();
            }
        }

        private void writeCompressed() throws IOException {
            to.write(compressed.array(), 0, compressed.position());
        }

        @Override
        public void close() throws IOException {
            if (isClosed) return;
            isClosed = true;
            try (to;
                    stream) {
                while (!stream.finishCompressing(compressed.clear())) writeCompressed();
                writeCompressed();
            }
        }
    }

    private static final class Decompressing extends InputStream {
        private final ByteBuffer compressed;
        private final Bzip2Stream stream;
        private boolean hasEnded;
        private boolean isClosed;

        Decompressing(byte[] compressed) throws IOException {
            this.compressed = ByteBuffer.wrap(compressed);
            this.stream = Bzip2Stream.decompressing();
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            var text = ByteBuffer.wrap(bytes, from, length);
            while (text.hasRemaining() && !hasEnded) {
                int before = text.position();
                hasEnded = stream.decompress(compressed, text);
                if (!hasEnded && text.position() == before && !compressed.hasRemaining())
                    throw new IOException("it is cut off");
            }
            return length > 0 && text.position() == from ? -1 : text.position() - from;
        }

        @Override
        public void close() throws IOException {
            if (!isClosed) stream.close();
            isClosed = true;
        }
    }
}
