package io.systole.hosts.cluster;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/// The cluster's document (CIB) at one moment, as far as tests need it.
record Document(Element cib) {

    static Document parse(String xml) {
        try {
            return new Document(
                    DocumentBuilderFactory.newInstance()
                            .newDocumentBuilder()
                            .parse(new InputSource(new StringReader(xml)))
                            .getDocumentElement());
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new IllegalStateException("cibadmin wrote no XML: " + xml, e);
        }
    }

    /// Differs after each change of the configuration or the status.
    String version() {
        return "%s.%s.%s"
                .formatted(
                        cib.getAttribute("admin_epoch"),
                        cib.getAttribute("epoch"),
                        cib.getAttribute("num_updates"));
    }

    /// The name of the coordinator; empty while there is none.
    String coordinator() {
        return elements("node").stream()
                .filter(node -> node.getAttribute("id").equals(cib.getAttribute("dc-uuid")))
                .map(node -> node.getAttribute("uname"))
                .findFirst()
                .orElse("");
    }

    List<String> members() {
        return elements("node_state").stream()
                .filter(node -> node.getAttribute("join").equals("member"))
                // Newer versions write since when it is online, or 0.
                .filter(node -> node.getAttribute("crmd").matches("online|[1-9][0-9]*"))
                .map(node -> node.getAttribute("uname"))
                .toList();
    }

    /// Whether a new coordinator has recorded the node as down, which spares it the fencing.
    boolean isAssumedDown(String node) {
        return elements("node_state").stream()
                .filter(state -> state.getAttribute("uname").equals(node))
                .anyMatch(state ->
                        state.getAttribute("expected").equals("down")
                                && state.getAttribute("crm-debug-origin")
                                        .equals("do_state_transition")
                                && elements(state, "lrm").isEmpty());
    }

    boolean isOnStandby(String node) {
        return elements("node").stream()
                .filter(element -> element.getAttribute("uname").equals(node))
                .flatMap(element -> elements(element, "nvpair").stream())
                .anyMatch(option ->
                        option.getAttribute("name").equals("standby")
                                && option.getAttribute("value").equals("on"));
    }

    /// Whether an operation has been started and has no result yet.
    boolean operationPending() {
        return elements("lrm_rsc_op").stream()
                .anyMatch(operation -> operation.getAttribute("op-status").equals("-1"));
    }

    private List<Element> elements(String name) {
        return elements(cib, name);
    }

    private static List<Element> elements(Element in, String name) {
        var found = in.getElementsByTagName(name);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }
}
