package io.systole.pacemaker.wire;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.model.Limits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The request in which Pacemaker's controller sends the CIB to the scheduler, to get a transition graph.
///
/// @param task       repeated in the reply
/// @param type       repeated in the reply
/// @param reference  the id by which the controller recognises the reply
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

    public SchedulerRequest with(Element other) {
        return new SchedulerRequest(task, type, reference, version, sender, other);
    }

    /// The result of parsing a message.
    public sealed interface Reading {
        record Asked(SchedulerRequest question) implements Reading {}

        /// Not a scheduler request; it is ignored.
        record Unrelated() implements Reading {}

        record Unreadable(String why) implements Reading {}

        /// A request whose CIB Systole can't parse, though Pacemaker may.
        ///
        /// @param request the request, with an empty CIB
        record Unparsed(SchedulerRequest request, InputStream document, String why)
                implements Reading {}
    }

    /// Returns whether the message is a scheduler request, judging by its first tag only.
    public static boolean isRequest(Message message) {
        return envelope(message).isPresent();
    }

    /// Returns the message's root element without its content, if the message is a scheduler request.
    private static Optional<Element> envelope(Message message) {
        try (var in = message.text().open()) {
            return XmlTreeReader.head(in).filter(SchedulerRequest::isForUs);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /// Returns whether the message requests a plan. `pengine` is the scheduler's name in Pacemaker's messages.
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
            return switch (XmlTreeReader.parse(in, "the request", limits)) {
                case XmlTreeReader.Parsed.Broken(var problem) -> unparsed(message, problem.what());
                case XmlTreeReader.Parsed.Tree(var root) -> read(root);
            };
        } catch (IOException unclosed) {
            return new Reading.Unreadable(unclosed.toString());
        }
    }

    /// Cuts the CIB out of a request that can't be parsed, so that Pacemaker's own scheduler can still answer it.
    private static Reading unparsed(Message message, String why) {
        var envelope = envelope(message);
        byte[] text;
        try {
            text = message.text().whole();
        } catch (MalformedMessageException damaged) {
            return new Reading.Unreadable(String.valueOf(damaged.getMessage()));
        }
        // In ISO 8859-1 the positions of characters are those of the bytes.
        String bytes = new String(text, StandardCharsets.ISO_8859_1);
        int from = bytes.indexOf("<cib ");
        int to = bytes.lastIndexOf("</crm_xml>");
        if (envelope.isEmpty() || from < 0 || to < from) return new Reading.Unreadable(why);
        return new Reading.Unparsed(
                fromEnvelope(envelope.get(), Element.of("cib")),
                new ByteArrayInputStream(text, from, to - from),
                why);
    }

    private static Reading read(Element root) {
        if (!isForUs(root)) return new Reading.Unrelated();
        Optional<Element> document = root.child("crm_xml").flatMap(data -> data.child("cib"));
        if (document.isEmpty()) return new Reading.Unreadable("it contains no CIB");
        return new Reading.Asked(fromEnvelope(root, document.get()));
    }

    private static SchedulerRequest fromEnvelope(Element root, Element document) {
        return new SchedulerRequest(
                root.attribute("crm_task", ""),
                root.attribute("t", ""),
                root.attribute("reference", ""),
                root.attribute("version", ""),
                root.attribute("crm_sys_from", ""),
                document);
    }
}
