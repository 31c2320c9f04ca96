package io.systole.simulator.audit;

import io.systole.cib.Cib;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.CibPruner;
import io.systole.simulator.Simulation;
import io.systole.simulator.TransitionForecast;
import io.systole.simulator.audit.LossSimulation.Reach;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Simulates the drain, loss and return of hosts on one CIB for an [Audit], as `systole simulate` does.
final class EventSimulator {
    private final Cib cib;
    private final Instant present;

    /// The plan without any event, by policy. Outages in that plan are not blamed on an event.
    private final Map<Policy, Baseline> baseline = new HashMap<>();

    /// @param promoted the resources that have a promoted instance
    private record Baseline(Observation state, List<Outcome> outcomes, List<String> promoted) {
        /// Returns the outages that the event on this host causes. It leaves out the resources that are interrupted even
        /// without the event, except healthy ones that run only on this host.
        List<Outage> additional(List<Outage> outages, NodeName host) {
            var interruptedAnyway =
                    outcomes.stream()
                            .filter(it ->
                                    it.disturbed()
                                            && !(it.healthy() && it.before().equals(List.of(host))))
                            .map(Outcome::resource)
                            .collect(Collectors.toSet());
            return outages.stream()
                    .filter(it -> !interruptedAnyway.contains(it.resource()))
                    .toList();
        }
    }

    EventSimulator(Cib cib, Instant present) {
        this.cib = CibPruner.of(cib);
        this.present = present;
        for (Policy policy : Policy.values()) {
            Explanation plan =
                    Simulation.schedule(this.cib, List.of(), policy, present).explanation();
            baseline.put(
                    policy, new Baseline(plan.observation(), plan.outcomes(), plan.promoted()));
        }
    }

    private Baseline baseline(Policy policy) {
        return Objects.requireNonNull(baseline.get(policy));
    }

    /// Returns the plan without an event.
    Schedule present(Policy policy) {
        return Simulation.schedule(cib, List.of(), policy, present);
    }

    /// Returns the enabled resources that are down even without an event: no instance is active now and healthy after the
    /// plan. Fence devices are left out.
    List<String> down(Policy policy) {
        Observation state = baseline(policy).state();
        var up =
                baseline(policy).outcomes().stream()
                        .filter(it -> it.healthy() && !it.before().isEmpty())
                        .map(it -> InstanceName.base(it.name()))
                        .collect(Collectors.toSet());
        return state.primitives().stream()
                .filter(it -> !it.disabled())
                .map(PrimitiveState::id)
                .distinct()
                .filter(it -> !up.contains(it) && !cib.resources().isFenceDevice(it))
                .toList();
    }

    /// Returns the cluster nodes and remote nodes that are in service, or the others.
    List<NodeName> hosts(Policy policy, boolean inService) {
        return baseline(policy).state().status().nodes().stream()
                .filter(node -> node.kind() != NodeStatus.Kind.GUEST)
                .filter(node -> inService == (node.state() == NodeStatus.State.ONLINE))
                .map(NodeStatus::name)
                .toList();
    }

    /// Returns the plan for an event. A return is planned on the state after the drain of the host.
    Schedule schedule(NodeName host, HostScenario event, Policy policy) {
        return event == HostScenario.RETURNED
                ? returnAfter(schedule(host, HostScenario.DRAINED, policy), host)
                : Simulation.schedule(cib, List.of(event.to(host)), policy, present);
    }

    /// Plans the return of the host after its drain. [Switchovers] adjusts the promotion scores, as real agents would have.
    private Schedule returnAfter(Schedule drain, NodeName host) {
        return Simulation.schedule(
                Switchovers.after(drain),
                List.of(HostScenario.RETURNED.to(host)),
                drain.input().policy(),
                present);
    }

    /// Simulates each event for the host. The drain is planned only once.
    List<EventImpact> simulateAll(NodeName host, Policy policy) {
        EventImpact loss = simulate(host, HostScenario.LOST, policy);
        Schedule drain = schedule(host, HostScenario.DRAINED, policy);
        return List.of(
                impactOf(host, HostScenario.DRAINED, drain),
                loss,
                impactOf(host, HostScenario.RETURNED, returnAfter(drain, host)));
    }

    EventImpact simulate(NodeName host, HostScenario event, Policy policy) {
        return impactOf(host, event, schedule(host, event, policy));
    }

    private EventImpact impactOf(NodeName host, HostScenario event, Schedule plan) {
        Baseline before = baseline(plan.input().policy());
        return switch (event) {
            case DRAINED -> {
                ImpactReport impact = plan.impact();
                yield impactOf(
                        host,
                        event,
                        plan,
                        before.additional(impact.outages(), host),
                        remaining(plan, impact, host),
                        EventImpact.Unpromoted.among(
                                before.promoted(), new TransitionForecast(plan)));
            }
            case LOST -> {
                var loss =
                        LossSimulation.of(
                                host, plan, before.state(), before.promoted(), Reach.UNTIL_AT_REST);
                yield impactOf(
                        host,
                        event,
                        plan,
                        before.additional(loss.outages(), host),
                        /* stays= */ List.of(),
                        loss.unpromoted());
            }
            case RETURNED ->
                    impactOf(
                            host,
                            event,
                            plan,
                            plan.impact().outages(),
                            /* stays= */ List.of(),
                            /* unpromoted= */ List.of());
        };
    }

    private static EventImpact impactOf(
            NodeName host,
            HostScenario event,
            Schedule plan,
            List<Outage> outages,
            List<HeldResource> stays,
            List<EventImpact.Unpromoted> unpromoted) {
        var judge = new UnexpectedOutages(host, event, plan.explanation());
        List<Outage> unexpected = judge.among(outages);
        var ofServices =
                outages.stream()
                        .filter(it -> unexpected.contains(it) || !judge.isCoveredByOthers(it))
                        .toList();
        return new EventImpact(
                host,
                event,
                plan.input().policy(),
                ofServices,
                unexpected,
                stays,
                unpromoted,
                plan.overfills());
    }

    /// Returns the resources that stay on the host, because they are held, blocked or unmanaged.
    private static List<HeldResource> remaining(
            Schedule schedule, ImpactReport impact, NodeName host) {
        var stays = new LinkedHashMap<String, HeldResource>();
        for (HeldResource stay : impact.stays())
            if (stay.node().equals(host)) stays.put(stay.resource(), stay);
        for (Outcome it : schedule.explanation().outcomes())
            if (it.after().contains(host) && !stays.containsKey(it.resource()))
                for (Why why : schedule.explanation().why(it.resource()))
                    stays.put(
                            it.resource(),
                            new HeldResource(it.resource(), host, Cause.inBrief(why.causes())));
        return List.copyOf(stays.values());
    }
}
