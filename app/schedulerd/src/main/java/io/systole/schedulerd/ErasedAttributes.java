package io.systole.schedulerd;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.PacemakerVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Delays scheduling for up to 10 s while a host's transient attributes are missing from the CIB.
///
/// When a host's controller dies, the other controllers erase that host's attributes from the CIB. (The DC's controller dies
/// whenever its scheduler does.) The attribute daemons still have the values, and so don't write them again. A plan without the
/// attributes would move every resource that depends on `pingd` or on a promotion score.
final class ErasedAttributes {
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    /// An attribute that each controller sets when it starts.
    private static final String ALWAYS_THERE = "#feature-set";

    private final Map<String, Instant> erasedSince = new HashMap<>();

    /// Records since when each host's attributes have been missing, and returns a host that scheduling should still wait
    /// for. Call it for each request.
    Optional<String> awaited(Element document, Instant now) {
        // Older releases of Pacemaker don't set that attribute, so its absence proves nothing
        // there.
        boolean isConclusive =
                CibValues.option(document, "dc-version")
                        .flatMap(PacemakerVersion::parse)
                        .filter(PacemakerVersion::recordsFeatureSetOfEachHost)
                        .isPresent();
        if (!isConclusive) return Optional.empty();
        erasedSince.keySet().retainAll(AbsentControllers.hostsIn(document));
        Optional<String> awaited = Optional.empty();
        for (Element state : document.child("status").map(Element::children).orElse(List.of())) {
            String host = state.attribute("uname", "");
            if (!isErased(state)) {
                erasedSince.remove(host);
            } else if (now.isBefore(erasedSince.computeIfAbsent(host, _ -> now).plus(MAX_WAIT))) {
                awaited = Optional.of(host);
            }
        }
        return awaited;
    }

    private static boolean isErased(Element state) {
        return state.attribute("join", "").equals("member")
                && AbsentControllers.isYes(state.attribute("crmd", ""))
                && state.children("transient_attributes")
                        .flatMap(Element::selfAndDescendants)
                        .noneMatch(pair -> pair.attribute("name", "").equals(ALWAYS_THERE));
    }
}
