package io.systole.control.guest.migration;

import io.systole.cib.document.Element;
import io.systole.cib.status.ResourceHistory;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.List;

/// Collects the CIBs in which a `migrate_to` from one host first appears. A join or a clean-up may erase that record before
/// [MigrationSupervisor] next reads the CIB, and nothing else says who has planned the migration. Thread-safe.
final class NewDepartures {
    private final NodeName host;
    private final List<Element> documents = new ArrayList<>();

    /// The transition keys of the running departures in the previous CIB.
    private List<String> running = List.of();

    NewDepartures(NodeName host) {
        this.host = host;
    }

    synchronized void changed(Element document) {
        var keys = new ArrayList<String>();
        for (Element history :
                CibValues.nodeState(document, host)
                        .map(ResourceHistory::elementsIn)
                        .orElse(List.of()))
            ResourceHistory.pendingDepartureIn(history)
                    .ifPresent(it -> keys.add(it.attribute("transition-key", "")));
        if (!running.containsAll(keys)) documents.add(document);
        running = keys;
    }

    /// Returns the CIBs that were collected since the last call, the oldest first.
    synchronized List<Element> take() {
        List<Element> taken = List.copyOf(documents);
        documents.clear();
        return taken;
    }
}
