package io.systole.pacemaker.wire;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.libbz2.Bzip2;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Encodes XML as IPC messages of Pacemaker. A text that exceeds the receiver's buffer is compressed or split, depending on the
/// header layout.
@SuppressWarnings("ByteBufferBackingArray") // each is allocated here
public final class MessageWriter {
    /// The length of the zero byte that ends each text.
    private static final int ZERO_BYTE = 1;

    /// From 3.0.1 on a client reads no more than this at once, however large its buffer is.
    private static final int LARGEST_PART = 128 * 1024;

    /// The bzip2 block size, as in the messages of Pacemaker's daemons.
    private static final int BLOCK_SIZE = 4;

    private MessageWriter() {}

    /// Encodes an event: a message that is sent to a client asynchronously.
    ///
    /// @param number     the same for all parts of one text, another one for the next text
    /// @param bufferSize how many bytes the client can take at once
    public static List<byte[]> event(HeaderLayout layout, int number, String text, int bufferSize) {
        return encode(layout, number, MessageFlags.EVENT, text, bufferSize);
    }

    /// Encodes a request for which the client awaits a response.
    public static List<byte[]> requestWithReceipt(
            HeaderLayout layout, int number, String text, int bufferSize) {
        return encode(layout, number, MessageFlags.WANTS_RECEIPT, text, bufferSize);
    }

    /// Encodes a request that needs no receipt.
    public static List<byte[]> request(
            HeaderLayout layout, int number, String text, int bufferSize) {
        return encode(layout, number, /* flags= */ 0, text, bufferSize);
    }

    private static List<byte[]> encode(
            HeaderLayout layout, int number, int flags, String text, int bufferSize) {
        byte[] bytes = text.getBytes(UTF_8);
        return switch (layout) {
            case UNTIL_3_0_0 -> List.of(encodeOldLayout(number, flags, bytes, bufferSize));
            case FROM_3_0_1 -> parts(number, flags, bytes, Math.min(bufferSize, LARGEST_PART));
        };
    }

    /// Encodes the receipt for a message whose sender waits for one.
    public static byte[] receipt(Message message) {
        byte[] text = "<ack/>".getBytes(UTF_8);
        return switch (message.layout()) {
            case UNTIL_3_0_0 ->
                    encodeOldLayout(message.number(), /* flags= */ 0, text, Integer.MAX_VALUE);
            case FROM_3_0_1 -> part(message.number(), /* flags= */ 0, /* index= */ 0, text);
        };
    }

    private static byte[] encodeOldLayout(int number, int flags, byte[] text, int bufferSize) {
        int length = text.length + ZERO_BYTE;
        boolean fits = length <= bufferSize - HeaderLayout.HEADER;
        byte[] body = fits ? text : compressed(text);
        var message = message(number, fits ? length : body.length);
        message.putInt(HeaderLayout.TEXT_LENGTH, length);
        message.putInt(HeaderLayout.COMPRESSED_LENGTH, fits ? 0 : body.length);
        message.putInt(HeaderLayout.OLD_FLAGS, fits ? flags : flags | MessageFlags.COMPRESSED);
        message.put(HeaderLayout.OLD_VERSION, (byte) 1);
        return message.put(HeaderLayout.HEADER, body).array();
    }

    private static List<byte[]> parts(int number, int flags, byte[] text, int bufferSize) {
        int maxPartLength = bufferSize - HeaderLayout.HEADER - ZERO_BYTE;
        if (text.length <= maxPartLength) return List.of(part(number, flags, /* index= */ 0, text));
        var parts = new ArrayList<byte[]>();
        for (int from = 0; from < text.length; from += maxPartLength) {
            int to = Math.min(from + maxPartLength, text.length);
            int partFlags =
                    to == text.length
                            ? MessageFlags.PART | MessageFlags.LAST_PART
                            : MessageFlags.PART;
            byte[] piece = Arrays.copyOfRange(text, from, to);
            parts.add(part(number, flags | partFlags, parts.size(), piece));
        }
        return List.copyOf(parts);
    }

    private static byte[] part(int number, int flags, int index, byte[] text) {
        var message = message(number, text.length + ZERO_BYTE);
        message.putInt(HeaderLayout.TEXT_LENGTH, text.length + ZERO_BYTE);
        message.putInt(HeaderLayout.FLAGS, flags);
        message.put(HeaderLayout.VERSION, (byte) 1);
        message.putShort(HeaderLayout.PART, (short) index);
        return message.put(HeaderLayout.HEADER, text).array();
    }

    /// Allocates a message, and fills in the header fields that both layouts share.
    private static ByteBuffer message(int number, int bodyLength) {
        int length = HeaderLayout.HEADER + bodyLength;
        return ByteBuffer.allocate(length)
                .order(LITTLE_ENDIAN)
                .putInt(HeaderLayout.NUMBER, number)
                .putInt(HeaderLayout.TOTAL_LENGTH, length);
    }

    private static byte[] compressed(byte[] text) {
        var compressed = new ByteArrayOutputStream(text.length / 8);
        try (var out = Bzip2.compressing(compressed, BLOCK_SIZE)) {
            out.write(text);
            out.write(0);
        } catch (IOException impossible) {
            throw new UncheckedIOException("memory refused to be written to", impossible);
        }
        return compressed.toByteArray();
    }
}
