package io.systole.cib.xml;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.xml.Encoding.Source;
import io.systole.model.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.codehaus.stax2.XMLInputFactory2;
import org.codehaus.stax2.XMLStreamReader2;
import org.jspecify.annotations.Nullable;

/// Parses XML into a tree of elements.
///
/// Refuses what an attacker could use: a document type, and with it entities, and input beyond the [Limits]. Comments are kept
/// on request. Processing instructions are dropped, and so is text next to child elements.
public final class XmlTreeReader {

    /// The tree, or the one problem that ended the reading.
    public sealed interface Parsed {
        record Tree(Element root) implements Parsed {}

        record Broken(Problem problem) implements Parsed {}

        /// Returns the root element, or empty if the XML is broken.
        default Optional<Element> tree() {
            return this instanceof Tree(var root) ? Optional.of(root) : Optional.empty();
        }

        default <E extends Exception> Element orElseThrow(Function<Problem, E> failure) throws E {
            return switch (this) {
                case Tree(var root) -> root;
                case Broken(var problem) -> throw failure.apply(problem);
            };
        }
    }

    private XmlTreeReader() {}

    public static Parsed parse(InputStream in, String fileName) {
        return parse(in, fileName, Limits.MAXIMUM);
    }

    public static Parsed parse(InputStream in, String fileName, Limits limits) {
        try {
            return new Parser(fileName, /* keepsComments= */ false, limits)
                    .parse(Encoding.source(in));
        } catch (IOException unreadable) {
            return new Parsed.Broken(XmlErrorText.unreadable(unreadable, fileName));
        }
    }

    /// Keeps the comments between elements, which Pacemaker counts as children in its patches.
    public static Parsed parseWithComments(Reader in, String fileName) {
        return new Parser(fileName, /* keepsComments= */ true, Limits.MAXIMUM)
                .parse(new Source.Text(in));
    }

    public static Parsed parse(Reader in, String fileName) {
        return parse(in, fileName, Limits.MAXIMUM);
    }

    public static Parsed parse(Reader in, String fileName, Limits limits) {
        return new Parser(fileName, /* keepsComments= */ false, limits).parse(new Source.Text(in));
    }

    /// Reads only the root element with its attributes. What follows its start tag is not read, and may be anything.
    public static Optional<Element> head(InputStream in) {
        var parser = new Parser("", /* keepsComments= */ false, Limits.MAXIMUM);
        try {
            var events = Parser.createReader(Encoding.source(in));
            while (parser.openElements.isEmpty()) parser.handle(events, events.next());
            return Optional.of(parser.openElements.getFirst().close());
        } catch (IOException | XMLStreamException | Refusal noXml) {
            return Optional.empty();
        }
    }

    /// Ends the reading. Never leaves this class.
    private static final class Refusal extends Exception {
        private final Problem problem;

        Refusal(Problem problem) {
            super(problem.what());
            this.problem = problem;
        }
    }

    /// An element whose end tag has not been read yet.
    private static final class Open {
        private final String name;
        private final String[] attributes;
        private final int line;
        private final List<Element> children = new ArrayList<>();
        private @Nullable StringBuilder text;

        Open(String name, String[] attributes, int line) {
            this.name = name;
            this.attributes = attributes;
            this.line = line;
        }

        void add(String more) {
            if (text == null) text = new StringBuilder(more.length());
            text.append(more);
        }

        Element close() {
            String kept = children.isEmpty() && text != null ? text.toString() : "";
            return Element.asRead(name, attributes, children, kept.isBlank() ? "" : kept, line);
        }
    }

    private static final class Parser {
        private final String fileName;
        private final boolean keepsComments;
        private final StringCache strings = new StringCache();
        private final List<Open> openElements = new ArrayList<>();
        private @Nullable Element root;
        private final Limits limits;
        private int elementCount;
        private int attributeCount;

        Parser(String fileName, boolean keepsComments, Limits limits) {
            this.limits = limits;
            this.fileName = fileName;
            this.keepsComments = keepsComments;
        }

        Parsed parse(Source source) {
            try {
                var in = createReader(source);
                while (in.hasNext()) handle(in, in.next());
                in.close();
                if (root == null)
                    throw new IllegalStateException("the parser ended without a root element");
                return new Parsed.Tree(root);
            } catch (Refusal refusal) {
                return new Parsed.Broken(refusal.problem);
            } catch (XMLStreamException malformed) {
                return new Parsed.Broken(XmlErrorText.problem(malformed, fileName, innermost()));
            }
        }

