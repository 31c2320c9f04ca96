package io.systole.cli.files;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.HexFormat;

/// The compression or archive format of a file, detected by its magic bytes and not by its name.
public enum CompressionFormat {
    GZIP(0, "1f8b"),
    BZIP2(0, "425a68"),
    XZ(0, "fd377a585a"),
    ZSTD(0, "28b52ffd"),
    ZIP(0, "504b0304"),
    TAR(257, "757374617200"),
    GNU_TAR(257, "7573746172202000"),
    PLAIN(0, "");

    private static final int HEAD = 512;

    private final int offset;
    private final String mark;

    CompressionFormat(int offset, String mark) {
        this.offset = offset;
        this.mark = mark;
    }

    /// Detects the format without consuming the stream.
    public static CompressionFormat of(BufferedInputStream in) throws IOException {
        in.mark(HEAD);
        String head = HexFormat.of().formatHex(in.readNBytes(HEAD));
        in.reset();
        for (CompressionFormat format : values())
            if (head.startsWith(format.mark, 2 * format.offset)) return format;
        return PLAIN;
    }
}
