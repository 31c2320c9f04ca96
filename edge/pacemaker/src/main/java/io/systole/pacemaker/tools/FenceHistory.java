package io.systole.pacemaker.tools;

import io.systole.cib.document.Element;
import io.systole.cib.rule.RuleDateParser;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// Parses the events in the XML output of `stonith_admin --history`.
final class FenceHistory {
    /// The `delegate` of a fencing that an operator has confirmed with `stonith_admin --confirm`.
    private static final String BY_HAND = "a human";

    private FenceHistory() {}

    /// Returns empty while the fencing is under way.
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

    /// Parses `2026-12-17 19:54:17Z`. Some versions add fractions of a second.
    private static Optional<Instant> time(String text) {
        return RuleDateParser.parse(text.replaceFirst("\\.\\d+", ""), Instant.EPOCH);
    }
}
