package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import java.time.Instant;
import java.util.Optional;

/// The request of `systole maintenance on` and `off`, which makes a resource unmanaged, or managed again.
public record ManageResource(String resource, boolean isManaged) implements ResourceRequest {
    @Override
    public Element in(Element document, Instant now) {
        return ResourceSettings.managed(
                ResourceSettings.withoutReason(document, resource), resource, isManaged);
    }

    @Override
    public Optional<String> objection(Element document) {
        return ResourceSettings.isManaged(document, resource) == isManaged
                ? Optional.of(
                        "%s is %s already."
                                .formatted(resource, isManaged ? "managed" : "unmanaged"))
                : Optional.empty();
    }

    @Override
    public Progress progress(ClusterView view) {
        if (isManaged)
            return view.isSettled(resource)
                    ? new Progress.Done("The cluster manages %s again.".formatted(resource))
                    : new Progress.UnderWay("");
        return new Progress.Done(
                "The cluster only observes %s. To end it: systole maintenance off %s"
                        .formatted(resource, resource));
    }

    @Override
    public String command() {
        return "systole maintenance %s %s".formatted(isManaged ? "off" : "on", resource);
    }

    @Override
    public String continuationMessage() {
        return (isManaged
                        ? "The cluster manages %s again."
                        : "%s is unmanaged: the cluster only observes it.")
                .formatted(resource);
    }
}
