package io.systole.control.text.format;

import io.systole.model.Commands;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Collects paragraphs, and wraps them to a [Display]. Commands are never wrapped, so that they can be copied.
public final class WrappedText {
    /// Matches a word, which is never split. A command in backticks or after a colon is one word, and so is a date with its time.
    private static final Pattern WORD =
            Pattern.compile(
                    "(?<=: )systole (?:(?!\\. | \\(|; )[^\n])*+\\.?|(?:`[^`]*`|(?<=\\d{4}-\\d\\d-\\d\\d) (?=\\d\\d:)|\\S)+");

    private final Display display;
    private final StringBuilder text = new StringBuilder();

    public WrappedText(Display display) {
        this.display = display;
    }

    /// Adds a paragraph with a hanging indent of two columns.
    public WrappedText paragraph(String paragraph) {
        return paragraph("", paragraph);
    }

    /// Adds an indented paragraph, whose further lines are indented by two more columns.
    public WrappedText paragraph(String indent, String paragraph) {
        return wrap(indent, paragraph, indent + "  ");
    }

    /// Adds a paragraph whose further lines align with the text after the label.
    public WrappedText labelled(String label, String paragraph) {
        return wrap(label, paragraph, " ".repeat(label.length()));
    }

    /// Adds each line as a paragraph. A line that is indented or fits is left as it is.
    public WrappedText lines(String lines) {
        for (String line : display.localized(lines).lines().toList()) {
            if (line.startsWith(" ") || line.length() <= display.width()) verbatim(line + "\n");
            else paragraph(line);
        }
        return this;
    }

    private WrappedText wrap(String firstPrefix, String paragraph, String furtherPrefix) {
        var line = new StringBuilder(firstPrefix);
        int prefixLength = firstPrefix.length();
        for (Matcher word = WORD.matcher(display.localized(paragraph)); word.find(); ) {
            if (line.length() > prefixLength
                    && line.length() + 1 + word.group().length() > display.width()) {
                verbatim(line + "\n");
                line = new StringBuilder(furtherPrefix);
                prefixLength = furtherPrefix.length();
            }
            line.append(line.length() > prefixLength ? " " : "").append(word.group());
        }
        return verbatim(line + "\n");
    }

    public WrappedText commands(String indent, List<Commands> steps) {
        display.commands(steps).forEach(it -> verbatim(indent + it + "\n"));
        return this;
    }

    public WrappedText verbatim(String lines) {
        text.append(lines);
        return this;
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
