package io.systole.control.guest.definition;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import java.io.StringReader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Edits well-formed XML as text. Each change returns a new instance, in which everything else stays as it was written: comments,
/// quotes and layout.
final class XmlText {
    /// Matches a comment, CDATA, a processing instruction or a tag. Group 1 is empty for a start tag, `/` for an end tag,
    /// and absent otherwise.
    private static final Pattern MARKUP =
            Pattern.compile(
                    "(?s)<!--.*?-->|<!\\[CDATA\\[.*?]]>|<\\?.*?\\?>|<(/?)(?:[^>'\"]++|'[^']*+'|\"[^\"]*+\")*+>");

    private static final Pattern ATTRIBUTE =
            Pattern.compile("([^\\s=]+)\\s*=\\s*('[^']*'|\"[^\"]*\")");

    /// Offsets of an element: its start tag ends at `content`, and its end tag begins at `endTag`.
    private record Span(int start, int content, int endTag, int end) {}

    private final String text;
    private final Element root;

    XmlText(String text) {
        this.text = text;
        this.root =
                XmlTreeReader.parse(new StringReader(text), "")
                        .orElseThrow(problem ->
                                new IllegalArgumentException(
                                        "well-formed XML is expected: " + problem.what()));
    }

    String text() {
        return text;
    }

    Element root() {
        return root;
    }

    /// Locates an element in the text. The start tags are in the order of [Element#selfAndDescendants].
    private Span span(Element element) {
        int index = root.selfAndDescendants().toList().indexOf(element);
        Matcher tag = MARKUP.matcher(text);
        // Skip to the start tag with this index, then to the end tag that matches it.
        while (tag.find()) if ("".equals(tag.group(1)) && index-- == 0) break;
        int start = tag.start();
        int content = tag.end();
        if (tag.group().endsWith("/>")) return new Span(start, content, content, content);
        for (int depth = 1; depth > 0 && tag.find(); )
            if ("/".equals(tag.group(1))) depth--;
            else if ("".equals(tag.group(1)) && !tag.group().endsWith("/>")) depth++;
        return new Span(start, content, tag.start(), tag.end());
    }

    private XmlText splice(int from, int to, String inserted) {
        return new XmlText(text.substring(0, from) + inserted + text.substring(to));
    }

    /// Returns the line break and indentation before this offset; empty if other text precedes it on its line.
    private String margin(int offset) {
        int line = text.lastIndexOf('\n', offset);
        if (line < 0 || !text.substring(line, offset).isBlank()) return "";
        return text.substring(line > 0 && text.charAt(line - 1) == '\r' ? line - 1 : line, offset);
    }

    XmlText replacing(Element old, Element replacement) {
        Span span = span(old);
        return splice(span.start, span.end, write(replacement, margin(span.start)));
    }

    XmlText without(Element element) {
        Span span = span(element);
        return splice(span.start - margin(span.start).length(), span.end, "");
    }

    /// Inserts an element after `before`, on a line of its own.
    XmlText inserting(Element before, Element added) {
        Span span = span(before);
        String margin = margin(span.start);
        return splice(span.end, span.end, margin + write(added, margin));
    }

    XmlText appending(Element parent, Element child) {
        return parent.children().isEmpty()
                ? replacing(parent, parent.adding(child))
                : inserting(parent.children().getLast(), child);
    }

    /// Sets an attribute of the element.
    XmlText with(Element element, String name, String value) {
        Span span = span(element);
        Matcher attribute = ATTRIBUTE.matcher(text).region(span.start, span.content);
        while (attribute.find())
            if (attribute.group(1).equals(name))
                return splice(attribute.start(2), attribute.end(2), quoted(value));
        int end = span.content - (span.content == span.end ? "/>" : ">").length();
        return splice(end, end, " " + name + "=" + quoted(value));
    }

    /// Formats an element in libvirt's style.
    ///
    /// @param margin precedes each further line; empty for one line
    static String write(Element element, String margin) {
        var out = new StringBuilder("<" + element.name());
        element.attributes().forEach((name, value) -> out.append(" " + name + "=" + quoted(value)));
        if (element.children().isEmpty() && element.text().isEmpty()) return out + "/>";
        out.append('>').append(escaped(element.text()));
        String inner = margin.isEmpty() ? "" : margin + "  ";
        for (Element child : element.children()) out.append(inner).append(write(child, inner));
        return out + (element.children().isEmpty() ? "" : margin) + "</" + element.name() + ">";
    }

    private static String quoted(String value) {
        return "'"
                + escaped(value).replace("'", "&apos;").replace("\n", "&#10;").replace("\t", "&#9;")
                + "'";
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
