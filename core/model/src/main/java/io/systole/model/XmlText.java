package io.systole.model;

import java.util.Optional;

/// Escapes XML attribute values exactly as Pacemaker does, because parameter digests and recorded graphs depend on it.
public final class XmlText {
    private XmlText() {}

    public static String escaped(String value) {
        if (isPlain(value)) return value;
        var text = new StringBuilder(value.length() + 16);
        escape(text, value);
        return text.toString();
    }

    /// Returns why this text can't be stored in a CIB, as a clause. XML has no control characters but tabs and line breaks.
    public static Optional<String> obstacle(String text) {
        return text.codePoints()
                .filter(it ->
                        (it < 0x20 && it != '\t' && it != '\n' && it != '\r')
                                || Character.getType(it) == Character.SURROGATE
                                || it == 0xFFFE
                                || it == 0xFFFF)
                .mapToObj("has the character U+%04X, which the CIB can't hold"::formatted)
                .findFirst();
    }

    private static boolean isPlain(String value) {
        for (int i = 0; i < value.length(); i++) if (needsEscape(value.charAt(i))) return false;
        return true;
    }

    /// Escapes `& < > "` by name and control characters as two upper-case hex digits. Apostrophes are not
    /// escaped.
    public static void appendEscaped(StringBuilder text, String value) {
        if (isPlain(value)) text.append(value);
        else escape(text, value);
    }

    /// Escapes as Pacemaker does until 2.1.7. From the first character outside ASCII on, it escapes nothing.
    static void appendOldEscaped(StringBuilder text, String value) {
        int at = 0;
        for (; at < value.length() && value.charAt(at) < 0x80; at++) {
            char c = value.charAt(at);
            switch (c) {
                case '&', '<', '>', '"' -> escape(text, String.valueOf(c));
                case '\'' -> text.append("&apos;");
                case '\t' -> text.append("    ");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                default -> {
                    if (isControl(c)) text.append("\\%03o".formatted((int) c));
                    else text.append(c);
                }
            }
        }
        text.append(value, at, value.length());
    }

    private static void escape(StringBuilder text, String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '&' -> text.append("&amp;");
                case '<' -> text.append("&lt;");
                case '>' -> text.append("&gt;");
                case '"' -> text.append("&quot;");
                default -> {
                    if (isControl(c))
                        text.append("&#x").append(digit(c >> 4)).append(digit(c & 0xF)).append(';');
                    else text.append(c);
                }
            }
        }
    }

    private static boolean needsEscape(char c) {
        return c == '&' || c == '<' || c == '>' || c == '"' || isControl(c);
    }

    private static boolean isControl(char c) {
        return c < 0x20 || c == 0x7F;
    }

    private static char digit(int value) {
        return "0123456789ABCDEF".charAt(value);
    }
}
