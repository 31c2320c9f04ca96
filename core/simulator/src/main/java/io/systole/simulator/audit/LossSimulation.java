package io.systole.simulator.audit;

import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.outage.InterruptionCause;
import io.systole.scheduler.result.outage.Justification;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.TransitionForecast;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The outages that the loss of a host would cause, according to the scheduler. `status`, `doctor`, `balance` and `audit` all
/// use it.
///
/// @param outages    the interrupted resources, each with the node on which it runs in the end
/// @param unpromoted the resources that are left without a promoted instance
public record LossSimulation(List<Outage> outages, List<EventImpact.Unpromoted> unpromoted) {

    /// How far the interruptions are followed. Each further transition costs another plan.
    public enum Reach {
        FIRST_TRANSITION,
        UNTIL_AT_REST
    }

    /// @param plan     the first plan after the loss
    /// @param before   the state before the loss
    /// @param promoted the resources that would have a promoted instance without the loss
    public static LossSimulation of(
            NodeName host, Schedule plan, Observation before, List<String> promoted, Reach reach) {
        var forecast = new TransitionForecast(plan);
        Map<String, Outage> outages = firstOutages(host, plan, before);
        // Later transitions are simulated only if they can matter. A resource that the first one
        // leaves down may start later, and an instance may be promoted later. If a clone runs on
        // only some nodes, a resource that uses its instance on the lost host stops only after the
        // fencing.
        if (reach == Reach.UNTIL_AT_REST
                && (outages.values().stream().anyMatch(it -> staysDown(it, host))
                        || !promoted.isEmpty()
                        || hasUnevenClones(before))) applyLaterPlans(host, forecast, outages);
        return new LossSimulation(
                List.copyOf(outages.values()), EventImpact.Unpromoted.among(promoted, forecast));
    }

    /// Returns the impact of the first plan after hosts were lost, including all resources that ran on the lost hosts. All of
    /// Systole's commands count these same outages.
    public static ImpactReport impact(Schedule plan, Observation before) {
        ImpactReport impact = plan.impact();
        var all = new LinkedHashSet<>(impact.impacts());
        for (NodeName host : before.nodes())
            if (plan.explanation().isLost(host))
                all.addAll(firstOutages(host, plan, before).values());
        return new ImpactReport(List.copyOf(all), impact.stays(), impact.doubts());
    }

    /// Returns the outages of the first plan by resource, with those of the resources on the lost host that the plan does
    /// not touch.
    private static Map<String, Outage> firstOutages(
            NodeName host, Schedule plan, Observation before) {
        var outages = new LinkedHashMap<String, Outage>();
        ImpactReport impact = plan.impact();
        for (Outage it : impact.outages()) outages.put(it.resource(), it);
        var untouched = new HashSet<>(before.runningOn(host));
        untouched.removeAll(outages.keySet());
        impact.live().forEach(move -> untouched.remove(move.resource()));
        untouched.removeIf(plan.input().cib().resources()::isFenceDevice);
        if (!untouched.isEmpty())
            for (Outcome it : plan.explanation().outcomes())
                if (untouched.contains(it.name()))
                    for (Why why : plan.explanation().why(it.resource()))
                        outages.put(it.resource(), unplanned(why, host, before.isFencingEnabled()));
        return outages;
    }

    /// Creates the outage of a resource that ran on the lost host, but that no step interrupts. Without fencing, the plan assumes
    /// that the resource has stopped, and may start it. With fencing, the resource is blocked or in doubt, and only a later plan
    /// can show that it runs.
    private static Outage unplanned(Why why, NodeName host, boolean isFencingEnabled) {
        Outcome it = why.outcome();
        String because = Cause.inBrief(why.causes());
        return new Outage(
                it.resource(),
                it.canMigrate(),
                host,
                /* to= */ it.after().stream()
                        .findFirst()
                        .filter(_ -> it.healthy() && !isFencingEnabled),
                new Outage.Root(it.resource(), because),
                InterruptionCause.HOST_LOST,
                Justification.FORCED,
                because,
                /* rules= */ List.of(),
                /* promotedOn= */ Optional.empty());
    }

    /// Whether a resource stays down. Instances of clones and the connection to a remote node are lost with their host anyway,
    /// and don't count.
    private static boolean staysDown(Outage outage, NodeName host) {
        return outage.to().isEmpty()
                && !isInstance(outage.resource())
                && !host.isSame(outage.resource());
    }

    /// Whether some clone runs on only some of the nodes.
    private static boolean hasUnevenClones(Observation cluster) {
        return cluster.nodes().stream().map(it -> clonesOn(it, cluster)).distinct().count() > 1;
    }

    private static Set<String> clonesOn(NodeName node, Observation cluster) {
        return cluster.runningOn(node).stream()
                .filter(LossSimulation::isInstance)
                .map(InstanceName::base)
                .collect(Collectors.toSet());
    }

    /// Updates the outages from the later transitions: corrects where each resource ends up, and adds the resources that stop
    /// later for good. The outages of clone instances stay unchanged: their keys have an instance number, which changes
    /// from plan to plan, and so never match `end.id()`, which has none.
    private static void applyLaterPlans(
            NodeName host, TransitionForecast forecast, Map<String, Outage> outages) {
        var later = new HashMap<String, Outage>();
        forecast.plans()
                .skip(1)
                .forEach(plan ->
                        plan.impact().outages().forEach(it -> later.put(it.resource(), it)));
        Schedule last = forecast.last();
        for (PrimitiveState end : last.explanation().observation().primitives()) {
            // In a simulation a lost remote node is back as soon as it has been fenced. Its
            // connection and the resources that run on it again must not count as recovered.
            if (host.isSame(end.id()) || end.nodes().contains(host)) continue;
            Optional<NodeName> node = end.nodes().stream().findFirst();
            // A resource is not recovered if it is unmanaged, or if the cluster never becomes idle.
            if (node.isPresent() && (!end.managed() || last.graph().hasWork())) continue;
            if (node.isEmpty() && later.containsKey(end.id()))
                outages.putIfAbsent(end.id(), later.get(end.id()));
            outages.computeIfPresent(end.id(), (_, outage) -> outage.endingOn(node));
        }
    }

    private static boolean isInstance(String resource) {
        return !InstanceName.base(resource).equals(resource);
    }

    /// Returns the resources that are stopped to make way for more important ones, and the resources that stop with them.
    public List<String> displaced() {
        var roots =
                outages.stream()
                        .filter(it -> it.kind() == InterruptionCause.DISPLACED)
                        .map(Outage::resource)
                        .toList();
        return outages.stream()
                .filter(it -> roots.contains(it.root().resource()))
                .map(Outage::resource)
                .toList();
    }

    /// Returns the resources that do not run again.
    public List<String> down() {
        return outages.stream().filter(it -> it.to().isEmpty()).map(Outage::resource).toList();
    }
}
