package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.edit.CibDocument;
import io.systole.control.history.Downtime.Cause;
import io.systole.model.NodeName;
import io.systole.model.StepNumber;
import io.systole.model.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Remembers since when resources are down. What starts them again may be a later decision than what ended them.
final class Downtimes {

    /// @param lostHost with which it went down, if it did
    record Down(Instant since, Optional<NodeName> lostHost) {}

    private final Map<String, Downtime> open = new LinkedHashMap<>();
    private final List<Downtime> ended = new ArrayList<>();

    /// Where each resource is known to run. After a failed migration that may be both ends.
    private final Map<String, Set<NodeName>> places = new HashMap<>();

    void begin(Element document) {
        for (NodeName host : CibDocument.hosts(document).keySet())
            for (String resource : ActiveOnHost.on(document, host)) places(resource).add(host);
    }

    private Set<NodeName> places(String resource) {
        return places.computeIfAbsent(resource, _ -> new HashSet<>());
    }

    void follow(HostEvent event) {
        for (String resource : event.resources()) {
            places(resource).add(event.host());
            leave(resource, event.host(), Cause.LOST, event.at());
        }
    }

    /// The stop of an incomplete copy on the target of a failed migration.
    void followRemoval(PastOperation stop) {
        leave(stop.resource(), stop.host(), Cause.CRASHED, stop.began());
    }

    /// @return for a start: since when its resource was down, if that is known
    Optional<Down> follow(PastOperation operation) {
        String resource = operation.resource();
        NodeName host = operation.host();
        Optional<Downtime> known = Optional.ofNullable(open.get(resource));
        if (operation.is(Task.MIGRATE_TO) && known.isEmpty() && places(resource).isEmpty())
            places(resource).add(host);
        if (operation.is(Task.STOP)) leave(resource, host, Cause.STOPPED, operation.began());
        else if (isFoundDead(operation)) leave(resource, host, Cause.CRASHED, operation.began());
        else if (operation.hasWorked()
                && (operation.is(Task.START)
                        || operation.isArrival()
                        || operation.is(Task.MONITOR))) {
            if (!operation.is(Task.MONITOR)) places(resource).clear();
            places(resource).add(host);
            // What is found without a start was not down: a false alarm, or a lost host that is
            // back.
            open.remove(resource);
            if (operation.is(Task.START)) known.ifPresent(it -> ended.add(it.endedBy(operation)));
        }
        return known.filter(_ -> operation.is(Task.START))
                .map(it ->
                        new Down(
                                it.from(),
                                Optional.of(it.host()).filter(_ -> it.cause() == Cause.LOST)));
    }

    /// A check with changed parameters may look for another guest.
    private static boolean isFoundDead(PastOperation operation) {
        return operation.is(Task.MONITOR)
                && operation.saysStopped()
                && !(operation.entry().note() instanceof StepNumber.Note.ChangeCheck);
    }

    /// A stop where the resource does not run, as after a failed probe, interrupts nothing.
    private void leave(String resource, NodeName host, Cause cause, Instant at) {
        if (places(resource).remove(host) && places(resource).isEmpty())
            open.putIfAbsent(resource, Downtime.open(resource, cause, host, at));
    }

    /// The oldest first.
    List<Downtime> of(Set<String> resources) {
        return Stream.concat(ended.stream(), open.values().stream())
                .filter(it -> resources.contains(it.resource()))
                .sorted(Comparator.comparing(Downtime::from))
                .toList();
    }
}
