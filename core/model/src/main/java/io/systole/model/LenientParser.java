package io.systole.model;

import java.util.Optional;
import java.util.OptionalLong;

/// Parses numbers and truth values as Pacemaker does.
///
/// Lenient on purpose, because existing configurations depend on it: `12abc` is 12.
public final class LenientParser {
    /// A number with this many digits always fits into 64 bits.
    private static final int SAFE_DIGITS = 18;

    private LenientParser() {}

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /// Reads optional white space, an optional sign and at least one digit; what follows is ignored. A number
    /// beyond 64 bits is clipped. Empty if there are no digits.
    public static OptionalLong integer(String text) {
        return integer(text, 0, text.length());
    }

    /// Like [#integer(String)], for a part of a text.
    public static OptionalLong integer(String text, int from, int end) {
        int at = from;
        char next = at < end ? text.charAt(at) : 0;
        boolean negative = false;
        if (!isDigit(next)) {
            while (at < end && Character.isWhitespace(next))
                next = ++at < end ? text.charAt(at) : 0;
            negative = next == '-';
            if (negative || next == '+') next = ++at < end ? text.charAt(at) : 0;
        }
        int digits = at;
        long value = 0;
        boolean clipped = false;
        while (isDigit(next)) {
            int digit = next - '0';
            if (at - digits >= SAFE_DIGITS && value > (Long.MAX_VALUE - digit) / 10) clipped = true;
            else value = value * 10 + digit;
            next = ++at < end ? text.charAt(at) : 0;
        }
        if (at == digits) return OptionalLong.empty();
        if (clipped) return OptionalLong.of(negative ? Long.MIN_VALUE : Long.MAX_VALUE);
        return OptionalLong.of(negative ? -value : value);
    }

    /// Reads `true on yes y 1` and `false off no n 0`, in any case. Empty for any other text.
    public static Optional<Boolean> bool(String text) {
        return switch (text.toLowerCase(java.util.Locale.ROOT)) {
            case "true", "on", "yes", "y", "1" -> Optional.of(true);
            case "false", "off", "no", "n", "0" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /// Returns whether the text means true; false if it is not a truth value.
    public static boolean isTrue(String text) {
        return bool(text).orElse(false);
    }

    /// Reads an integer. The result is `minimum` if the text has no digits or a smaller number.
    public static int atLeast(String text, int minimum) {
        long value = integer(text).orElse(minimum);
        return Math.clamp(value, minimum, Integer.MAX_VALUE);
    }

    /// Reads a percentage from 1 to 100, with or without `%`.
    public static Optional<Integer> percent(String text) {
        return Optional.of(text.strip())
                .filter(it -> it.matches("([1-9]\\d?|100)%?"))
                .map(it -> Integer.valueOf(it.replace("%", "")));
    }
}
