package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.status.ResourceHistory;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.past.trace.ResourceTraces;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Derives the [PastDrain]s of all hosts from a series of CIBs.
final class PastDrainTracker {
    private final List<PastDrain> ended = new ArrayList<>();
    private final Map<NodeName, PastDrain> open = new LinkedHashMap<>();

    /// The drained hosts that were lost before they were empty.
    private final Set<NodeName> lost = new HashSet<>();

    private Element last = Element.of("cib");

    /// Notes a drained host as lost if resources went down with it.
    void follow(HostEvent event) {
        if (!event.resources().isEmpty() && open.containsKey(event.host())) lost.add(event.host());
    }

    /// Begins, updates and ends the drains according to the next CIB.
    void follow(Element document, Instant at, ResourceTraces traces) {
        if (!CibValues.hasSameConfiguration(last, document)) beginAndEnd(document, at);
        last = document;
        open.replaceAll((host, drain) -> {
            Optional<Instant> emptied = drain.emptied();
            // A probe may find a resource on a host that has seemed empty.
            if (traces.mayAnyRunOn(host)) emptied = Optional.empty();
            else if (emptied.isEmpty() && isEmptied(document, host)) emptied = Optional.of(at);
            return new PastDrain(host, drain.from(), emptied, /* until= */ Optional.empty());
        });
    }

    private void beginAndEnd(Element document, Instant at) {
        for (NodeName host : CibValues.hosts(document).keySet()) {
            PastDrain drain = open.get(host);
            if (Drain.isOn(document, host))
                open.putIfAbsent(
                        host,
                        new PastDrain(
                                host,
                                at,
                                /* emptied= */ Optional.empty(),
                                /* until= */ Optional.empty()));
            else if (drain != null) {
                ended.add(new PastDrain(host, drain.from(), drain.emptied(), Optional.of(at)));
                open.remove(host);
                lost.remove(host);
            }
        }
    }

    /// Returns whether all resources have left. A host without histories does not count, because each host has none for a moment
    /// after an election.
    private boolean isEmptied(Element document, NodeName host) {
        return !lost.contains(host)
                && CibValues.hasJoined(document, host)
                && CibValues.nodeState(document, host)
                        .filter(it -> !ResourceHistory.elementsIn(it).isEmpty())
                        .isPresent()
                && ActiveOnHost.on(document, host).isEmpty();
    }

    /// Returns all drains, the oldest first.
    List<PastDrain> all() {
        return Stream.concat(ended.stream(), open.values().stream())
                .sorted(Comparator.comparing(PastDrain::from))
                .toList();
    }
}
