package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.model.NameList;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The request of `systole shutdown --cancel`, which starts the resources again without a reboot. After a reboot it ends the wait
/// for the missing hosts.
public record CancelShutdown() implements Request {
    @Override
    public Element in(Element document, Instant now) {
        return open(document, now)
                .map(it -> ShutdownSteps.noted(document, it.cancelled(now)))
                .orElse(document);
    }

    private static Optional<ClusterShutdown> open(Element document, Instant now) {
        return ClusterShutdown.in(document, now)
                .filter(it -> !(it.phase() instanceof ClusterShutdown.Phase.Cancelled));
    }

    @Override
    public Optional<String> objection(Element document) {
        return open(document, Instant.EPOCH).isPresent()
                ? Optional.empty()
                : Optional.of("The cluster is not shut down.");
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        return plan.schedule().graph().steps().stream()
                .filter(it -> it.isFencing() && !it.isUnfencing())
                .flatMap(it -> it.target().stream())
                .map(it ->
                        "%s is fenced first, because something may still run there."
                                .formatted(it.name()))
                .toList();
    }

    @Override
    public Progress progress(ClusterView view) {
        if (ClusterShutdown.isInForce(view.document()))
            return new Progress.Blocked("The cluster has been shut down again meanwhile.");
        if (!view.isSettled()) return new Progress.UnderWay("");
        List<String> down =
                view.snapshot().shutdown().stream()
                        .flatMap(it -> it.ran().values().stream())
                        .flatMap(List::stream)
                        .filter(it ->
                                view.parts(it).stream()
                                        .anyMatch(
                                                part -> part.nodes().isEmpty() && !part.disabled()))
                        .toList();
        // That is no failure: a VM may wait for an attribute such as `pingd`, which reaches the CIB
        // only after a delay.
        return new Progress.Done(
                "The cluster is in service."
                        + (down.isEmpty()
                                ? ""
                                : " Not running yet: %s. `systole why %s` shows the cause."
                                        .formatted(NameList.and(down), down.getFirst())));
    }

    @Override
    public String continuationMessage() {
        return "What ran starts again. `systole status` shows the progress.";
    }

    @Override
    public String command() {
        return "systole shutdown --cancel";
    }
}
