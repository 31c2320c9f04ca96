package io.systole.control.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.control.edit.CibValues;
import io.systole.model.NodeName;

/// The attribute with a host's facts, as the CIB has it.
public final class PublishedFacts {
    private PublishedFacts() {}

    /// Empty if there is none.
    public static String of(Element document, NodeName host) {
        return CibValues.nodeState(document, host).stream()
                .flatMap(state -> state.children("transient_attributes"))
                .flatMap(Element::everything)
                .filter(pair -> pair.attribute("name", "").equals(HostFact.ATTRIBUTE))
                .map(pair -> pair.attribute("value", ""))
                .findFirst()
                .orElse("");
    }
}
