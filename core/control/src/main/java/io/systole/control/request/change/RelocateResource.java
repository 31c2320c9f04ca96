package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.RequestedStops;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.Restart;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// The request of `systole relocate`, which stops a resource and starts it on another host. It is meant for resources that can't
/// migrate live.
public record RelocateResource(String resource, NodeName target) implements ResourceRequest {
    @Override
    public Element in(Element document, Instant now) {
        Element moved =
                MigrationRule.begin(
                        ResourceSettings.withoutReason(document, resource), resource, target, now);
        return Restart.begin(moved, resource, now);
    }

    @Override
    public Optional<String> objection(Element document) {
        if (ActiveOnHost.hosts(document, resource).isEmpty())
            return Optional.of(RequestedStops.explain(document, resource));
        return MigrationRule.isThere(document, resource, target)
                ? Optional.of(resource + " is on " + target + " already.")
                : Optional.empty();
    }

    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        return RefusalReasons.whyNotStopped(plan, resource)
                .or(() -> RefusalReasons.whyNotStartedOn(plan, resource, target));
    }

    @Override
    public Optional<String> stopped() {
        return Optional.of(resource);
    }

    @Override
    public Progress progress(ClusterView view) {
        Element document = view.document();
        if (Restart.isStopping(document, resource) || MigrationRule.isUnderWay(document, resource))
            return new Progress.UnderWay("");
        return StartResource.running(view, resource);
    }

    @Override
    public String command() {
        return "systole relocate %s %s".formatted(resource, target);
    }

    @Override
    public String continuationMessage() {
        return "%s will be started on %s, at the latest after some minutes. `systole status` shows the progress."
                .formatted(resource, target);
    }
}
