package io.systole.pacemaker.wire;

/// A whole text from another process, put together.
///
/// @param number which a receipt repeats
public record Message(int number, Layout layout, int flags, MessageText text) {
    public boolean wantsReceipt() {
        return Flags.has(flags, Flags.WANTS_RECEIPT);
    }
}
