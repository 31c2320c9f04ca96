package io.systole.host.network;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;

/// The content of an Ethernet frame by which hosts test a network. Guests see it, so it has only hashes of the names. During an
/// upgrade, hosts of two releases exchange it.
///
/// @param sender the hash of its host's name
/// @param nonce  of the question, which the answer repeats
record TestFrame(boolean isAnswer, int network, int sender, long nonce) {
    /// IEEE 802 reserves it for local use.
    static final short ETHER_TYPE = (short) 0x88B5;

    static final int TYPE_OFFSET = 12;
    static final int SIZE = 64;
    static final String BROADCAST = "ff:ff:ff:ff:ff:ff";
    private static final short VLAN_TAG = (short) 0x8100;

    /// `systole1` in ASCII.
    private static final long MAGIC = 0x7379_7374_6f6c_6531L;

    private static final int MIN_SIZE = 40;
    private static final HexFormat ADDRESS = HexFormat.ofDelimiter(":");

    /// @param tag 0 for none
    byte[] encode(String to, String from, int tag) {
        ByteBuffer frame =
                ByteBuffer.allocate(SIZE).put(ADDRESS.parseHex(to)).put(ADDRESS.parseHex(from));
        if (tag > 0) frame.putShort(VLAN_TAG).putShort((short) tag);
        return frame.putShort(ETHER_TYPE)
                .putLong(MAGIC)
                .put((byte) (isAnswer ? 1 : 0))
                .putInt(network)
                .putInt(sender)
                .putLong(nonce)
                .array();
    }

    /// The kernel has removed the tag.
    static Optional<TestFrame> decode(byte[] bytes) {
        if (bytes.length < MIN_SIZE) return Optional.empty();
        ByteBuffer frame = ByteBuffer.wrap(bytes).position(TYPE_OFFSET);
        return frame.getShort() == ETHER_TYPE && frame.getLong() == MAGIC
                ? Optional.of(
                        new TestFrame(
                                frame.get() != 0, frame.getInt(), frame.getInt(), frame.getLong()))
                : Optional.empty();
    }

    static String source(byte[] frame) {
        return ADDRESS.formatHex(frame, TYPE_OFFSET / 2, TYPE_OFFSET);
    }
}
