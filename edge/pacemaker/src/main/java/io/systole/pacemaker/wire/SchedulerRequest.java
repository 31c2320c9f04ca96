package io.systole.pacemaker.wire;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.model.Limits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// What the controller wants to know: what is to be done in the cluster of this document?
///
/// @param task       which the answer repeats
/// @param type       which the answer repeats
/// @param reference  by which the controller recognises the answer
/// @param version    the feature set of the controller
/// @param sender     which daemon gets the answer
/// @param document   the whole CIB, configuration and status
public record SchedulerRequest(
        String task,
        String type,
        String reference,
        String version,
        String sender,
        Element document) {
    private static final String CALCULATE = "pe_calc";

    /// What became of a message.
    public sealed interface Reading {
        record Asked(SchedulerRequest question) implements Reading {}

        /// No request for a scheduler: to be passed over.
        record Unrelated() implements Reading {}

        record Unreadable(String why) implements Reading {}

        /// A request whose document Systole can't parse, though Pacemaker may.
        ///
        /// @param request with an empty document
        record Unparsed(SchedulerRequest request, InputStream document, String why)
                implements Reading {}
    }

    /// Looks at the first tag only.
    public static boolean isAsked(Message message) {
        return envelope(message).isPresent();
    }

    private static Optional<Element> envelope(Message message) {
        try (var in = message.text().open()) {
            return XmlTreeReader.head(in).filter(SchedulerRequest::isForUs);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    private static boolean isForUs(Element root) {
        return root.attribute("crm_task", "").equals(CALCULATE)
                && root.attribute("subt", "request").equals("request")
                && root.attribute("crm_sys_to", "pengine").equals("pengine");
    }

    public static Reading read(Message message) {
        var limits = Limits.ofDocuments(Runtime.getRuntime().maxMemory());
        if (message.text().length() > limits.bytes())
            return unparsed(message, "it is " + limits.excess());
        try (var in = message.text().openAhead()) {
            return switch (XmlTreeReader.parse(in, "the question", limits)) {
                case XmlTreeReader.Parsed.Broken(var problem) -> unparsed(message, problem.what());
                case XmlTreeReader.Parsed.Tree(var root) -> read(root);
            };
        } catch (IOException unclosed) {
            return new Reading.Unreadable(unclosed.toString());
        }
    }

    private static Reading unparsed(Message message, String why) {
        var envelope = envelope(message);
        byte[] text;
        try {
            text = message.text().whole();
        } catch (MalformedMessageException damaged) {
            return new Reading.Unreadable(String.valueOf(damaged.getMessage()));
        }
        String bytes = new String(text, StandardCharsets.ISO_8859_1);
        int from = bytes.indexOf("<cib ");
        int to = bytes.lastIndexOf("</crm_xml>");
        if (envelope.isEmpty() || from < 0 || to < from) return new Reading.Unreadable(why);
        return new Reading.Unparsed(
                of(envelope.get(), Element.of("cib")),
                new ByteArrayInputStream(text, from, to - from),
                why);
    }

    private static Reading read(Element root) {
        if (!isForUs(root)) return new Reading.Unrelated();
        Optional<Element> document = root.child("crm_xml").flatMap(data -> data.child("cib"));
        if (document.isEmpty()) return new Reading.Unreadable("it contains no CIB");
        return new Reading.Asked(of(root, document.get()));
    }

    private static SchedulerRequest of(Element root, Element document) {
        return new SchedulerRequest(
                root.attribute("crm_task", ""),
                root.attribute("t", ""),
                root.attribute("reference", ""),
                root.attribute("version", ""),
                root.attribute("crm_sys_from", ""),
                document);
    }
}
