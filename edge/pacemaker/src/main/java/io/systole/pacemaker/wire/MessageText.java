package io.systole.pacemaker.wire;

import io.systole.pacemaker.libbz2.Bzip2;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/// The body of an IPC message: XML in UTF-8, without the final zero byte. A compressed body stays compressed until it is read:
/// decompressed it is some twenty times as large, and a newer request may replace it first.
public final class MessageText {
    private final byte[] bytes;
    private final int length;
    private final boolean isCompressed;

    private MessageText(byte[] bytes, int length, boolean isCompressed) {
        this.bytes = bytes;
        this.length = length;
        this.isCompressed = isCompressed;
    }

    public static MessageText plain(byte[] bytes) {
        return new MessageText(bytes, bytes.length, false);
    }

    /// @param length the decompressed length according to the header
    static MessageText compressed(byte[] bytes, int length) {
        return new MessageText(bytes, length, true);
    }

    int length() {
        return length;
    }

    public byte[] whole() throws MalformedMessageException {
        if (!isCompressed) return bytes;
        try (var in = open()) {
            // Read into one array of the right size: the text may be too large to fit in memory
            // twice.
            byte[] text = new byte[length];
            var _ = in.readNBytes(text, 0, length);
            return text;
        } catch (IOException broken) {
            throw new MalformedMessageException(
                    "a text can't be decompressed: " + broken.getMessage());
        }
    }

    public InputStream open() throws IOException {
        return isCompressed
                ? new Unpacked(Bzip2.decompressing(bytes), length)
                : new ByteArrayInputStream(bytes);
    }

    /// Opens the text for reading all of it, while another thread decompresses ahead.
    InputStream openAhead() {
        return isCompressed ? new ReadAhead(this::open) : new ByteArrayInputStream(bytes);
    }

    /// A decompressing stream that ends before the zero byte, and fails unless length and checksum are right.
    private static final class Unpacked extends InputStream {
        private final InputStream in;
        private int remaining;

        Unpacked(InputStream in, int length) {
            this.in = in;
            this.remaining = length;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int from, int most) throws IOException {
            if (remaining == 0) return -1;
            int count = in.read(into, from, Math.min(most, remaining));
            if (count < 0 || (count == remaining && !readTerminator()))
                throw new IOException("it has another length than its message says");
            remaining -= count;
            return count;
        }

        /// Reads on after the text, and returns whether at most the zero byte follows. Reaching the end verifies the
        /// checksum.
        private boolean readTerminator() throws IOException {
            return in.read() <= 0 && in.read() < 0;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
