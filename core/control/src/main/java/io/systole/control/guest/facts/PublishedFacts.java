package io.systole.control.guest.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;

/// Reads the transient node attribute in which a host publishes its [HostFact]s.
public final class PublishedFacts {
    private PublishedFacts() {}

    /// Returns the attribute's value; empty if there is none.
    public static String of(Element document, NodeName host) {
        return CibValues.nodeState(document, host).map(HostFact::valueIn).orElse("");
    }
}
