package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.LenientParser;
import java.time.Duration;
import java.util.Optional;

/// Stores and reads the time that Corosync takes to give up a silent host. A host was lost that much earlier than the CIB shows.
/// Pacemaker does not record this delay, so the journal adds it to its own copies of the CIB.
public final class LossDelay {
    private static final String ATTRIBUTE = "systole-loss-delay-ms";

    private LossDelay() {}

    public static Element notedIn(Element document, Duration delay) {
        return TreeEdit.existingChild(
                document,
                child -> child.is("status"),
                status -> status.with(ATTRIBUTE, Long.toString(delay.toMillis())));
    }

    static Optional<Duration> of(Element document) {
        return document.child("status")
                .flatMap(status -> status.attribute(ATTRIBUTE))
                .map(text -> Duration.ofMillis(LenientParser.integer(text).orElse(0)));
    }
}