        private static XMLStreamReader2 createReader(Source source) throws XMLStreamException {
            return (XMLStreamReader2)
                    switch (source) {
                        case Source.Bytes(var in) -> factory().createXMLStreamReader(in);
                        case Source.Text(var in) -> factory().createXMLStreamReader(in);
                    };
        }

        private void handle(XMLStreamReader2 in, int event) throws Refusal, XMLStreamException {
            switch (event) {
                case XMLStreamConstants.START_ELEMENT ->
                        begin(in, openElements.isEmpty() ? rootLine(in) : line(in));
                case XMLStreamConstants.END_ELEMENT -> end();
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> {
                    if (!openElements.isEmpty() && openElements.getLast().children.isEmpty()) {
                        openElements.getLast().add(in.getText());
                    }
                }
                case XMLStreamConstants.COMMENT -> {
                    if (keepsComments && !openElements.isEmpty())
                        openElements
                                .getLast()
                                .children
                                .add(Element.comment(in.getText(), line(in)));
                }
                case XMLStreamConstants.DTD ->
                        throw new Refusal(
                                Problem.refusal(
                                        fileName,
                                        line(in),
                                        "a document type (<!DOCTYPE>) is not allowed, nor are entities of its own",
                                        "Remove it; a CIB needs none."));
                case XMLStreamConstants.ENTITY_REFERENCE ->
                        throw new Refusal(
                                XmlErrorText.unknownEntity(in.getLocalName(), fileName, line(in)));
                default -> {}
            }
        }

        /// Returns the line on which the event begins.
        private static int line(XMLStreamReader in) {
            return Math.max(1, in.getLocation().getLineNumber());
        }

        /// Returns the line of the root element. The parser does not count blank lines before the root. So if anything precedes
        /// the root, this returns the line on which the root's start tag ends.
        private static int rootLine(XMLStreamReader2 in) {
            // The version is null if there is no XML declaration.
            boolean nothingPrecedes = line(in) == 1 && in.getVersion() == null;
            int end = in.getLocationInfo().getCurrentLocation().getLineNumber();
            return nothingPrecedes ? line(in) : Math.max(line(in), end);
        }

        private void begin(XMLStreamReader in, int line) throws Refusal {
            if (openElements.size() >= Limits.XML_DEPTH) {
                throw new Refusal(
                        Problem.refusal(
                                fileName,
                                line,
                                "elements are nested more than " + Limits.XML_DEPTH + " deep",
                                "A CIB needs about ten."));
            }
            int namespaces = in.getNamespaceCount();
            int count = in.getAttributeCount();
            attributeCount += namespaces + count;
            if (++elementCount > limits.elements() || attributeCount > limits.attributes())
                throw new Refusal(
                        Problem.refusal(
                                fileName,
                                line,
                                "there are more than %d elements or %d attributes"
                                        .formatted(limits.elements(), limits.attributes()),
                                limits.advice()));
            // Names and values alternate. Namespace declarations are kept as attributes.
            String[] attributes = new String[2 * (namespaces + count)];
            int at = 0;
            for (int i = 0; i < namespaces; i++) {
                attributes[at++] = namespace(in.getNamespacePrefix(i));
                attributes[at++] =
                        strings.unique(Objects.requireNonNullElse(in.getNamespaceURI(i), ""));
            }
            for (int i = 0; i < count; i++) {
                attributes[at++] = name(in.getAttributePrefix(i), in.getAttributeLocalName(i));
                attributes[at++] = strings.unique(in.getAttributeValue(i));
            }
            openElements.add(new Open(name(in.getPrefix(), in.getLocalName()), attributes, line));
        }

        private static String namespace(@Nullable String prefix) {
            return prefix == null || prefix.isEmpty() ? "xmlns" : "xmlns:" + prefix;
        }

        private void end() {
            Element done = openElements.removeLast().close();
            if (openElements.isEmpty()) root = done;
            else openElements.getLast().children.add(done);
        }

        private static String name(@Nullable String prefix, String local) {
            return prefix == null || prefix.isEmpty() ? local : prefix + ":" + local;
        }

        private static XMLInputFactory factory() {
            var factory = new InputFactoryImpl();
            factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
            factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
            // With lazy parsing, an error would be reported only when the text is requested, with
            // the wrong line.
            factory.setProperty(XMLInputFactory2.P_LAZY_PARSING, false);
            return factory;
        }

        private Optional<XmlErrorText.OpenTag> innermost() {
            if (openElements.isEmpty()) return Optional.empty();
            return Optional.of(
                    new XmlErrorText.OpenTag(
                            openElements.getLast().name, openElements.getLast().line));
        }
    }
}
