package io.systole.control.history;

import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Remembers since when resources are down. What starts them again may be a later decision than what ended them.
final class Downtimes {
    /// @param lostHost with which it went down, if it did
    record Down(Instant since, Optional<NodeName> lostHost) {}

    private final Map<String, Down> downs = new HashMap<>();

    void follow(HostEvent event) {
        for (String resource : event.resources())
            downs.merge(
                    resource,
                    new Down(event.at(), Optional.of(event.host())),
                    (old, lost) ->
                            new Down(
                                    old.lostHost().isPresent() ? lost.since() : old.since(),
                                    lost.lostHost()));
    }

    /// @return for a start: since when its resource was down, if that is known
    Optional<Down> follow(PastOperation operation) {
        String resource = operation.resource();
        Optional<Down> known = Optional.ofNullable(downs.get(resource));
        if (operation.is(Task.STOP) || (operation.isRecurring() && operation.saysStopped())) {
            // A host that was lost may be back, with the resource still running.
            if (known.isEmpty() || known.get().lostHost().equals(Optional.of(operation.host())))
                downs.put(resource, new Down(operation.began(), Optional.empty()));
        } else if (operation.hasWorked()
                && (operation.is(Task.START)
                        || operation.is(Task.MIGRATE_FROM)
                        || operation.is(Task.MONITOR))) downs.remove(resource);
        return known.filter(_ -> operation.is(Task.START));
    }
}
