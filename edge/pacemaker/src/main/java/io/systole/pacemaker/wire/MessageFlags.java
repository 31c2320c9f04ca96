package io.systole.pacemaker.wire;

/// The flag bits in the header of Pacemaker's IPC messages.
final class MessageFlags {
    /// The text is compressed by bzip2; only until 3.0.0.
    static final int COMPRESSED = 0x1;

    /// The client waits for a receipt before it continues.
    static final int WANTS_RECEIPT = 0x200;

    /// An event: a message that the client is not blocked on.
    static final int EVENT = 0x10000;

    /// One part of several; only from 3.0.1.
    static final int PART = 0x80000;

    static final int LAST_PART = 0x100000;

    private MessageFlags() {}

    static boolean has(int flags, int flag) {
        return (flags & flag) != 0;
    }
}
