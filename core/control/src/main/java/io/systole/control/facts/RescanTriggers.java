package io.systole.control.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.edit.CibValues;
import io.systole.model.NodeName;
import java.util.HashSet;
import java.util.Set;

/// What makes a host look at its guests at once: an election, a host that comes or goes, a failed operation, a migration to it, and
/// another host's report of a guest.
public final class RescanTriggers {
    private RescanTriggers() {}

    /// Each has a text of its own, which stays the same from document to document.
    public static Set<String> in(Element document, NodeName host) {
        var incidents = new HashSet<String>();
        incidents.add("DC " + CibValues.coordinator(document));
        for (NodeName node : CibValues.clusterNodes(document).keySet()) {
            incidents.add(node + " " + CibValues.isOnline(document, node));
            for (HostFact fact : HostFact.parse(PublishedFacts.of(document, node)))
                if (fact instanceof HostFact.Running)
                    incidents.add(node + " runs " + fact.resource());
        }
        var histories = OperationHistories.of(document);
        for (String node : histories.nodes())
            for (var entries : histories.on(node).values())
                for (HistoryEntry entry : entries)
                    if (entry.isLastFailure())
                        incidents.add(entry.attribute("transition-magic", entry.id()));
        for (RecordedMigration it : histories.migrations())
            if (it.isPending() && it.goesTo(host.value())) incidents.add(it.transitionKey());
        return incidents;
    }
}
