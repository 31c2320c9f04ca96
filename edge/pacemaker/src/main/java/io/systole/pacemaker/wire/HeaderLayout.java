package io.systole.pacemaker.wire;

import io.systole.model.PacemakerVersion;
import java.util.Optional;

/// The two layouts of the 40-byte header of Pacemaker's IPC messages, by release. A reply has the layout of its request.
///
/// | offset | until 3.0.0 | from 3.0.1 |
/// |---|---|---|
/// | 0, int32 | number of the message | the same; all parts of a message have one number |
/// | 8, int32 | length of everything, with these 40 bytes | the same |
/// | 16, int32 | error: 0 | the same |
/// | 24, uint32 | length of the text when decompressed, with its zero byte | length of this part, with its zero byte |
/// | 28, uint32 | length of the text if it is compressed, else 0 | flags |
/// | 32 | flags, uint32 | version 1, uint8; at 34 the number of the part, uint16 |
/// | 36 | version 1, uint8 | zeros |
public enum HeaderLayout {
    UNTIL_3_0_0,
    FROM_3_0_1;

    static final int HEADER = 40;
    static final int NUMBER = 0;
    static final int TOTAL_LENGTH = 8;
    static final int TEXT_LENGTH = 24;

    // Until 3.0.0
    static final int COMPRESSED_LENGTH = 28;
    static final int OLD_FLAGS = 32;
    static final int OLD_VERSION = 36;

    // From 3.0.1
    static final int FLAGS = 28;
    static final int VERSION = 32;
    static final int PART = 34;

    /// Returns the layout of a release, or the older one if the release is unknown.
    public static HeaderLayout of(Optional<PacemakerVersion> version) {
        return version.filter(PacemakerVersion::sendsMessagesInParts).isPresent()
                ? FROM_3_0_1
                : UNTIL_3_0_0;
    }
}
