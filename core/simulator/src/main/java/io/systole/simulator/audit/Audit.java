package io.systole.simulator.audit;

import io.systole.cib.Cib;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.CibPruner;
import io.systole.simulator.audit.AuditFinding.Effect;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.Goal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Simulates the drain, the loss and the return of each host, and finds the unexpected interruptions and their fixes. Used by
/// `systole audit` and `systole doctor`.
///
/// A *trial* is one simulated event on one host, and its result is an [EventImpact]. Its *unexpected outages* are those that an
/// administrator would not expect. The effects of all trials are grouped by their root cause into *findings*.
///
/// @param policy   the policy in force
/// @param trials   one impact for each policy, event and host; empty if the cluster can't recover anything, as without quorum
/// @param findings the findings under the policy in force, the worst first
/// @param absent   hosts that were not simulated, because they are not in service
/// @param down     resources that should run but don't, so that the simulations show nothing about them
public record Audit(
        Policy policy,
        List<EventImpact> trials,
        List<AuditFinding> findings,
        List<NodeName> absent,
        List<String> down) {
    /// Remedies are tried only for this many findings, the worst ones, because each simulation takes as long as a decision of
    /// the scheduler.
    public static final int MAX_ADVISED_FINDINGS = 10;

    public Audit {
        trials = List.copyOf(trials);
        findings = List.copyOf(findings);
    }

    /// Runs independent tasks, one after the other or in parallel, and returns the results in the order of the
    /// tasks.
    public interface Workers {
        Workers ONE_BY_ONE =
                new Workers() {
                    @Override
                    public <T> List<T> all(Stage stage, List<Supplier<T>> work) {
                        return work.stream().map(Supplier::get).toList();
                    }
                };

        <T> List<T> all(Stage stage, List<Supplier<T>> work);
    }

    /// The stages of an audit: first a task for each host, then one for each finding whose remedies are tried.
    public enum Stage {
        HOSTS,
        REMEDIES
    }

    /// Audits the cluster under the policy of its forecast.
    ///
    /// @param comparesPolicies whether the trials are made under the other policy, too
    public static Audit of(Forecast cluster, boolean comparesPolicies, Workers workers) {
        Schedule.Input start = cluster.start();
        Cib cib = CibPruner.of(start.cib());
        Policy policy = start.policy();
        Function<Policy, EventSimulator> under =
                it ->
                        new EventSimulator(
                                cluster.from(
                                        new Schedule.Input(
                                                cib, start.now(), it, /* isLive= */ false)));
        EventSimulator events = under.apply(policy);
        Optional<EventSimulator> other =
                Policy.values().stream()
                        .filter(it -> comparesPolicies && it != policy)
                        .findFirst()
                        .map(under);
        var ofHosts = new ArrayList<Supplier<List<EventImpact>>>();
        for (NodeName host : events.hosts(/* inService= */ true))
            ofHosts.add(() -> impactsOf(host, events, other));
        List<EventImpact> trials =
                workers.all(Stage.HOSTS, ofHosts).stream()
                        .flatMap(List::stream)
                        .sorted(
                                Comparator.comparingInt((EventImpact it) ->
                                                Policy.values().indexOf(it.policy()))
                                        .thenComparing(EventImpact::event))
                        .toList();
        var drafts =
                draftFindings(cib, trials.stream().filter(it -> it.policy() == policy).toList());
        var searches =
                drafts.stream()
                        .limit(MAX_ADVISED_FINDINGS)
                        .<Supplier<List<AuditFinding>>>map(it -> () -> it.advised(events))
                        .toList();
        var findings = new ArrayList<AuditFinding>();
        workers.all(Stage.REMEDIES, searches).forEach(findings::addAll);
        drafts.stream().skip(MAX_ADVISED_FINDINGS).forEach(it -> findings.add(it.finding()));
        return new Audit(
                policy, trials, findings, events.hosts(/* inService= */ false), events.down());
    }

    private static List<EventImpact> impactsOf(
            NodeName host, EventSimulator events, Optional<EventSimulator> other) {
        List<EventImpact> inForce = events.simulateAll(host);
        if (other.isEmpty()) return inForce;
        Stream<EventImpact> compared =
                inForce.getFirst().policy() == Policy.CONTINUITY
                        ? other.get().simulateAll(host).stream()
                        : inForce.stream().map(it -> underContinuity(it, other.get()));
        return Stream.concat(inForce.stream(), compared).toList();
    }

    /// To save time in a large cluster, an impact under the policy `pacemaker` is reused if `continuity` could not improve it.
    private static EventImpact underContinuity(EventImpact impact, EventSimulator events) {
        var outages =
                impact.event() == HostScenario.LOST ? impact.unexpectedOutages() : impact.outages();
        return outages.isEmpty()
                ? impact.under(Policy.CONTINUITY)
                : events.simulate(impact.host(), impact.event());
    }

    public List<EventImpact> trials(HostScenario event, Policy of) {
        return trials.stream()
                .filter(impact -> impact.event() == event && impact.policy() == of)
                .toList();
    }

    /// Returns the unexpected outages of an event for which a fix was found.
    public List<Outage> avoidable(EventImpact impact) {
        return impact.unexpectedOutages().stream()
                .filter(outage ->
                        findings.stream()
                                .anyMatch(it ->
                                        it.remedy().isPresent()
                                                && it.event() == impact.event()
                                                && it.hosts().contains(impact.host())
                                                && it.resources().contains(outage.resource())))
                .toList();
    }

    /// The key of one finding. Interruptions belong together if they have the same event and effect, and the same resource or
    /// group as their root cause.
    record Origin(HostScenario event, String root, Effect effect) {}

    /// Groups the impacts into findings, the worst first.
    private static List<DraftFinding> draftFindings(Cib cib, List<EventImpact> trials) {
        var groupByMember = new HashMap<String, String>();
        for (ResourceDefinition it : cib.resources().all().toList())
            if (it instanceof GroupDefinition group)
                group.members().forEach(member -> groupByMember.put(member.id(), group.id()));
        var affected = new LinkedHashMap<Origin, List<AffectedResource>>();
        for (EventImpact impact : trials) {
            addOutages(impact, groupByMember, affected);
            addUnpromoted(impact, affected);
            addStays(impact, affected);
            addOverfills(impact, affected);
        }
        // Resources that stay down for the same causes, such as a host on standby, are one finding.
        var byCauses = new HashMap<List<Object>, Origin>();
        var merged = new LinkedHashMap<Origin, List<AffectedResource>>();
        affected.forEach((origin, resources) -> {
            var causes = resources.stream().map(AffectedResource::because).distinct().toList();
            Origin first =
                    origin.effect() == Effect.DOWN
                            ? byCauses.computeIfAbsent(List.of(origin.event(), causes), _ -> origin)
                            : origin;
            merged.computeIfAbsent(first, _ -> new ArrayList<>()).addAll(resources);
        });
        return merged.entrySet().stream()
                .map(it -> DraftFinding.of(it.getKey(), it.getValue()))
                .sorted(Comparator.comparing(DraftFinding::finding, AuditFinding.WORST_FIRST))
                .toList();
    }

    /// Adds the unexpected outages. Those that begin at members of the same group form one finding.
    private static void addOutages(
            EventImpact impact,
            HashMap<String, String> groupByMember,
            LinkedHashMap<Origin, List<AffectedResource>> affected) {
        for (Outage it : impact.unexpectedOutages()) {
            String name = InstanceName.base(it.resource());
            boolean isDown = it.to().isEmpty();
            String root = InstanceName.base(it.root().resource());
            var origin =
                    new Origin(
                            impact.event(),
                            groupByMember.getOrDefault(root, root),
                            isDown ? Effect.DOWN : Effect.RESTART);
            // A clone instance has no identity across plans, so its goal names the node instead.
            Goal goal =
                    isDown && name.equals(it.resource())
                            ? new Goal.Runs(name, /* copies= */ 1)
                            : new Goal.Spared(name, it.from());
            affected.computeIfAbsent(origin, _ -> new ArrayList<>())
                    .add(
                            new AffectedResource(
                                    impact, it.resource(), root, it.because(), it.rules(), goal));
        }
    }

    private static void addUnpromoted(
            EventImpact impact, LinkedHashMap<Origin, List<AffectedResource>> affected) {
        for (EventImpact.Unpromoted it : impact.unpromoted())
            affected.computeIfAbsent(
                            new Origin(impact.event(), it.resource(), Effect.UNPROMOTED),
                            _ -> new ArrayList<>())
                    .add(
                            new AffectedResource(
                                    impact,
                                    it.resource(),
                                    it.resource(),
                                    it.because(),
                                    List.of(),
                                    new Goal.Promoted(it.resource())));
    }

    private static void addOverfills(
            EventImpact impact, LinkedHashMap<Origin, List<AffectedResource>> affected) {
        List<String> vms = impact.overfills().stream().flatMap(it -> it.vms().stream()).toList();
        for (String vm : vms)
            affected.computeIfAbsent(
                            new Origin(impact.event(), vms.getFirst(), Effect.OVERFILL),
                            _ -> new ArrayList<>())
                    .add(
                            new AffectedResource(
                                    impact,
                                    vm,
                                    vms.getFirst(),
                                    MemoryShortfall.describeOverfills(impact.overfills()),
                                    List.of(),
                                    new Goal.Runs(vm, /* copies= */ 1)));
    }

    /// Adds the resources that can't leave the host, as one finding that is named after the first. Clone instances come
    /// last, because they stay only for the VMs that need them.
    private static void addStays(
            EventImpact impact, LinkedHashMap<Origin, List<AffectedResource>> affected) {
        var stays =
                impact.stays().stream()
                        .sorted(Comparator.comparing(Audit::isCloneInstance))
                        .toList();
        for (HeldResource it : stays) {
            var origin =
                    new Origin(
                            impact.event(),
                            InstanceName.base(stays.getFirst().resource()),
                            Effect.STAY);
            affected.computeIfAbsent(origin, _ -> new ArrayList<>())
                    .add(
                            new AffectedResource(
                                    impact,
                                    it.resource(),
                                    origin.root(),
                                    it.because(),
                                    List.of(),
                                    new Goal.Leaves(InstanceName.base(it.resource()), it.node())));
        }
    }

    private static boolean isCloneInstance(HeldResource held) {
        return !InstanceName.base(held.resource()).equals(held.resource());
    }
}
