package io.systole.pacemaker.wire;

/// What a message says of itself, as bits.
final class MessageFlags {
    /// The text is compressed by bzip2; only until 3.0.0.
    static final int COMPRESSED = 0x1;

    /// The client waits for a receipt before it continues.
    static final int WANTS_RECEIPT = 0x200;

    /// An answer that the client has not been waiting for.
    static final int EVENT = 0x10000;

    /// One part of several; only from 3.0.1.
    static final int PART = 0x80000;

    static final int LAST_PART = 0x100000;

    private MessageFlags() {}

    static boolean has(int flags, int flag) {
        return (flags & flag) != 0;
    }
}
