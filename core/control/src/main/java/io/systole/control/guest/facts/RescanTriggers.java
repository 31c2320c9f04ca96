package io.systole.control.guest.facts;

import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.NodeName;
import java.util.HashSet;
import java.util.Set;

/// Finds the events in a CIB that make a host scan its guests at once: a DC election, a host that joins or leaves, a failed
/// operation, a migration to the host, a repeated probe on it, and a report of a stray guest.
public final class RescanTriggers {
    private RescanTriggers() {}

    /// Returns a unique text for each trigger, which stays the same from one CIB to the next.
    public static Set<String> in(Element document, NodeName host) {
        var triggers = new HashSet<String>();
        triggers.add("DC " + CibValues.dc(document));
        for (NodeName node : CibValues.clusterNodes(document).keySet()) {
            triggers.add(node + " " + CibValues.isOnline(document, node));
            for (HostFact fact : PublishedFacts.runningGuests(document, node))
                triggers.add(node + " runs " + fact.resource());
        }
        var histories = OperationHistories.of(document);
        for (String node : histories.nodes())
            for (var entries : histories.on(node).values())
                for (HistoryEntry entry : entries)
                    if (entry.isLastFailure() || (host.isSame(node) && asksAgain(entry)))
                        triggers.add(entry.attribute("transition-magic", entry.id()));
        for (RecordedMigration it : histories.migrations())
            if (it.isPending() && it.goesTo(host.value())) triggers.add(it.transitionKey());
        return triggers;
    }

    private static boolean asksAgain(HistoryEntry entry) {
        return ActiveOnHost.isPending(entry)
                && entry.note() instanceof AnnotatedStepNumber.Note.RepeatedProbe;
    }
}
