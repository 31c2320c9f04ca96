package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// The request of `systole avoid`, which keeps a resource away from a host.
///
/// @param until when the constraint expires
public record AvoidResource(String resource, NodeName host, Optional<Instant> until)
        implements ResourceRequest {
    @Override
    public Element in(Element document, Instant now) {
        return pin().in(ResourceSettings.withoutReason(document, resource), resource);
    }

    private PlacementPin pin() {
        return new PlacementPin(PlacementPin.Kind.AVOID, host, until);
    }

    @Override
    public Progress progress(ClusterView view) {
        if (!view.isSettled(resource)) return new Progress.UnderWay("");
        return ActiveOnHost.hosts(view.document(), resource).contains(host)
                ? new Progress.Blocked(
                        "%s, but still runs there. `systole why %s` explains why."
                                .formatted(pin().describe(resource), resource))
                : new Progress.Done(
                        "%s. To end it: systole unpin %s"
                                .formatted(pin().describe(resource), resource));
    }

    @Override
    public String command() {
        return "systole avoid %s %s".formatted(resource, host)
                + until.map(end -> " --until " + end).orElse("");
    }

    @Override
    public String continuationMessage() {
        return "%s will leave %s when it can. `systole unpin %s` ends it."
                .formatted(resource, host, resource);
    }
}
