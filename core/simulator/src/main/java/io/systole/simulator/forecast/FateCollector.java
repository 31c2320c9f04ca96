package io.systole.simulator.forecast;

import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.InterruptionCause;
import io.systole.scheduler.result.outage.Justification;
import io.systole.scheduler.result.outage.ResourceImpact;
import io.systole.scheduler.result.outage.ResourceImpact.Leaves;
import io.systole.scheduler.result.outage.ResourceImpact.Live;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Sums up the plans of a [Forecast] in one [ImpactReport].
final class FateCollector {
    private final Forecast forecast;
    private final Supplier<Observation> before;

    /// In the order of events. An instance has no identity across plans, so its key has its node in place of its number.
    private final Map<List<Object>, ResourceImpact> impacts = new LinkedHashMap<>();

    private final Set<NodeName> lost = new HashSet<>();

    /// @param before the state before the supposed events
    FateCollector(Forecast forecast, Supplier<Observation> before) {
        this.forecast = forecast;
        this.before = before;
    }

    ImpactReport collect() {
        forecast.plans().forEach(this::add);
        Schedule last = forecast.last();
        var states = new HashMap<String, PrimitiveState>();
        if (impacts.values().stream().anyMatch(Outage.class::isInstance))
            last.explanation().observation().primitives().forEach(it -> states.put(it.id(), it));
        List<ResourceImpact> all =
                impacts.values().stream()
                        .map(it -> it instanceof Outage outage ? ended(outage, states) : it)
                        .toList();
        // A simulated probe settles a doubt, but only by inventing the answer.
        var doubts = new LinkedHashMap<String, UncertainVm>();
        for (Schedule plan : List.of(forecast.first(), last))
            plan.impact().doubts().forEach(it -> doubts.putIfAbsent(it.resource(), it));
        for (ResourceImpact it : all) if (it instanceof Outage) doubts.remove(it.resource());
        return new ImpactReport(all, last.impact().stays(), List.copyOf(doubts.values()));
    }

    private void add(Schedule plan) {
        for (ResourceImpact impact : plan.impact().impacts())
            switch (impact) {
                case Live(var vm, var from, var to) -> {
                    if (forecast.happens(plan, vm, List.of(to)))
                        impacts.putIfAbsent(List.of(vm, from, to), impact);
                }
                case Leaves(var instance, var from, _) -> {
                    if (forecast.happens(plan, instance, List.of(from)))
                        impacts.putIfAbsent(key(instance, from), impact);
                }
                case Outage it -> {
                    boolean happens = forecast.happens(plan, it.resource(), List.of(it.from()));
                    if (happens) add(it);
                    else if (plan.explanation().isLost(it.from()))
                        add(it.endingOn(Optional.empty()));
                }
            }
        for (NodeName host : plan.explanation().observation().nodes())
            if (plan.explanation().isLost(host) && lost.add(host))
                addLostWith(
                        host,
                        plan,
                        plan == forecast.first() ? before.get() : plan.explanation().observation());
    }

    private void add(Outage outage) {
        impacts.putIfAbsent(key(outage.resource(), outage.from()), outage);
    }

    private static List<Object> key(String resource, NodeName node) {
        String name = InstanceName.base(resource);
        return name.equals(resource) ? List.of(name) : List.of(name, node);
    }

    /// Adds what ran on the lost host, although no step of the plan stops it. Without fencing, the plan assumes that it has stopped. With
    /// fencing, it is blocked or in doubt.
    private void addLostWith(NodeName host, Schedule plan, Observation state) {
        var untouched = new HashSet<>(state.runningOn(host));
        plan.impact().impacts().forEach(it -> untouched.remove(it.resource()));
        untouched.removeIf(plan.input().cib().resources()::isFenceDevice);
        if (untouched.isEmpty()) return;
        // A VM runs on if it is still being copied to the lost host, or has arrived from it.
        for (PrimitiveState it : state.primitives())
            if (it.pending()
                    .filter(step ->
                            (step.task().equals(Task.MIGRATE_TO)
                                            || step.task().equals(Task.MIGRATE_FROM))
                                    && !plan.explanation().isLost(step.node()))
                    .isPresent()) untouched.remove(it.id());
        for (Outcome it : plan.explanation().outcomes())
            if (untouched.contains(it.name()))
                for (Why why : plan.explanation().why(it.resource())) {
                    String because = Cause.inBrief(why.causes());
                    add(
                            new Outage(
                                    it.resource(),
                                    it.canMigrate(),
                                    host,
                                    /* to= */ Optional.empty(),
                                    new Outage.Root(it.resource(), because),
                                    InterruptionCause.HOST_LOST,
                                    Justification.FORCED,
                                    because,
                                    /* rules= */ List.of(),
                                    /* promotedOn= */ Optional.empty()));
                }
    }

    /// Returns the outage with the node on which its resource ends up. That of an instance stays as its plan has it.
    private Outage ended(Outage outage, Map<String, PrimitiveState> states) {
        PrimitiveState end = states.get(outage.resource());
        if (end == null || forecast.rest() instanceof Forecast.Rest.NotReached) return outage;
        Explanation last = forecast.last().explanation();
        // In a simulation a lost remote node is back as soon as it has been fenced. Its connection,
        // and what runs on it again, must not count as recovered.
        if (lost.stream()
                .anyMatch(it ->
                        !last.isLost(it) && (it.isSame(end.id()) || end.nodes().contains(it))))
            return outage;
        return outage.endingOn(
                end.nodes().stream().filter(it -> !last.isLost(it) && !end.failed()).findFirst());
    }
}
