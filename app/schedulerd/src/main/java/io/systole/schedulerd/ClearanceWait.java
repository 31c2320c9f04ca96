package io.systole.schedulerd;

import io.systole.cib.document.Element;
import io.systole.cib.status.ImageClearance;
import io.systole.scheduler.LiveScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Limits how long starts wait for an [ImageClearance], because a `systoled` that hangs must not prevent a recovery.
final class ClearanceWait {
    static final Duration LIMIT = Duration.ofSeconds(30);

    private Optional<Instant> end = Optional.empty();

    /// Records a decision, and returns whether it must be made again [#withoutClearances]. The time runs only while nothing else is done.
    boolean isOver(LiveScheduler.Decision decision, Instant now) {
        boolean hasEnded = end.filter(it -> !now.isBefore(it)).isPresent();
        if (!decision.schedule().awaitsImages() || (decision.graph().hasWork() && !hasEnded))
            end = Optional.empty();
        else if (end.isEmpty()) end = Optional.of(now.plus(LIMIT));
        return hasEnded && end.isPresent();
    }

    /// Returns when a new decision is due.
    Optional<Instant> end(Instant now) {
        return end.filter(now::isBefore);
    }

    static Element withoutClearances(Element document) {
        return document.changingChild("status", ClearanceWait::withoutAttribute);
    }

    private static Element withoutAttribute(Element parent) {
        return parent.withChildren(
                parent.children().stream()
                        .filter(it -> !it.attribute("name", "").equals(ImageClearance.ATTRIBUTE))
                        .map(it -> it.is("lrm") ? it : withoutAttribute(it))
                        .toList());
    }
}
