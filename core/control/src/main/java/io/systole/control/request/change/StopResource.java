package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.HardStop;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The request of `systole stop`, which stops a resource until it is started again on request.
///
/// @param isHard whether the guest gets no time to shut down: see [HardStop]
public record StopResource(String resource, boolean isHard) implements ResourceRequest {
    public StopResource(String resource) {
        this(resource, /* isHard= */ false);
    }

    @Override
    public Element in(Element document, Instant now) {
        return TargetRole.stopped(
                HardStop.with(
                        ResourceSettings.withoutReason(document, resource), resource, isHard, now),
                resource);
    }

    @Override
    public Optional<String> objection(Element document) {
        // A hard stop may cut short one that is under way.
        return TargetRole.isStopped(document, resource)
                        && (!isHard || ActiveOnHost.hosts(document, resource).isEmpty())
                ? Optional.of(resource + " is stopped on request already.")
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
        if (view.isStopped(resource))
            return new Progress.Done(
                    "%s is stopped. To start it: systole start %s".formatted(resource, resource));
        var hosts = ActiveOnHost.hosts(view.document(), resource);
        return view.isSettled(resource) && !view.awaitsRetry()
                ? new Progress.Blocked(
                        "%s still runs on %s. `systole why %s` explains why."
                                .formatted(resource, NameLookup.list(hosts), resource))
                : new Progress.UnderWay("");
    }

    @Override
    public String command() {
        return "systole stop " + resource + (isHard ? " --hard" : "");
    }

    @Override
    public String continuationMessage() {
        return "The stop continues. `systole status` shows the progress.";
    }
}
