package io.systole.cli.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Optional;
import java.util.regex.Pattern;

/// A CIB extracted from surrounding text, such as a shell prompt or a mail. Its lines keep their original numbers.
@SuppressWarnings("ArrayRecordComponent") // too large to be copied
public record PastedCib(byte[] bytes, int firstLine, int lastLine) {
    private static final Pattern START = Pattern.compile("<cib[\\s>]++[\\w:-]++\\s*+=");
    private static final String END = "</cib>";

    static boolean hasStart(byte[] head) {
        return START.matcher(new String(head, ISO_8859_1)).find();
    }

    static boolean hasSeveral(String text) {
        return START.matcher(text).results().limit(2).count() > 1;
    }

    /// Extracts the CIB; empty unless there is exactly one CIB, with some text around it that is not XML.
    public static Optional<PastedCib> of(byte[] written) {
        // Latin-1 maps each byte to one character, which preserves the encoding.
        String text = new String(written, ISO_8859_1);
        var start = START.matcher(text);
        if (!start.find() || hasSeveral(text)) return Optional.empty();
        // If the text begins as XML, keep that beginning, which may be an XML declaration.
        int from = text.startsWith("<") ? 0 : start.start();
        int end = text.indexOf(END, from);
        int to = end < 0 ? text.length() : end + END.length();
        String before = text.substring(0, from);
        String after = text.substring(to).strip();
        if (before.isBlank() && (after.isEmpty() || after.startsWith("<"))) return Optional.empty();
        String document = text.substring(from, to);
        // Remove the "> " with which a mail quotes each line.
        String quote = before.substring(before.lastIndexOf('\n') + 1).stripTrailing();
        if (quote.matches("[> ]++")) document = document.replace("\n" + quote, "\n");
        // Empty lines replace the skipped text, so that errors name the original line numbers.
        int skipped = lineBreaks(before);
        return Optional.of(
                new PastedCib(
                        ("\n".repeat(skipped) + document).getBytes(ISO_8859_1),
                        skipped + 1,
                        skipped + 1 + lineBreaks(document)));
    }

    private static int lineBreaks(String text) {
        return (int) text.chars().filter(c -> c == '\n').count();
    }
}
