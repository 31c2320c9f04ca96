package io.systole.cli.files;

import io.systole.model.Limits;
import java.io.IOException;
import java.io.InputStream;

/// Limits the bytes and entries extracted from one file, including nested archives, to guard against decompression bombs.
final class UnpackingBudget {
    /// Thrown when a limit is exceeded. It aborts the reading of the whole file.
    static final class Spent extends IOException {
        private static final long serialVersionUID = 1;

        Spent(String excess) {
            super("it holds more than " + excess + ". Extract the CIB first");
        }
    }

    private long bytes;
    private int entries;

    /// @param size as the archive declares it
    void admitEntry(long size) throws Spent {
        if (++entries > Limits.ARCHIVE_ENTRIES) throw new Spent(Limits.ARCHIVE_ENTRIES + " files");
        require(size);
    }

    private void require(long more) throws Spent {
        if (more > Limits.ARCHIVE_BYTES - bytes)
            throw new Spent(Limits.ARCHIVE_BYTES / 1_000_000_000 + " GB");
    }

    /// Returns a stream that counts its bytes against the budget. Closing it leaves the given stream open.
    InputStream counting(InputStream unpacked) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = readNBytes(1);
                return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int from, int most) throws IOException {
                int count = unpacked.read(into, from, most);
                require(count);
                bytes += Math.max(count, 0);
                return count;
            }
        };
    }
}
