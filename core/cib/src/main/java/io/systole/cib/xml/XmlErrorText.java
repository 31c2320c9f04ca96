package io.systole.cib.xml;

import io.systole.cib.Problem;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;

/// Turns errors of the XML parser into messages that an administrator understands. Unknown errors keep the
/// parser's message. The kind of error is recognized by the wording of that message.
final class XmlErrorText {
    private static final Pattern POSITION_SUFFIX = Pattern.compile("(?s)\\s+at \\[row.*$");
    private static final Pattern NOT_CLOSED = Pattern.compile("Unexpected end tag: expected");
    private static final Pattern END_OF_INPUT = Pattern.compile("(?i)unexpected end-of-input");
    private static final Pattern UNKNOWN_ENTITY = Pattern.compile("ENTITY_REFERENCE \\(([^)]*)\\)");
    private static final Pattern NOT_IN_A_NAME =
            Pattern.compile("[^\\w.:-]", Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern GIVEN_TWICE =
            Pattern.compile("Duplicate attributes? \"([^\"]*)\"");
    private static final Pattern UNBOUND = Pattern.compile("[Uu]nbound namespace prefix '([^']*)'");

    /// Matches the parser's errors for bytes that are not UTF-8. The parser decodes some such bytes to illegal characters, and
    /// then reports those characters: the codes from 128 to 299, and the surrogates (0xd800 and above).
    private static final Pattern NOT_UTF_8 =
            Pattern.compile(
                    "Invalid UTF-8|Illegal XML character .*code (12[89]|1[3-9]\\d|2\\d\\d|5[5-7]\\d{3} / 0xd)");

    /// The innermost element that has no end tag yet.
    record OpenTag(String name, int line) {}

    private XmlErrorText() {}

    static Problem problem(XMLStreamException malformed, String file, Optional<OpenTag> open) {
        String message = message(malformed);
        int line = malformed.getLocation() == null ? 0 : malformed.getLocation().getLineNumber();

        if (malformed.getCause() instanceof IOException unreadable)
            return unreadable(unreadable, file);
        if (NOT_UTF_8.matcher(message).find()) return wrongEncoding(file, line);
        if (message.contains("End-of-input in prolog"))
            return Problem.refusal(file, 0, "the file is empty", "");
        if (message.contains("in prolog") && open.isEmpty()) {
            return Problem.refusal(file, line, "this is not XML", "A CIB begins with '<cib'.");
        }
        if (NOT_CLOSED.matcher(message).find()) return notClosed(file, line, open);
        if (END_OF_INPUT.matcher(message).find()) return cutOff(file, line, open);
        var entity = UNKNOWN_ENTITY.matcher(message);
        if (entity.find()) return unknownEntity(entity.group(1), file, line);
        if (message.contains("Invalid name start character")) {
            return Problem.refusal(
                    file,
                    line,
                    "no name follows '&' or '<'",
                    "A plain '&' is written '&amp;', a plain '<' is written '&lt;'.");
        }
        var twice = GIVEN_TWICE.matcher(message);
        if (twice.find()) {
            return Problem.refusal(
                    file, line, "the attribute '" + twice.group(1) + "' is given twice", "");
        }
        var prefix = UNBOUND.matcher(message);
        if (prefix.find()) {
            return Problem.refusal(
                    file,
                    line,
                    "the prefix '" + prefix.group(1) + ":' is not declared",
                    "A CIB needs no prefixes.");
        }
        if (message.contains("Second root element") || message.contains("in epilog")) {
            return Problem.refusal(
                    file,
                    line,
                    "something follows the end of the document",
                    "A CIB is one element.");
        }
        return Problem.refusal(file, line, "this is not well-formed XML: " + message, "");
    }

    private static String message(XMLStreamException malformed) {
        String message = Optional.ofNullable(malformed.getMessage()).orElse("");
        return POSITION_SUFFIX.matcher(message).replaceFirst("");
    }

    static Problem unreadable(IOException unreadable, String file) {
        return switch (unreadable) {
            case UnsupportedEncodingException unknown ->
                    Problem.refusal(
                            file,
                            1,
                            "there is no encoding '" + unknown.getMessage() + "'",
                            "UTF-8 is usual.");
            case CharacterCodingException _ -> wrongEncoding(file, 0);
            default ->
                    Problem.refusal(
                            file, 0, "the file can't be read: " + unreadable.getMessage(), "");
        };
    }

    private static Problem wrongEncoding(String file, int line) {
        return Problem.refusal(
                file,
                line,
                "the file is not text in the encoding it declares",
                "Where it declares none, UTF-8 is meant.");
    }

    /// @param name the text between '&' and the next ';', which may be far away if the '&' is only missing its escape
    static Problem unknownEntity(String name, String file, int line) {
        String word = name + ";";
        var end = NOT_IN_A_NAME.matcher(name);
        if (end.find()) word = name.substring(0, end.start()) + "…";
        return Problem.refusal(
                file,
                line,
                "the entity '&" + word + "' is not known",
                "A plain '&' is written '&amp;'.");
    }

    private static Problem cutOff(String file, int line, Optional<OpenTag> open) {
        String what =
                open.map(tag ->
                                "the document ends before <%s> of line %d is closed"
                                        .formatted(tag.name, tag.line))
                        .orElse("the document is incomplete");
        return Problem.refusal(
                file, line, what, "It seems to be cut off. Copy the whole file again.");
    }

    private static Problem notClosed(String file, int line, Optional<OpenTag> open) {
        String what =
                open.map(tag -> "<%s> of line %d is not closed".formatted(tag.name, tag.line))
                        .orElse("an element is not closed");
        String advice =
                open.map(tag -> "Maybe '</%s>' is missing or misspelled.".formatted(tag.name))
                        .orElse("");
        return Problem.refusal(file, line, what, advice);
    }
}
