package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.quorum.Shutdown;
import io.systole.model.InstanceName;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.scheduler.outage.HeldResource;
import io.systole.simulator.remedy.Advisor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;

/// A document, and what the scheduler decides for it.
///
/// @param isSettled no operation is pending, and the scheduler has nothing to do
/// @param nextTry   when the scheduler will retry something by itself
/// @param outdated  when time alone may change the answers
/// @param stays     resources that should leave their node, but are held there
/// @param forgone   moves that are not made for a mere preference
public record ClusterView(
        Snapshot snapshot,
        boolean isSettled,
        Optional<Instant> nextTry,
        Optional<Instant> outdated,
        List<HeldResource> stays,
        List<Schedule.Forgone> forgone) {

    private static final String FEATURE_SET = "3.19.0";

    /// @param fallback the policy if the document names none
    public static ClusterView of(Element document, Instant now, Policy fallback) {
        return of(new Snapshot(document, now, named -> named.orElse(fallback)));
    }

    public static ClusterView of(Snapshot snapshot) {
        return of(snapshot, Advisor::stays);
    }

    /// Quicker, as no remedies are tried for what stays.
    public static ClusterView withoutAdvice(Snapshot snapshot) {
        return of(snapshot, Schedule::stays);
    }

    private static ClusterView of(Snapshot snapshot, Function<Schedule, List<HeldResource>> stays) {
        Element document = snapshot.document();
        Instant now = snapshot.now();
        if (!CibDocument.isAnyHostOnline(document) || ActiveOnHost.isAnyOperationPending(document))
            return unsettled(snapshot);
        var cib = CibReader.understand(document);
        Policy policy = snapshot.choice().apply(Scheduler.policyOf(cib, now));
        var decision = LiveScheduler.decide(cib, now, policy, 1, FEATURE_SET);
        Optional<Instant> recheck =
                decision.graph()
                        .header("recheck-by")
                        .map(text -> Instant.ofEpochSecond(LenientParser.integer(text).orElse(0)));
        return new ClusterView(
                snapshot,
                !decision.graph().hasWork(),
                decision.schedule().nextRetry(),
                recheck,
                decision.graph().hasWork()
                        ? decision.schedule().stays()
                        : stays.apply(decision.schedule()),
                decision.schedule().forgone());
    }

    /// Without asking the scheduler.
    public static ClusterView unsettled(Snapshot snapshot) {
        return new ClusterView(
                snapshot, false, Optional.empty(), Optional.empty(), List.of(), List.of());
    }

    /// Of a simulated cluster, which keeps the histories of migrations.
    public static ClusterView atRest(Snapshot snapshot) {
        Schedule schedule = snapshot.schedule();
        return new ClusterView(
                snapshot,
                !schedule.graph().hasWork(),
                schedule.nextRetry(),
                Optional.empty(),
                Advisor.stays(schedule),
                schedule.forgone());
    }

    public Element document() {
        return snapshot.document();
    }

    public Instant now() {
        return snapshot.now();
    }

    /// Whether the quorum holds without this host, and without those that may have been told before that they may go.
    public Shutdown shutdown(NodeName host) {
        Element document = document();
        List<NodeName> hosts = snapshot.hosts();
        boolean isAllStopped =
                hosts.stream().allMatch(it -> ActiveOnHost.on(document, it).isEmpty());
        if (isAllStopped || !CibDocument.isMember(document, host))
            return new Shutdown.Harmless(false);
        List<NodeName> others =
                hosts.stream()
                        .filter(other -> !other.equals(host) && mayGoBefore(other, host))
                        .toList();
        return Shutdown.of(host, others, snapshot.votes(), snapshot.quorumLoss());
    }

    /// The earlier drain keeps its permission. Where the order is not known, each must reckon with the other.
    private boolean mayGoBefore(NodeName other, NodeName host) {
        Element document = document();
        if (!CibDocument.isOnline(document, other) || CibDocument.isShuttingDown(document, other))
            return true;
        boolean isLater =
                Drain.since(document, other)
                        .flatMap(its -> Drain.since(document, host).map(its::isAfter))
                        .orElse(false);
        return Drain.isOn(document, other) && !isLater;
    }

    public HostState host(NodeName host) {
        Element document = document();
        if (CibDocument.hasLeft(document, host)) return new HostState.Off();
        if (!CibDocument.isOnline(document, host)) return new HostState.Lost();
        SortedSet<String> active = ActiveOnHost.on(document, host);
        if (Drain.isReturning(document, host)) {
            var missing = new ArrayList<>(Drain.ran(document, host));
            missing.removeIf(resource -> TemporaryRule.target(document, resource).isEmpty());
            return missing.isEmpty() ? new HostState.Active() : new HostState.Refilling(missing);
        }
        if (!Drain.isOn(document, host)) return new HostState.Active();

        if (!isSettled) return new HostState.Draining(List.copyOf(active));
        List<PrimitiveState> there =
                snapshot.observe().primitives().stream()
                        .filter(it -> it.nodes().contains(host))
                        .toList();
        var remaining = new ArrayList<HostState.Remaining>();
        for (String resource : active) remaining.add(remaining(resource, host, there));
        if (active.isEmpty())
            for (PrimitiveState state : there)
                if (state.failed() && !state.managed())
                    remaining.add(unrecovered(state.id(), host));
        return remaining.isEmpty()
                ? new HostState.Empty()
                : new HostState.Blocked(remaining, nextTry);
    }

    /// It is dead, but counts as running until its host leaves: only then would its dependents be stopped.
    private static HostState.Remaining unrecovered(String resource, NodeName host) {
        String because = "it has failed there, and the cluster may not recover it";
        return new HostState.Remaining(
                resource,
                because,
                "systole cleanup %s %s".formatted(resource, host),
                List.of(),
                because);
    }

    private HostState.Remaining remaining(
            String resource, NodeName host, List<PrimitiveState> there) {
        String id = InstanceName.base(resource);
        Optional<PrimitiveState> state =
                there.stream().filter(it -> it.id().equals(id)).findFirst();
        var failures = state.map(PrimitiveState::failedMigrations).orElse(List.of());
        String because =
                state.filter(it -> !it.managed()).isPresent()
                        ? "the cluster may not act on it"
                        : "the scheduler leaves it there";
        return stays.stream()
                .filter(stay ->
                        stay.node().equals(host) && InstanceName.base(stay.resource()).equals(id))
                .map(stay ->
                        new HostState.Remaining(
                                resource, stay.because(), stay.remedy(), failures, stay.kind()))
                .findFirst()
                .orElseGet(() ->
                        new HostState.Remaining(
                                resource,
                                because,
                                "`systole why %s` tells more".formatted(id),
                                failures,
                                because));
    }
}
