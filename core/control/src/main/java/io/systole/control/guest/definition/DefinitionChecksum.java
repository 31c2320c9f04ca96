package io.systole.control.guest.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

/// Computes the checksum by which hosts compare their copies of a VM definition: POSIX `cksum` of the text without comments and
/// white space. Hosts of different releases must agree on it.
public final class DefinitionChecksum {
    private static final int POLYNOMIAL = 0x04C11DB7;

    private DefinitionChecksum() {}

    public static String of(String text) {
        byte[] bytes =
                text.replaceAll("(?md)^[ \\t]*#.*", "")
                        .replace('\n', ' ')
                        .replaceAll("[\"']+", "'")
                        .replaceAll("(?s)<!--.*?-->", "")
                        .replaceAll("[ \\t]", "")
                        .getBytes(UTF_8);
        int sum = 0;
        for (byte it : bytes) sum = adding(sum, it);
        // `cksum` appends the length, the lowest byte first.
        for (int length = bytes.length; length != 0; length >>>= 8) sum = adding(sum, length);
        return Integer.toUnsignedString(~sum);
    }

    private static int adding(int sum, int octet) {
        int next = sum ^ (octet << 24);
        for (int bit = 0; bit < 8; bit++) next = (next << 1) ^ (next < 0 ? POLYNOMIAL : 0);
        return next;
    }
}
