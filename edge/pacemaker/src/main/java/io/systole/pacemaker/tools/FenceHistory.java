package io.systole.pacemaker.tools;

import io.systole.cib.document.Element;
import io.systole.cib.rule.DateText;
import io.systole.control.report.FenceAction;
import io.systole.control.report.PastFencing;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// Reads Pacemaker's list of past fencings.
final class FenceHistory {
    /// Who has fenced, if it was an operator with `stonith_admin --confirm`.
    private static final String BY_HAND = "a human";

    private FenceHistory() {}

    /// Empty while the fencing is under way.
    static Optional<PastFencing> read(Element event) {
        return event.attribute("completed")
                .flatMap(FenceHistory::time)
                .map(at ->
                        new PastFencing(
                                new NodeName(event.attribute("target", "")),
                                switch (event.attribute("action", "")) {
                                    case "off" -> FenceAction.OFF;
                                    case "on" -> FenceAction.ON;
                                    default -> FenceAction.REBOOT;
                                },
                                event.attribute("delegate")
                                        .filter(delegate -> !delegate.equals(BY_HAND))
                                        .map(NodeName::new),
                                at,
                                event.attribute("status", "").equals("success")));
    }

    /// `2026-12-17 19:54:17Z`, by some versions with fractions of the second.
    private static Optional<Instant> time(String text) {
        return DateText.parse(text.replaceFirst("\\.\\d+", ""), Instant.EPOCH);
    }
}
