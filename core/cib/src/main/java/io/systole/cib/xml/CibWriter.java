package io.systole.cib.xml;

import io.systole.cib.document.Element;
import io.systole.model.XmlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/// Writes an element tree as XML: two spaces for each level, one line for each tag, no XML declaration.
///
/// Reading the text and writing it again gives the same text.
public final class CibWriter {
    private CibWriter() {}

    public static String write(Element root) {
        var text = new StringBuilder();
        try {
            write(root, text);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to a StringBuilder has failed", impossible);
        }
        return text.toString();
    }

    public static void write(Element root, Appendable out) throws IOException {
        write(root, 0, out);
    }

    private static void write(Element element, int level, Appendable out) throws IOException {
        indent(level, out);
        if (element.isComment()) {
            out.append("<!--").append(element.text()).append("-->\n");
            return;
        }
        out.append('<').append(element.name());
        for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
            out.append(' ').append(attribute.getKey()).append("=\"");
            escape(attribute.getValue(), out);
            out.append('"');
        }
        if (!element.children().isEmpty()) {
            out.append(">\n");
            for (Element child : element.children()) write(child, level + 1, out);
            indent(level, out);
            end(element, out);
        } else if (!element.text().isEmpty()) {
            out.append('>');
            escapeText(element.text(), out);
            end(element, out);
        } else {
            out.append("/>\n");
        }
    }

    private static void end(Element element, Appendable out) throws IOException {
        out.append("</").append(element.name()).append(">\n");
    }

    private static void indent(int level, Appendable out) throws IOException {
        for (int i = 0; i < level; i++) out.append("  ");
    }

    private static void escape(String value, Appendable out) throws IOException {
        out.append(XmlText.escaped(value));
    }

    /// Unlike in attributes, line breaks, tabs and quotation marks are not escaped between tags.
    private static void escapeText(String text, Appendable out) throws IOException {
        int done = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c != '\n' && c != '\t' && c != '"') continue;
            escape(text.substring(done, i), out);
            out.append(c);
            done = i + 1;
        }
        escape(text.substring(done), out);
    }
}
