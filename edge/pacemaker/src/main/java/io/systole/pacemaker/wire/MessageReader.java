package io.systole.pacemaker.wire;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.systole.model.Limits;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Decodes the IPC messages that arrive on one connection, in either of Pacemaker's header layouts, and reassembles multipart
/// ones.
public final class MessageReader {
    private final Limits limits;

    private ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private int nextPart;
    private int messageNumber;

    /// Whether the present message was refused as too large. Its remaining parts are dropped silently.
    private boolean isRefused;

    public MessageReader() {
        this(Limits.ofMessages(Runtime.getRuntime().maxMemory()));
    }

    public MessageReader(Limits limits) {
        this.limits = limits;
    }

    /// Takes the bytes of one message, or of one part of it.
    ///
    /// @return the message, unless parts of it are still to come
    /// @throws MalformedMessageException if the message is invalid; its earlier parts are discarded
    public Optional<Message> read(byte[] bytes) throws MalformedMessageException {
        if (bytes.length < HeaderLayout.HEADER)
            throw new MalformedMessageException(
                    "%d bytes are too few for a message".formatted(bytes.length));
        var header = ByteBuffer.wrap(bytes).order(LITTLE_ENDIAN);
        // Both layouts have the version 1, but at different offsets.
        if (header.get(HeaderLayout.OLD_VERSION) == 1) return Optional.of(readOld(bytes, header));
        if (header.get(HeaderLayout.VERSION) == 1) return readPart(bytes, header);
        throw new MalformedMessageException("a message of an unknown version");
    }

    /// Reads a message in the layout until Pacemaker 3.0.0, which has no parts, but may be compressed.
    private Message readOld(byte[] bytes, ByteBuffer header) throws MalformedMessageException {
        int flags = header.getInt(HeaderLayout.OLD_FLAGS);
        int length = header.getInt(HeaderLayout.TEXT_LENGTH);
        int compressed = header.getInt(HeaderLayout.COMPRESSED_LENGTH);
        byte[] sent = textOf(bytes, compressed > 0 ? compressed : length);
        if (compressed > 0 && (length < 0 || length > limits.bytes())) throw tooLarge();
        // The header's length includes the zero byte that ends the text.
        var text =
                compressed > 0
                        ? MessageText.compressed(sent, Math.max(0, length - 1))
                        : MessageText.plain(withoutTrailingZeros(sent));
        return new Message(
                header.getInt(HeaderLayout.NUMBER), HeaderLayout.UNTIL_3_0_0, flags, text);
    }

    /// Reads a message, or one part of it, in the layout from Pacemaker 3.0.1 on.
    private Optional<Message> readPart(byte[] bytes, ByteBuffer header)
            throws MalformedMessageException {
        int flags = header.getInt(HeaderLayout.FLAGS);
        int number = header.getInt(HeaderLayout.NUMBER);
        byte[] text = withoutTrailingZeros(textOf(bytes, header.getInt(HeaderLayout.TEXT_LENGTH)));
        if (!MessageFlags.has(flags, MessageFlags.PART)) {
            forgetParts();
            return Optional.of(
                    new Message(number, HeaderLayout.FROM_3_0_1, flags, MessageText.plain(text)));
        }
        int part = Short.toUnsignedInt(header.getShort(HeaderLayout.PART));
        if (part == 0) {
            forgetParts();
            messageNumber = number;
            isRefused = false;
        }
        if (isRefused) return Optional.empty();
        if (parts.size() > limits.bytes() - text.length) {
            forgetParts();
            isRefused = true;
            throw tooLarge();
        }
        if (part != nextPart || number != messageNumber) {
            forgetParts();
            throw new MalformedMessageException(
                    "part %d of message %d has come out of turn".formatted(part, number));
        }
        parts.writeBytes(text);
        nextPart++;
        if (!MessageFlags.has(flags, MessageFlags.LAST_PART)) return Optional.empty();
        byte[] whole = parts.toByteArray();
        forgetParts();
        return Optional.of(
                new Message(number, HeaderLayout.FROM_3_0_1, flags, MessageText.plain(whole)));
    }

    private MalformedMessageException tooLarge() {
        return new MalformedMessageException(
                "a message is " + limits.excess() + ". " + limits.advice());
    }

    private void forgetParts() {
        parts = new ByteArrayOutputStream();
        nextPart = 0;
    }

    private static byte[] textOf(byte[] bytes, int length) throws MalformedMessageException {
        if (length < 0 || length > bytes.length - HeaderLayout.HEADER)
            throw new MalformedMessageException(
                    "a message of %d bytes says that its text has %d"
                            .formatted(bytes.length, Integer.toUnsignedLong(length)));
        byte[] text = new byte[length];
        System.arraycopy(bytes, HeaderLayout.HEADER, text, 0, length);
        return text;
    }

    private static byte[] withoutTrailingZeros(byte[] text) {
        int length = text.length;
        while (length > 0 && text[length - 1] == 0) length--;
        return length == text.length ? text : java.util.Arrays.copyOf(text, length);
    }
}
