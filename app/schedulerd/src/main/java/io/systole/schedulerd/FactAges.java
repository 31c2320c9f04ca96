package io.systole.schedulerd;

import io.systole.cib.document.Element;
import io.systole.cib.status.HostFact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Dates each [HostFact] that expires by when this daemon has first seen it, because its host's clock may be wrong. Otherwise the report of a
/// stray guest from a host that is five minutes behind would count as expired, and the VM would be started twice.
final class FactAges {
    private record Report(String host, HostFact fact) {}

    private Map<Report, Instant> firstSeen = Map.of();

    /// Returns the CIB with this daemon's times in the facts.
    Element redated(Element document, Instant now) {
        var seen = new HashMap<Report, Instant>();
        Element changed = document;
        for (Element state : document.grandchildren("status", "node_state").toList()) {
            List<HostFact> facts = HostFact.in(state);
            var redated = new ArrayList<HostFact>();
            for (HostFact fact : facts)
                redated.add(
                        seenAt(
                                fact,
                                seen.computeIfAbsent(
                                        new Report(state.id(), fact),
                                        it -> firstSeen.getOrDefault(it, now))));
            if (!redated.equals(facts))
                changed =
                        changed.changingChild(
                                "status", it -> it.replacing(state, withFacts(state, redated)));
        }
        firstSeen = seen;
        return changed;
    }

    private static Element withFacts(Element element, List<HostFact> facts) {
        if (element.attribute("name", "").equals(HostFact.ATTRIBUTE))
            return element.with("value", HostFact.format(facts));
        return element.withChildren(
                element.children().stream()
                        .map(it -> it.is("lrm") ? it : withFacts(it, facts))
                        .toList());
    }

    private static HostFact seenAt(HostFact fact, Instant at) {
        return switch (fact) {
            case HostFact.Running it ->
                    new HostFact.Running(it.resource(), it.isHidden(), at, it.domain());
            case HostFact.Busy it -> new HostFact.Busy(it.resource(), at, it.job());
            case HostFact.Unfit _, HostFact.Domain _ -> fact;
        };
    }
}
