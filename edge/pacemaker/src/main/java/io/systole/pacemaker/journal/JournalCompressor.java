package io.systole.pacemaker.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/// Compresses and decompresses the frames of a journal as one deflate stream, because successive patches are much alike.
final class JournalCompressor implements AutoCloseable {
    // `true` selects raw deflate data, without zlib's header and checksum.
    private final Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, true);
    private final Inflater inflater = new Inflater(true);
    private final byte[] buffer = new byte[16 * 1024];

    /// Compresses one frame, and flushes it so that it can be read without the frames that follow.
    ///
    /// @param isFirst whether to restart the stream
    byte[] compress(String text, boolean isFirst) {
        if (isFirst) deflater.reset();
        deflater.setInput(text.getBytes(UTF_8));
        var compressed = new ByteArrayOutputStream();
        int length;
        do {
            length = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
            compressed.write(buffer, 0, length);
        } while (length == buffer.length);
        return compressed.toByteArray();
    }

    /// Frames must be decompressed in the order in which they were compressed.
    String decompress(byte[] compressed, boolean isFirst) throws DataFormatException {
        if (isFirst) inflater.reset();
        inflater.setInput(compressed);
        var text = new ByteArrayOutputStream();
        int length;
        do {
            length = inflater.inflate(buffer);
            text.write(buffer, 0, length);
        } while (length > 0);
        return text.toString(UTF_8);
    }

    @Override
    public void close() {
        deflater.end();
        inflater.end();
    }
}
