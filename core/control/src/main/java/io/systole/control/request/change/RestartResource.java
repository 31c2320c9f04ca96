package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.RequestedStops;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.HardStop;
import io.systole.control.cluster.workflow.Restart;
import io.systole.control.cluster.workflow.RestartInPlace;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The request of `systole restart`, which stops a resource and starts it again, on its host if it can run there. The start
/// happens even if the command ends early.
///
/// [Restart] sets a temporary `target-role=Stopped`. [RestartInPlace] adds location rules that bring the resource, and the
/// dependants that stop with it, back to their hosts. It needs the scheduler's plan to find those dependants, so only
/// [#in(Snapshot)] adds the rules.
///
/// @param isHard whether the guest gets no time to shut down: see [HardStop]
public record RestartResource(String resource, boolean isHard) implements ResourceRequest {
    public RestartResource(String resource) {
        this(resource, /* isHard= */ false);
    }

    @Override
    public Element in(Element document, Instant now) {
        return Restart.begin(
                HardStop.with(
                        ResourceSettings.withoutReason(document, resource), resource, isHard, now),
                resource,
                now);
    }

    @Override
    public Element in(Snapshot cluster) {
        return RestartInPlace.begin(cluster.with(in(cluster.document(), cluster.now())), resource);
    }

    @Override
    public Optional<String> objection(Element document) {
        if (!isHard && Restart.isStopping(document, resource))
            return Optional.of(resource + " is being restarted already.");
        return ActiveOnHost.hosts(document, resource).isEmpty()
                ? Optional.of(RequestedStops.explain(document, resource))
                : Optional.empty();
    }

    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        return RefusalReasons.whyNotStopped(plan, resource)
                .or(() ->
                        isHard
                                ? HardStop.obstacle(plan.before(), resource)
                                        .flatMap(RequestRefusal::of)
                                : Optional.empty());
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        return isHard ? List.of(HardStop.warning(resource)) : List.of();
    }

    @Override
    public Optional<String> stopped() {
        return Optional.of(resource);
    }

    @Override
    public boolean isConsent() {
        return true;
    }

    @Override
    public Progress progress(ClusterView view) {
        return Restart.isStopping(view.document(), resource)
                        || RestartInPlace.isUnderWay(view, resource)
                ? new Progress.UnderWay("")
                : StartResource.running(view, resource);
    }

    @Override
    public String command() {
        return "systole restart " + resource + (isHard ? " --hard" : "");
    }

    @Override
    public String continuationMessage() {
        return "%s will be started again, at the latest after some minutes. `systole status` shows the progress."
                .formatted(resource);
    }
}
