package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.RequestedStops;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.view.ClusterView;
import java.time.Instant;
import java.util.Optional;

/// The request of `systole start`, which starts a resource that was stopped on request.
public record StartResource(String resource) implements ResourceRequest {
    @Override
    public Element in(Element document, Instant now) {
        return TargetRole.started(ResourceSettings.withoutReason(document, resource), resource);
    }

    @Override
    public Optional<String> objection(Element document) {
        if (TargetRole.isStopped(document, resource)) return Optional.empty();
        // A probe or a start makes the resource count as active before it is known to run.
        if (ResourceSettings.primitives(document, resource).stream()
                .anyMatch(ActiveOnHost.in(document)::isBusy))
            return Optional.of(
                    resource + " is not stopped on request, and an operation on it is under way.");
        return Optional.of(
                ActiveOnHost.hosts(document, resource).isEmpty()
                        ? RequestedStops.explain(document, resource)
                        : resource + " runs already.");
    }

    @Override
    public Progress progress(ClusterView view) {
        return running(view, resource);
    }

    /// Returns the progress of the resource's start.
    static Progress running(ClusterView view, String resource) {
        if (!view.isSettled(resource)) return new Progress.UnderWay("");
        var hosts = ActiveOnHost.hosts(view.document(), resource);
        if (!hosts.isEmpty())
            return new Progress.Done("%s runs on %s.".formatted(resource, NameLookup.list(hosts)));
        String problem =
                "%s does not start. `systole why %s` explains why.".formatted(resource, resource);
        return view.awaitsRetry()
                ? new Progress.UnderWay(problem + " The scheduler will retry.")
                : new Progress.Blocked(problem);
    }

    @Override
    public String command() {
        return "systole start " + resource;
    }

    @Override
    public String continuationMessage() {
        return "The start continues. `systole status` shows the progress.";
    }
}
