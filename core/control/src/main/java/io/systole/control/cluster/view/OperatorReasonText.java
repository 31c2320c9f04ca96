package io.systole.control.cluster.view;

import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.Why;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Turns the scheduler's reasons into sentences for an operator. Unlike the scheduler, it knows of drains and of failed fencings.
///
/// @param fencings the latest first
/// @param withheldRestarts by VM, why its host does not restart it for its failed check
public record OperatorReasonText(
        Element document, List<PastFencing> fencings, Map<String, String> withheldRestarts) {
    /// Leaves the scheduler's sentences unchanged.
    public static final OperatorReasonText NONE = of(Element.of("cib"));

    public static OperatorReasonText of(Element document) {
        return new OperatorReasonText(document, List.of(), Map.of());
    }

    public static OperatorReasonText of(Snapshot cluster) {
        return new OperatorReasonText(
                cluster.document(),
                cluster.reports().fencings(),
                ServiceReport.withheldRestarts(cluster.hostReports(ServiceReport.TYPE)));
    }

    /// Describes what happens to a resource, in a sentence or two.
    public String what(Why why) {
        return failedFencing(why)
                .map(host ->
                        "The fencing of %s has failed, and %s waits for it. Only then: %s"
                                .formatted(host, why.outcome().name(), why.what()))
                .orElseGet(why::what);
    }

    /// Returns a host for whose fencing the resource waits, if the last attempt has failed.
    public Optional<NodeName> failedFencing(Why why) {
        for (Cause cause : why.causes())
            if (cause.reason() instanceof Reason.WaitsForFencing(_, var host)
                    && fencings.stream()
                            .filter(it -> it.host().equals(host))
                            .limit(1)
                            .anyMatch(it -> !it.worked())) return Optional.of(host);
        return Optional.empty();
    }

    public List<Cause.Line> lines(List<Cause> causes) {
        return Cause.lines(causes, this::sentence);
    }

    public List<String> sentences(List<Cause> causes) {
        return lines(causes).stream().map(Cause.Line::sentence).toList();
    }

    /// Returns the causes as sentences, without mere notes and without causes that only make the resource wait.
    public List<String> mainCauses(Why why) {
        return sentences(why.causes().stream().filter(it -> !isMinor(it.reason(), why)).toList());
    }

    /// A failed service check (`Unhealthy`) is a mere note if the resource runs after the plan, with nothing to recover.
    private static boolean isMinor(Reason reason, Why why) {
        return reason instanceof Reason.Note
                || (reason instanceof Reason.Unhealthy && why.outcome().healthy())
                || reason instanceof Reason.FewFailures
                || reason instanceof Reason.EarlierFailures
                || reason instanceof Reason.WaitsForOperation
                || reason instanceof Reason.WaitsForService
                || reason instanceof Reason.WaitsForFencing;
    }

    private String sentence(Reason reason) {
        if (reason instanceof Reason.NodeUnfit it
                && it.state() == Reason.NodeState.STANDBY
                && Drain.since(document, it.node()).isPresent()) return it.node() + " is drained";
        if (reason instanceof Reason.Requested(var resource, var request, _)
                && isReturn(resource, request))
            return "%s ran on %s before the drain".formatted(resource, request.node());
        if (reason instanceof Reason.Unhealthy it && withheldRestarts.containsKey(it.resource()))
            return reason.sentence() + ". " + withheldRestarts.get(it.resource());
        return reason.sentence();
    }

    /// Whether the request is the move that brings a resource back after its host's drain.
    private boolean isReturn(String resource, RequestedLocation request) {
        return request.kind() == RequestedLocation.Kind.MOVE
                && Drain.isReturning(document, request.node())
                && Drain.ran(document, request.node()).contains(resource);
    }
}
