package io.systole.cib.xml;

import org.jspecify.annotations.Nullable;

/// Deduplicates short strings while XML is parsed, because a few values make up most of a CIB. Newer strings replace older
/// ones, so the cache stays small.
final class StringCache {
    private static final int MAX_LENGTH = 40;
    private static final int BITS = 13;

    private final @Nullable String[] seen = new String[1 << BITS];

    /// Returns an equal string from the cache, or else the argument, which is then cached if it is short.
    String unique(String text) {
        int length = text.length();
        if (length == 0) return "";
        if (length > MAX_LENGTH) return text;
        int slot = slot(text, length);
        String known = seen[slot];
        if (known != null && known.equals(text)) return known;
        seen[slot] = text;
        return text;
    }

    /// Hashes only a few letters, which is enough for most texts. Hashing all of them would take much of the
    /// reading time.
    private static int slot(String text, int length) {
        int hash = 31 * length + text.charAt(length / 2);
        hash = 31 * hash + text.charAt(length - 1 - length / 4);
        hash = 31 * hash + text.charAt(length - 1);
        return (hash * 0x9E37_79B9) >>> (32 - BITS);
    }
}
