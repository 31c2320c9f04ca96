package io.systole.control.past.history;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A past transition that has moved at least one resource, with the CIB on which it was decided.
///
/// @param number    the version of the first CIB that shows the transition; the same on each host that was recording
/// @param at        when this host was notified of that CIB
/// @param before    the CIB on which the transition was decided
/// @param previous  the CIB on which the previous decision was made, or the first one that was read
/// @param startedBefore the resources that the previous decision has started
public record PastDecision(
        String number,
        Instant at,
        Element before,
        Element previous,
        List<String> startedBefore,
        List<PastResourceChange> movements) {
    public PastDecision {
        movements = List.copyOf(movements);
    }

    /// Returns the reason that an operator gave for the drain, or for the request, that has led to a movement. A resource
    /// keeps its reason after the request, so that reason counts only if it is new since the previous decision.
    public Optional<String> reason(PastResourceChange movement) {
        Optional<String> ofRequest = ResourceSettings.reason(before, movement.resource());
        boolean isNew = !ofRequest.equals(ResourceSettings.reason(previous, movement.resource()));
        return movement.from()
                .filter(host -> Drain.isOn(before, host))
                .flatMap(host -> Drain.reason(before, host))
                .or(() -> isNew ? ofRequest : Optional.empty());
    }

    /// Returns the event that has caused a movement, if a comparison of the CIBs shows it, such as a host that has joined.
    /// The scheduler can't find such a cause, because it sees only one CIB.
    Optional<String> occasion(PastResourceChange movement) {
        if (movement.isAfterLoss()) return movement.from().map(host -> host + " went down");
        // A resource that is stopped on request would have stopped without a drain, too.
        if (TargetRole.isStopped(before, movement.resource())) return Optional.empty();
        if (movement.manner() != PastResourceChange.Manner.STARTED)
            return movement.from()
                    .filter(host -> Drain.isOn(before, host))
                    .map(host -> host + " is drained");
        // The movement is a start.
        NodeName host = movement.to().orElseThrow();
        if (!ResourceSettings.ids(previous).contains(InstanceName.base(movement.resource())))
            return Optional.of("it was added to the configuration");
        Cib cib = CibReader.fromTree(before);
        // Only a clone starts an instance merely because a host has become available.
        if (!cib.resources().isCloned(movement.resource()))
            return awaitedService(cib, movement.resource())
                    .map("it had waited for the service of "::concat);
        if (Drain.isOn(previous, host)) return Optional.of(host + " is back in service");
        if (!CibValues.isOnline(previous, host))
            return Optional.of(host + " has joined the cluster");
        return Optional.empty();
    }

    /// Returns a dependency with a check that the previous decision has started.
    private Optional<String> awaitedService(Cib cib, String resource) {
        return new DependencyGraph(cib)
                .startsAfter(resource)
                .filter(it ->
                        !TargetRole.isStopped(previous, resource)
                                && CheckSettings.of(before, it).isPresent()
                                && startedBefore.contains(it))
                .findFirst();
    }

    public PastDecision with(List<PastResourceChange> otherMovements) {
        return new PastDecision(number, at, before, previous, startedBefore, otherMovements);
    }
}
