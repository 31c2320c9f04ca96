package io.systole.simulator.audit;

import io.systole.cib.Cib;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.explain.Why;
import io.systole.scheduler.observe.NodeStatus;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.scheduler.outage.HeldResource;
import io.systole.scheduler.outage.ImpactReport;
import io.systole.scheduler.outage.InterruptionCause;
import io.systole.scheduler.outage.Justification;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import io.systole.simulator.Simulation;
import io.systole.simulator.SmallerDocument;
import io.systole.simulator.remedy.Goal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Simulates events on one document, as `simulate` does.
final class EventTrials {
    private final Cib cib;
    private final Instant present;

    /// What happens without an event. Resources that are interrupted even then don't count.
    private final Map<Policy, List<Outcome>> anyway = new HashMap<>();

    private final Set<String> fenceDevices = new HashSet<>();

    EventTrials(Cib cib, Instant present) {
        this.cib = SmallerDocument.of(cib);
        this.present = present;
        for (Policy policy : Policy.values())
            anyway.put(
                    policy,
                    Simulation.schedule(this.cib, List.of(), policy, present)
                            .explanation()
                            .outcomes());
        cib.root()
                .child("configuration")
                .ifPresent(all ->
                        all.visit(it -> {
                            if (it.attribute("class", "").equals("stonith"))
                                fenceDevices.add(it.id());
                        }));
    }

    /// What should run, and has no copy that runs both now and after the plan that is due.
    List<String> down(Policy policy) {
        var up =
                anyway.getOrDefault(policy, List.of()).stream()
                        .filter(it -> it.well() && !it.before().isEmpty())
                        .map(it -> InstanceName.base(it.name()))
                        .collect(Collectors.toSet());
        return Scheduler.observe(cib, present, policy).primitives().stream()
                .filter(it -> !it.disabled())
                .map(PrimitiveState::id)
                .distinct()
                .filter(it -> !up.contains(it) && !fenceDevices.contains(it))
                .toList();
    }

    /// The cluster nodes and remote nodes that are in service, or the others.
    List<NodeName> hosts(Policy policy, boolean inService) {
        return Scheduler.observe(cib, present, policy).status().nodes().stream()
                .filter(node -> node.kind() != NodeStatus.Kind.GUEST)
                .filter(node -> inService == (node.state() == NodeStatus.State.ONLINE))
                .map(NodeStatus::name)
                .toList();
    }

    Schedule schedule(NodeName host, HostEvent event, Policy policy) {
        return event == HostEvent.RETURNED
                ? returnAfter(schedule(host, HostEvent.DRAINED, policy), host)
                : Simulation.schedule(cib, List.of(event.to(host)), policy, present);
    }

    private Schedule returnAfter(Schedule drain, NodeName host) {
        return Simulation.schedule(
                Switchovers.after(drain),
                List.of(HostEvent.RETURNED.to(host)),
                drain.input().policy(),
                present);
    }

    /// Each event. The drain is planned only once.
    List<Trial> playAll(NodeName host, Policy policy) {
        Trial loss = play(host, HostEvent.LOST, policy);
        Schedule drain = schedule(host, HostEvent.DRAINED, policy);
        return List.of(
                trial(host, HostEvent.DRAINED, drain),
                loss,
                trial(host, HostEvent.RETURNED, returnAfter(drain, host)));
    }

    Trial play(NodeName host, HostEvent event, Policy policy) {
        return trial(host, event, schedule(host, event, policy));
    }

    private Trial trial(NodeName host, HostEvent event, Schedule schedule) {
        Policy policy = schedule.input().policy();
        ImpactReport impact = schedule.impact();
        List<Outcome> before =
                event == HostEvent.RETURNED ? List.of() : anyway.getOrDefault(policy, List.of());
        var known =
                before.stream()
                        .filter(it -> it.disturbed() && !(it.well() && it.before().contains(host)))
                        .map(Outcome::resource)
                        .collect(Collectors.toSet());
        var outages = new LinkedHashMap<String, Outage>();
        for (Outage outage : impact.outages()) outages.put(outage.resource(), outage);
        if (event == HostEvent.LOST)
            for (Outcome it : before)
                if (it.before().contains(host)
                        && it.resource().equals(it.name())
                        && !outages.containsKey(it.resource())
                        && !fenceDevices.contains(it.name()))
                    for (Why why : schedule.explanation().why(it.resource()))
                        outages.put(it.resource(), lost(why, host));
        outages.keySet().removeAll(known);
        return new Trial(
                host,
                event,
                policy,
                List.copyOf(outages.values()),
                new Surprises(host, event, schedule.explanation()).among(outages.values()),
                event == HostEvent.DRAINED ? remaining(schedule, impact, host) : List.of(),
                unpromoted(schedule, before));
    }

    /// A promotion may come only in the transition after this one.
    private static List<Trial.Unpromoted> unpromoted(Schedule schedule, List<Outcome> before) {
        var lost =
                new ArrayList<>(
                        before.stream()
                                .filter(it -> it.role() == Role.PROMOTED)
                                .map(Outcome::name)
                                .distinct()
                                .toList());
        if (!lost.isEmpty()) lost.removeAll(schedule.explanation().promoted());
        if (!lost.isEmpty())
            lost.removeAll(
                    schedule.input()
                            .with(Simulation.after(schedule))
                            .schedule()
                            .explanation()
                            .promoted());
        return lost.stream()
                .map(it ->
                        new Trial.Unpromoted(
                                it,
                                Cause.inBrief(
                                        new Goal.Promoted(it).causes(schedule.explanation()))))
                .toList();
    }

    /// Without fencing the plan takes what ran on a lost host for stopped, and has no step that interrupts it.
    private static Outage lost(Why why, NodeName host) {
        Outcome it = why.outcome();
        String because = Cause.inBrief(why.causes());
        return new Outage(
                it.resource(),
                it.canMigrate(),
                host,
                it.after().stream().findFirst().filter(_ -> it.well()),
                new Outage.Root(it.resource(), because),
                InterruptionCause.HOST_LOST,
                Justification.FORCED,
                because,
                List.of(),
                Optional.empty(),
                List.of());
    }

    /// What is held there, and what is blocked or unmanaged.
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
                            new HeldResource(
                                    it.resource(), host, Cause.inBrief(why.causes()), List.of()));
        return List.copyOf(stays.values());
    }
}
