package io.systole.pacemaker.journal;

import io.systole.cib.patch.CibVersion;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// One record of a journal file: length, checksum, time, CIB version and kind, followed by the compressed CIB or patch.
///
/// @param version the CIB's version after the change
/// @param isWhole true for a whole CIB, with which compression restarts; false for a patch to the previous one
@SuppressWarnings("ArrayRecordComponent") // frames are never compared
record Frame(Instant at, CibVersion version, boolean isWhole, byte[] compressed) {
    /// The size of the two leading fields. The length and the checksum cover only the bytes after these fields.
    private static final int PREFIX_SIZE = 4 + 4;

    /// The size of the time, the three numbers of the CIB version, and the byte for `isWhole`.
    private static final int METADATA_SIZE = 8 + 3 * 8 + 1;

    /// Returns the frames of a file, up to the first truncated or damaged one.
    static List<Frame> all(byte[] file) {
        var bytes = ByteBuffer.wrap(file);
        var frames = new ArrayList<Frame>();
        for (var next = read(bytes); next.isPresent(); next = read(bytes)) frames.add(next.get());
        return frames;
    }

    private static Optional<Frame> read(ByteBuffer file) {
        if (file.remaining() < PREFIX_SIZE + METADATA_SIZE) return Optional.empty();
        int length = file.getInt();
        int checksum = file.getInt();
        if (length < METADATA_SIZE
                || length > file.remaining()
                || checksum != checksum(file, length)) return Optional.empty();
        var at = Instant.ofEpochMilli(file.getLong());
        var version = new CibVersion(file.getLong(), file.getLong(), file.getLong());
        boolean isWhole = file.get() == 1;
        byte[] compressed = new byte[length - METADATA_SIZE];
        file.get(compressed);
        return Optional.of(new Frame(at, version, isWhole, compressed));
    }

    ByteBuffer bytes() {
        int length = METADATA_SIZE + compressed.length;
        var bytes = ByteBuffer.allocate(PREFIX_SIZE + length);
        bytes.position(PREFIX_SIZE)
                .putLong(at.toEpochMilli())
                .putLong(version.adminEpoch())
                .putLong(version.epoch())
                .putLong(version.updates())
                .put((byte) (isWhole ? 1 : 0))
                .put(compressed);
        bytes.putInt(0, length).putInt(4, checksum(bytes.position(PREFIX_SIZE), length));
        return bytes.rewind();
    }

    private static int checksum(ByteBuffer bytes, int length) {
        var checksum = new CRC32C();
        checksum.update(bytes.slice(bytes.position(), length));
        return (int) checksum.getValue();
    }
}
