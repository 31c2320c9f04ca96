package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.past.trace.HostEvent;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The source of `systole history`: the recorded decisions of a cluster, from the local journal or from a server.
public interface PastDecisions {
    /// Returns the current time of the cluster.
    Instant now();

    /// Returns the newest known CIB.
    Element document();

    /// Returns the fencing history.
    Reported<List<PastFencing>> fencings();

    /// Returns the history since `from`, with only the movements that match.
    ExplainedHistory since(Instant from, Predicate<PastResourceChange> filter);

    /// Returns the availability of each VM since `from`.
    List<Availability> availability(Instant from);

    /// Returns the decisions with this number, which is the version of the CIB in which they first showed.
    List<ExplainedDecision> find(String number);

    /// Returns the history of the named resources and hosts, merged with the fencing history.
    ///
    /// @param names empty for all
    default ExplainedHistory about(Set<String> names, Instant from, List<PastFencing> fencings) {
        ExplainedHistory history =
                since(from, it -> names.isEmpty() || names.stream().anyMatch(it::concerns));
        var recent = fencings.stream().filter(it -> !it.at().isBefore(from)).toList();
        var hosts = new ArrayList<HostEvent>();
        // Once the loss of a host is included, so are its later events until it joins again: its
        // fencing also concerns the resources that were lost with it.
        var lost = new HashSet<NodeName>();
        for (HostEvent event : HostEvent.withFencings(history.hosts(), recent)) {
            if (event.what() == HostEvent.Kind.JOINED) lost.remove(event.host());
            boolean isNamed = names.isEmpty() || names.stream().anyMatch(event::concerns);
            if (!isNamed && !lost.contains(event.host())) continue;
            hosts.add(event);
            if (event.what() == HostEvent.Kind.LOST) lost.add(event.host());
        }
        var alarms =
                history.alarms().stream()
                        .filter(it -> names.isEmpty() || names.stream().anyMatch(it::concerns))
                        .toList();
        var checks =
                history.failedChecks().stream()
                        .filter(it -> names.isEmpty() || names.stream().anyMatch(it::concerns))
                        .toList();
        var disks =
                history.followedDisks().stream()
                        .filter(it -> names.isEmpty() || names.contains(it.resource()))
                        .toList();
        return new ExplainedHistory(
                history.decisions(),
                hosts,
                alarms,
                checks,
                disks,
                history.gaps(),
                history.serviceOutages().stream()
                        .filter(it -> names.isEmpty() || names.contains(it.resource()))
                        .toList());
    }

    /// Returns the host events that have this number or have led to these decisions. Each comes with the other events of the same
    /// absence, from the loss of the host to its return.
    default List<HostEvent> hostEvents(
            String number, List<ExplainedDecision> decisions, List<PastFencing> fencings) {
        var recoveries =
                decisions.stream()
                        .flatMap(it -> it.movements().stream())
                        .map(ExplainedDecision.ExplainedChange::movement)
                        .filter(PastResourceChange::isAfterLoss)
                        .toList();
        // Only a recovery after the loss of a host is caused by a host event.
        if (!decisions.isEmpty() && recoveries.isEmpty()) return List.of();
        // Group the events of all time by absence. No movements are needed for that.
        var absences = new ArrayList<List<HostEvent>>();
        var ongoing = new HashMap<NodeName, List<HostEvent>>();
        for (HostEvent event :
                HostEvent.withFencings(since(Instant.EPOCH, _ -> false).hosts(), fencings)) {
            List<HostEvent> absence = ongoing.computeIfAbsent(event.host(), _ -> new ArrayList<>());
            if (absence.isEmpty()) absences.add(absence);
            absence.add(event);
            if (event.what() == HostEvent.Kind.JOINED) ongoing.remove(event.host());
        }
        Predicate<HostEvent> isAskedFor =
                event ->
                        event.number().equals(Optional.of(number))
                                || recoveries.stream()
                                        .anyMatch(it ->
                                                event.concerns(it.resource())
                                                        && event.at().equals(it.began()));
        return absences.stream()
                .filter(absence -> absence.stream().anyMatch(isAskedFor))
                .flatMap(List::stream)
                .toList();
    }
}
