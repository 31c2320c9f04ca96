package io.systole.rehearsal;

import io.systole.cib.document.Element;
import io.systole.control.CibDocument;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The transient attributes that rules ask for, such as `pingd`. No simulated agent sets them, so a host has those of the
/// original document whenever it is up.
final class AgentAttributes {
    private final Element original;
    private final Set<String> names;

    AgentAttributes(Element original) {
        this.original = original;
        this.names =
                original.children("configuration")
                        .flatMap(Element::everything)
                        .flatMap(it ->
                                it
                                        .attribute(
                                                it.is("expression")
                                                        ? "attribute"
                                                        : "score-attribute")
                                        .stream())
                        .collect(Collectors.toSet());
    }

    /// As `nvpair` elements.
    List<Element> of(NodeName host) {
        return CibDocument.nodeState(original, host).stream()
                .flatMap(state -> state.children("transient_attributes"))
                .flatMap(Element::everything)
                .filter(it -> it.is("nvpair") && names.contains(it.attribute("name", "")))
                .toList();
    }
}
