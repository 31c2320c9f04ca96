package io.systole.control.request.change;

import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.Restart;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.List;
import java.util.Optional;

/// Adapts the impact of a plan to a stop that an operator has requested. The scheduler sees the stop only as a setting in the
/// configuration, and advises to undo that setting. For a restart, the scheduler also does not know yet which resources will
/// start again.
public final class RequestedStop {
    private final String resource;

    /// The primitives of the stopped resource, such as the members of a group.
    private final List<String> parts;

    /// For a restart, the plan that follows the stop. It shows where the stopped resources start again.
    private final Optional<Schedule> restartPlan;

    private RequestedStop(Snapshot changed, String resource) {
        this.resource = resource;
        this.parts = NameLookup.parts(changed.document(), resource);
        this.restartPlan =
                Restart.isStopping(changed.document(), resource)
                        ? Optional.of(down(changed, resource).schedule())
                        : Optional.empty();
    }

    /// Returns the impact, with the outages that begin at the stopped resource described as results of the request.
    ///
    /// @param changed the cluster with the request already in its CIB
    public static ImpactReport of(Snapshot changed, String resource, ImpactReport impact) {
        var stop = new RequestedStop(changed, resource);
        return new ImpactReport(
                impact.impacts().stream().map(stop::asRequested).toList(),
                impact.stays(),
                impact.doubts());
    }

    /// Returns the simulated state in which the resource is down and may start again. A restart stops a resource by a
    /// temporary `target-role=Stopped`, which `Restart.end` removes.
    static Snapshot down(Snapshot changed, String resource) {
        Snapshot down = changed.afterTransition();
        return down.with(Restart.end(down.document(), resource));
    }

    /// Gives an outage that the stop causes its reason in the operator's terms, and the host of its restart.
    private ResourceImpact asRequested(ResourceImpact impact) {
        if (!(impact instanceof Outage outage) || !isPart(outage.root().resource())) return impact;
        boolean isItself = isPart(outage.resource());
        return new Outage(
                outage.resource(),
                outage.canMigrate(),
                outage.from(),
                outage.to().or(() -> startsOn(outage.resource())),
                outage.root(),
                outage.kind(),
                outage.justification(),
                isItself ? "this is requested" : "it is tied to " + resource,
                outage.rules(),
                outage.promotedOn());
    }

    private boolean isPart(String name) {
        return parts.contains(InstanceName.base(name));
    }

    private Optional<NodeName> startsOn(String name) {
        return restartPlan.stream()
                .flatMap(schedule -> schedule.explanation().choices(name).stream())
                .filter(choice -> choice.resource().equals(name))
                .flatMap(choice -> choice.place().stream())
                .findFirst();
    }
}
