package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The request of `systole pin`, which keeps a resource on a host whenever it can run there.
///
/// @param until when the pin expires
public record PinResource(String resource, NodeName host, Optional<Instant> until)
        implements ResourceRequest {
    @Override
    public Element in(Element document, Instant now) {
        return pin().in(ResourceSettings.withoutReason(document, resource), resource);
    }

    private PlacementPin pin() {
        return new PlacementPin(PlacementPin.Kind.PIN, host, until);
    }

    @Override
    public Progress progress(ClusterView view) {
        // If the resource already runs on its host, don't wait for a problem elsewhere.
        boolean isThere =
                ActiveOnHost.hosts(view.document(), resource).equals(List.of(host))
                        && view.host(host) instanceof HostState.Active;
        if (!view.isSettled(resource) && !(isThere && runs(view))) return new Progress.UnderWay("");
        return ActiveOnHost.hosts(view.document(), resource).contains(host)
                ? new Progress.Done(
                        "%s, and runs there. To end it: systole unpin %s"
                                .formatted(pin().describe(resource), resource))
                : new Progress.Blocked(
                        "%s, but does not run there. `systole why-not %s %s` shows the reason."
                                .formatted(pin().describe(resource), resource, host));
    }

    /// Whether all parts of the resource run only on the host, without a failure or a pending operation.
    private boolean runs(ClusterView view) {
        List<String> parts = NameLookup.parts(view.document(), resource);
        return view.snapshot().observe().primitives().stream()
                .filter(it -> parts.contains(it.id()))
                .allMatch(it ->
                        it.nodes().equals(List.of(host)) && !it.failed() && it.pending().isEmpty());
    }

    @Override
    public String command() {
        return "systole pin %s %s".formatted(resource, host)
                + until.map(end -> " --until " + end).orElse("");
    }

    @Override
    public String continuationMessage() {
        return "%s will go to %s when it can. `systole unpin %s` ends it."
                .formatted(resource, host, resource);
    }
}
