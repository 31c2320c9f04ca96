package io.systole.simulator.audit;

import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.forecast.WorkMeter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Makes the forecasts for the drain, loss and return of hosts under one policy, and reads them for an [Audit].
final class EventSimulator {
    /// The forecast without any event. Its outages are not blamed on an event.
    private final Forecast baseline;

    private final Observation state;
    private final List<Outcome> changes;

    /// The resources that have a promoted instance.
    private final List<String> promoted;

    /// Completes the baseline, so that several threads may then use this.
    EventSimulator(Forecast baseline) {
        this.baseline = baseline;
        state = baseline.first().explanation().observation();
        changes = baseline.changes();
        promoted = baseline.last().explanation().promoted();
    }

    /// Returns a new forecast without an event.
    Forecast present() {
        return baseline.countedOn(new WorkMeter());
    }

    /// Returns the enabled resources that are down even without an event: no instance is active now and healthy after the
    /// plan. Fence devices are left out.
    List<String> down() {
        var up =
                baseline.first().explanation().outcomes().stream()
                        .filter(it -> it.healthy() && !it.before().isEmpty())
                        .map(it -> InstanceName.base(it.name()))
                        .collect(Collectors.toSet());
        return state.primitives().stream()
                .filter(it -> !it.disabled())
                .map(PrimitiveState::id)
                .distinct()
                .filter(it ->
                        !up.contains(it) && !baseline.start().cib().resources().isFenceDevice(it))
                .toList();
    }

    /// Returns the cluster nodes and remote nodes that are in service, or the others.
    List<NodeName> hosts(boolean inService) {
        return state.status().nodes().stream()
                .filter(node -> node.kind() != NodeStatus.Kind.GUEST)
                .filter(node -> inService == (node.state() == NodeStatus.State.ONLINE))
                .map(NodeStatus::name)
                .toList();
    }

    /// Simulates each event for the host. The drain is planned only once.
    List<EventImpact> simulateAll(NodeName host) {
        EventImpact loss = simulate(host, HostScenario.LOST);
        Forecast drain = HostScenario.DRAINED.in(present(), host);
        Forecast back = drain.afterwards().supposing(List.of(HostScenario.RETURNED.to(host)));
        return List.of(
                impactOf(host, HostScenario.DRAINED, drain),
                loss,
                impactOf(host, HostScenario.RETURNED, back));
    }

    EventImpact simulate(NodeName host, HostScenario event) {
        return impactOf(host, event, event.in(present(), host));
    }

    private EventImpact impactOf(NodeName host, HostScenario event, Forecast forecast) {
        boolean isReturn = event == HostScenario.RETURNED;
        List<Outage> outages =
                isReturn
                        ? forecast.impact().outages()
                        : additional(forecast.impact().outages(), host);
        var judge = new UnexpectedOutages(host, event, forecast.first().explanation());
        // A lost quorum and a host that can't be fenced are risks of their own, and the one cause
        // of all that follows.
        boolean recovers =
                !forecast.losesQuorum()
                        && !(forecast.rest() instanceof Forecast.Rest.AwaitsFencing);
        List<Outage> unexpected = recovers ? judge.among(outages) : List.of();
        return new EventImpact(
                host,
                event,
                baseline.start().policy(),
                outages.stream()
                        .filter(it -> unexpected.contains(it) || !judge.isCoveredByOthers(it))
                        .toList(),
                unexpected,
                event == HostScenario.DRAINED ? remaining(forecast, host) : List.of(),
                isReturn || !recovers
                        ? List.of()
                        : EventImpact.Unpromoted.among(promoted, forecast),
                forecast.overfills());
    }

    /// Leaves out the resources that are interrupted even without the event, except healthy ones that run only on this host.
    private List<Outage> additional(List<Outage> outages, NodeName host) {
        Set<String> interruptedAnyway =
                changes.stream()
                        .filter(it ->
                                it.disturbed()
                                        && !(it.healthy() && it.before().equals(List.of(host))))
                        .map(Outcome::resource)
                        .collect(Collectors.toSet());
        return outages.stream().filter(it -> !interruptedAnyway.contains(it.resource())).toList();
    }

    /// Returns the resources that stay on the host, because they are held, blocked or unmanaged.
    private static List<HeldResource> remaining(Forecast drain, NodeName host) {
        var stays = new LinkedHashMap<String, HeldResource>();
        for (HeldResource stay : drain.impact().stays())
            if (stay.node().equals(host)) stays.put(stay.resource(), stay);
        Explanation end = drain.last().explanation();
        for (Outcome it : end.outcomes())
            if (it.after().contains(host) && !stays.containsKey(it.resource()))
                for (Why why : end.why(it.resource()))
                    stays.put(
                            it.resource(),
                            new HeldResource(it.resource(), host, Cause.inBrief(why.causes())));
        return List.copyOf(stays.values());
    }
}
