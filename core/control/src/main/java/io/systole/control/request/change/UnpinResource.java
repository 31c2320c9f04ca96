package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import java.time.Instant;
import java.util.Optional;

/// The request of `systole unpin`, which removes all that `systole pin` and `systole avoid` have set for a resource.
public record UnpinResource(String resource) implements ResourceRequest {
    @Override
    public Element in(Element document, Instant now) {
        return PlacementPin.removed(ResourceSettings.withoutReason(document, resource), resource);
    }

    @Override
    public Optional<String> objection(Element document) {
        // With Instant.MIN expired pins count, too, so that they can be removed.
        return PlacementPin.of(document, resource, Instant.MIN).isEmpty()
                ? Optional.of("%s is not pinned, and avoids no host.".formatted(resource))
                : Optional.empty();
    }

    @Override
    public Progress progress(ClusterView view) {
        return view.isSettled(resource)
                ? new Progress.Done(
                        "%s may run on any host that the other rules allow.".formatted(resource))
                : new Progress.UnderWay(/* note= */ "");
    }

    @Override
    public String command() {
        return "systole unpin " + resource;
    }

    @Override
    public String continuationMessage() {
        return "%s may move now. `systole status` shows the progress.".formatted(resource);
    }
}
