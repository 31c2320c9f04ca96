package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.control.past.trace.PastOperation;
import io.systole.control.past.trace.PresentNames;
import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.NodeName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds [FalseAlarm]s in a series of operations. The scheduler repeats a failed monitor, and stores the number of each
/// repetition in a [MonitorRetry] note. Once all repetitions have succeeded, it starts a monitor whose note has the number
/// 0. That monitor marks the failure as a false alarm.
final class FalseAlarmFinder {

    private record Place(String resource, NodeName host) {}

    /// The first failed monitor of each resource and host that is neither refuted nor followed by a recovery.
    private final Map<Place, PastOperation> open = new HashMap<>();

    /// Processes the next operation, and returns the false alarm that it proves, if any.
    Optional<FalseAlarm> follow(PastOperation operation, Element document) {
        var place = new Place(operation.resource(), operation.host());
        if (operation.isMovement()) open.remove(place);
        if (!operation.isRecurring() || operation.isPending()) return Optional.empty();
        if (!operation.hasSucceeded()) open.putIfAbsent(place, operation);
        if (!operation.hasSucceeded() || !endsAlarm(operation)) return Optional.empty();
        PastOperation alarm = open.remove(place);
        if (alarm == null) return Optional.empty();
        String failure = Secrets.of(document).maskedIn(alarm.failure().orElseThrow());
        return Optional.of(new FalseAlarm(alarm.began(), place.resource(), place.host(), failure));
    }

    void retain(PresentNames present) {
        open.keySet().removeIf(it -> present.lacks(it.resource, it.host));
    }

    /// Whether the monitor's note has the repetition number (`question`) 0.
    private static boolean endsAlarm(PastOperation monitor) {
        return monitor.entry().note() instanceof MonitorRetry note && note.question() == 0;
    }
}
