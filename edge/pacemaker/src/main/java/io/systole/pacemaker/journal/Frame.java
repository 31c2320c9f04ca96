package io.systole.pacemaker.journal;

import io.systole.cib.patch.CibVersion;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// A text in a file: its length, checksum, time, version and kind, and then the compressed text.
///
/// @param version of the document after the change
/// @param isWhole a whole document, with which compression restarts; else a patch for the one before
@SuppressWarnings("ArrayRecordComponent") // frames are never compared
record Frame(Instant at, CibVersion version, boolean isWhole, byte[] compressed) {
    /// Length and checksum, which count neither themselves nor each other.
    private static final int START = 4 + 4;

    private static final int FACTS = 8 + 3 * 8 + 1;

    /// Those of a file, up to where its writing was cut off.
    static List<Frame> all(byte[] file) {
        var bytes = ByteBuffer.wrap(file);
        var frames = new ArrayList<Frame>();
        for (var next = read(bytes); next.isPresent(); next = read(bytes)) frames.add(next.get());
        return frames;
    }

    private static Optional<Frame> read(ByteBuffer file) {
        if (file.remaining() < START + FACTS) return Optional.empty();
        int length = file.getInt();
        int checksum = file.getInt();
        if (length < FACTS || length > file.remaining() || checksum != checksum(file, length))
            return Optional.empty();
        var at = Instant.ofEpochMilli(file.getLong());
        var version = new CibVersion(file.getLong(), file.getLong(), file.getLong());
        boolean isWhole = file.get() == 1;
        byte[] compressed = new byte[length - FACTS];
        file.get(compressed);
        return Optional.of(new Frame(at, version, isWhole, compressed));
    }

    ByteBuffer bytes() {
        int length = FACTS + compressed.length;
        var bytes = ByteBuffer.allocate(START + length);
        bytes.position(START)
                .putLong(at.toEpochMilli())
                .putLong(version.adminEpoch())
                .putLong(version.epoch())
                .putLong(version.updates())
                .put((byte) (isWhole ? 1 : 0))
                .put(compressed);
        bytes.putInt(0, length).putInt(4, checksum(bytes.position(START), length));
        return bytes.rewind();
    }

    private static int checksum(ByteBuffer bytes, int length) {
        var checksum = new CRC32C();
        checksum.update(bytes.slice(bytes.position(), length));
        return (int) checksum.getValue();
    }
}
