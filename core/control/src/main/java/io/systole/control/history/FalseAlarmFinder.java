package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.model.NodeName;
import io.systole.model.StepNumber.Note.MonitorRetry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds [FalseAlarm]s in a series of operations. The scheduler repeats a failed monitor. Once all repetitions have succeeded, it
/// starts a monitor with a special note, and that monitor marks the failure as a false alarm.
final class FalseAlarmFinder {

    private record Place(String resource, NodeName host) {}

    private final Map<Place, PastOperation> open = new HashMap<>();

    Optional<FalseAlarm> follow(PastOperation operation, Element document) {
        var place = new Place(operation.resource(), operation.host());
        if (operation.isMovement()) open.remove(place);
        if (!operation.isRecurring() || operation.isPending()) return Optional.empty();
        if (!operation.hasSucceeded()) open.putIfAbsent(place, operation);
        if (!operation.hasSucceeded() || !endsAlarm(operation)) return Optional.empty();
        return Optional.ofNullable(open.remove(place))
                .map(alarm ->
                        new FalseAlarm(
                                alarm.began(),
                                place.resource(),
                                place.host(),
                                Secrets.of(document).maskedIn(alarm.failure().orElseThrow())));
    }

    private static boolean endsAlarm(PastOperation monitor) {
        return monitor.entry().note() instanceof MonitorRetry note && note.question() == 0;
    }
}
