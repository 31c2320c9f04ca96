package io.systole.control.cluster.view;

import io.systole.cib.document.Element;
import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.ForeignGuest;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.CutOffNotes;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.control.cluster.quorum.ShutdownSafety;
import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.model.InstanceName;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.LiveScheduler;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.remedy.AdvisedAnswer;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import io.systole.transition.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// A [Snapshot] of a cluster with the scheduler's decision for it. It gives the state of each host, and shows whether the cluster
/// is settled, that is, has nothing under way or due.
///
/// A resource or a host may be settled while others are not, so that one long migration does not hold up all requests.
///
/// @param isSettled no operation is pending, no service is awaited, and the scheduler has nothing to do
/// @param nextTry   when the scheduler will retry something by itself
/// @param outdated  when this view may become outdated even without a change of the CIB
/// @param stays     resources that should leave their node, but are held there
/// @param skippedMoves   moves that are skipped, because they would interrupt a service for a mere preference
/// @param outlook   the forecast of the remaining work of an unsettled cluster. If the work is unknown, all counts as busy
public record ClusterView(
        Snapshot snapshot,
        boolean isSettled,
        Optional<Instant> nextTry,
        Optional<Instant> outdated,
        List<AdvisedAnswer<HeldResource>> stays,
        List<Schedule.Skipped> skippedMoves,
        ClusterForecast outlook) {

    /// The feature set for the transition graph. The graph is only inspected here, and never sent to a controller.
    private static final String FEATURE_SET = "3.19.0";

    /// @param fallback the policy if the CIB names none
    public static ClusterView of(Element document, Instant now, Policy fallback) {
        return of(new Snapshot(document, now, named -> named.orElse(fallback)));
    }

    public static ClusterView of(Snapshot snapshot) {
        return of(snapshot, plan -> advisedStays(snapshot, plan));
    }

    private static List<AdvisedAnswer<HeldResource>> advisedStays(
            Snapshot snapshot, Schedule plan) {
        return plan.heldResources().isEmpty() && plan.unmanagedOnDrainedNodes().isEmpty()
                ? List.of()
                : Advisor.of(snapshot.forecast(plan)).stays();
    }

    /// Returns a view without remedies for the held resources, which is quicker.
    public static ClusterView withoutAdvice(Snapshot snapshot) {
        return of(snapshot, ClusterView::staysWithoutAdvice);
    }

    static List<AdvisedAnswer<HeldResource>> staysWithoutAdvice(Schedule schedule) {
        return schedule.heldResources().stream()
                .map(it -> new AdvisedAnswer<>(it, /* fix= */ Optional.empty()))
                .toList();
    }

    /// Runs the scheduler, unless no host has joined yet or an operation is pending.
    ///
    /// @param findHeld finds the held resources of a cluster at rest, with or without their fixes
    private static ClusterView of(
            Snapshot snapshot, Function<Schedule, List<AdvisedAnswer<HeldResource>>> findHeld) {
        Element document = snapshot.document();

        if (!CibValues.isAnyHostOnline(document)) return unsettled(snapshot);
        var outlook = new ClusterForecast(snapshot, findHeld);
        if (snapshot.active().isAnyOperationPending()) return unsettled(snapshot, outlook);
        var decision =
                LiveScheduler.decide(
                        snapshot.cib(),
                        snapshot.now(),
                        snapshot.policy(),
                        /* transition= */ 1,
                        FEATURE_SET);
        Optional<Instant> recheck =
                decision.graph()
                        .header("recheck-by")
                        .map(text -> Instant.ofEpochSecond(LenientParser.integer(text).orElse(0)));
        boolean isBusy = decision.graph().hasWork() || decision.schedule().awaitsBoot();
        return new ClusterView(
                snapshot,
                !isBusy,
                decision.schedule().nextRetry(),
                Stream.concat(
                                recheck.stream(),
                                snapshot.clusterNodes().stream()
                                        .flatMap(
                                                it -> snapshot.arrivalWatches(it).values().stream())
                                        .map(ArrivalWatch::until))
                        .min(Instant::compareTo),
                isBusy
                        ? staysWithoutAdvice(decision.schedule())
                        : findHeld.apply(decision.schedule()),
                decision.schedule().skippedMoves(),
                outlook);
    }

    /// Returns a view in which nothing is settled, without running the scheduler.
    public static ClusterView unsettled(Snapshot snapshot) {
        return unsettled(snapshot, ClusterForecast.UNKNOWN);
    }

    private static ClusterView unsettled(Snapshot snapshot, ClusterForecast outlook) {
        return new ClusterView(
                snapshot,
                /* isSettled= */ false,
                /* nextTry= */ Optional.empty(),
                /* outdated= */ Optional.empty(),
                /* stays= */ List.of(),
                /* skippedMoves= */ List.of(),
                outlook);
    }

    /// Returns the view of a saved CIB, with remedies.
    public static ClusterView ofSaved(Snapshot snapshot) {
        Schedule schedule = snapshot.schedule();
        return simulated(snapshot, schedule, advisedStays(snapshot, schedule));
    }

    /// Returns the view of the state in which a forecast of the cluster ends, without remedies.
    public static ClusterView atRest(Snapshot cluster, Forecast forecast) {
        return simulated(
                cluster.at(forecast.last()), forecast.last(), staysWithoutAdvice(forecast.last()));
    }

    /// Like [#atRest(Snapshot, Forecast)] for the advisor's forecast, with its remedies.
    public static ClusterView atRest(Snapshot cluster, Advisor advisor) {
        Schedule last = advisor.forecast().last();
        return simulated(cluster.at(last), last, advisor.stays());
    }

    /// In a real cluster, the scheduler deletes the histories of finished migrations when it is idle, and [#of(Snapshot)] counts that as
    /// work. A simulation keeps those histories, so this view does not.
    private static ClusterView simulated(
            Snapshot snapshot, Schedule schedule, List<AdvisedAnswer<HeldResource>> stays) {
        return new ClusterView(
                snapshot,
                !schedule.graph().hasWork(),
                schedule.nextRetry(),
                /* outdated= */ Optional.empty(),
                stays,
                schedule.skippedMoves(),
                ClusterForecast.UNKNOWN);
    }

    public Element document() {
        return snapshot.document();
    }

    public Instant now() {
        return snapshot.now();
    }

    /// Whether nothing is under way or due for any part of the resource.
    public boolean isSettled(String resource) {
        if (isSettled) return true;
        List<String> parts = ResourceSettings.primitives(document(), resource);
        return parts.stream().noneMatch(snapshot.active()::isBusy)
                && outlook.work().filter(it -> parts.stream().noneMatch(it::concerns)).isPresent();
    }

    /// Whether nothing is under way or due on the host.
    public boolean isSettled(NodeName host) {
        return isSettled
                || (!snapshot.active().isBusy(host)
                        && outlook.work().filter(it -> !it.concerns(host)).isPresent());
    }

    /// Whether no part of the resource is active, and no operation is planned for it. After a clean-up, or before a host has
    /// joined, a resource only seems to be stopped until it has been probed.
    public boolean isStopped(String resource) {
        if (!CibValues.isAnyHostOnline(document())
                || !ActiveOnHost.hosts(document(), resource).isEmpty()) return false;
        List<String> parts = ResourceSettings.primitives(document(), resource);
        return isSettled
                || snapshot.schedule().graph().steps().stream()
                        .filter(it -> it.kind() == Step.Kind.RESOURCE)
                        .flatMap(it -> it.resource().stream())
                        .noneMatch(it -> parts.contains(InstanceName.base(it.id())));
    }

    /// Whether the scheduler will retry something by itself. Call it only for a resource or host that is settled.
    public boolean awaitsRetry() {
        return nextTryAtRest().isPresent();
    }

    private Optional<Instant> nextTryAtRest() {
        return isSettled ? nextTry : outlook.nextTry();
    }

    /// Whether the CIB can be changed without harm to running operations.
    ///
    /// Each change ends the transition. Queued migrations would then wait until the slowest running migration ends. Under
    /// Pacemaker's rules, the next plan may also choose another host for a half-migrated VM, and restart that VM.
    public boolean allowsChange() {
        return isSettled
                || (snapshot.policy() == Policy.CONTINUITY
                        && outlook.work().filter(it -> !it.hasQueuedMigration()).isPresent());
    }

    /// Returns whether the quorum holds without this host, and without the other hosts that may be shut down first.
    public ShutdownSafety shutdown(NodeName host) {
        Element document = document();
        List<NodeName> hosts = snapshot.clusterNodes();
        boolean isAllStopped =
                snapshot.hosts().stream().allMatch(it -> snapshot.active().on(it).isEmpty());
        // The quorum does not matter if nothing runs. A remote node or a host that has left has no
        // vote to lose.
        if (isAllStopped || !hosts.contains(host) || !CibValues.isMember(document, host))
            return new ShutdownSafety.Harmless(/* waitsForAll= */ false);
        List<NodeName> others =
                hosts.stream()
                        .filter(other -> !other.equals(host) && mayGoBefore(other, host))
                        .toList();
        return ShutdownSafety.of(host, others, snapshot.votes(), snapshot.quorumLoss());
    }

    /// Whether `other` may be off before `host` shuts down: it is off or leaving already, or was drained first. If the
    /// order of two drains is unknown, each host assumes that the other goes first.
    private boolean mayGoBefore(NodeName other, NodeName host) {
        Element document = document();
        if (!CibValues.isOnline(document, other) || CibValues.isShuttingDown(document, other))
            return true;
        boolean isLater =
                Drain.since(document, other)
                        .flatMap(its -> Drain.since(document, host).map(its::isAfter))
                        .orElse(false);
        return Drain.isOn(document, other) && !isLater;
    }

    /// Whether a host that is recorded as down may only be out of reach. One of two hosts keeps its quorum when it is cut off, so
    /// there only the other's resources show that. A host that has left them running in maintenance mode is not unclean.
    private boolean mayStillRun(NodeName host) {
        return (CibValues.mayRunUnreached(document(), host) && snapshot.fencing(host).isEmpty())
                || (!snapshot.active().on(host).isEmpty() && snapshot.observe().isUnclean(host));
    }

    /// Returns the host's state. A drained host counts as blocked or empty only when nothing is under way or due on it.
    public HostState host(NodeName host) {
        Element document = document();
        if (CibValues.hasLeft(document, host))
            return mayStillRun(host) ? new HostState.Lost() : new HostState.Off();
        if (!CibValues.isOnline(document, host)) return new HostState.Lost();
        SortedSet<String> active = snapshot.active().on(host);
        if (CibValues.isShuttingDown(document, host) && !Drain.isOn(document, host))
            return new HostState.ShuttingDown(Drain.movableOn(document, host));
        if (Drain.isReturning(document, host)) {
            // A resource is on its way back for as long as a temporary rule moves it.
            var missing = new ArrayList<>(Drain.ran(document, host));
            missing.removeIf(resource -> TemporaryRule.target(document, resource).isEmpty());
            return missing.isEmpty() ? new HostState.Active() : new HostState.Refilling(missing);
        }
        if (!snapshot.isDrained(host)) return new HostState.Active();

        if (!isSettled(host)) return new HostState.Draining(List.copyOf(active));
        List<String> cutOff =
                CutOffNotes.origins(document).entrySet().stream()
                        .filter(it ->
                                it.getValue().equals(host)
                                        && Drain.since(document, host).isPresent())
                        .map(Map.Entry::getKey)
                        .toList();
        // The VMs that have left may yet have to come back. A simulated state has no forecast, and
        // no end of the watches.
        if (outlook != ClusterForecast.UNKNOWN
                && (!snapshot.arrivalWatches(host).isEmpty()
                        || cutOff.stream().anyMatch(this::isBeingRescued)))
            return new HostState.Draining(List.copyOf(active));
        return active.isEmpty() && !cutOff.isEmpty()
                ? awaitingReturn(host, cutOff)
                : blockedOrEmpty(host, active);
    }

    /// Whether a VM that its migration has cut off is on its way to another host, or is yet to be checked there.
    public boolean isBeingRescued(String vm) {
        List<NodeName> tried =
                CutOffNotes.all(document()).getOrDefault(vm, CutOffNote.NONE).hosts();
        return !isSettled(vm)
                || ActiveOnHost.hosts(document(), vm).stream()
                        .anyMatch(it ->
                                !tried.contains(it)
                                        && snapshot.reports().prechecks().boot(it).isPresent());
    }

    private static HostState awaitingReturn(NodeName host, List<String> vms) {
        String because = "its migration has cut it off, so it may have to come back";
        return new HostState.Blocked(
                vms.stream()
                        .map(it ->
                                new HostState.Remaining(
                                        it,
                                        because,
                                        "systole undrain " + host,
                                        /* failures= */ List.of(),
                                        /* kind= */ because))
                        .toList(),
                /* nextTry= */ Optional.empty(),
                /* exhausted= */ List.of(),
                /* retry= */ Optional.empty(),
                /* clones= */ List.of());
    }

    /// Returns the state of a drained host that is settled. It is blocked by VMs in doubt, by active resources, by foreign guests and, if
    /// nothing is active, by failed resources that are unmanaged.
    private HostState blockedOrEmpty(NodeName host, SortedSet<String> active) {
        List<PrimitiveState> there =
                snapshot.observe().primitives().stream()
                        .filter(it -> it.nodes().contains(host))
                        .toList();
        var remaining = new ArrayList<HostState.Remaining>();
        for (PrimitiveState state : snapshot.observe().primitives())
            if (isInDoubtOn(host, state)) remaining.add(inDoubt(state));
        for (String resource : active)
            if (remaining.stream().noneMatch(it -> it.resource().equals(resource)))
                remaining.add(explainStay(resource, host, there));
        if (active.isEmpty())
            for (PrimitiveState state : there)
                if (state.failed() && !state.managed()) remaining.add(unrecovered(state.id()));
        // After a failed migration, an unmanaged VM may run where its agent can't see it.
        if (remaining.isEmpty())
            for (PrimitiveState state : there)
                if (state.migratable() && !state.managed())
                    remaining.add(explainStay(state.id(), host, there));
        for (ForeignGuest guest : snapshot.observe().foreignGuests(host)) {
            String because = "it runs there outside the cluster";
            remaining.add(
                    new HostState.Remaining(
                            guest.name(),
                            because,
                            guest.remedy(),
                            /* failures= */ List.of(),
                            /* kind= */ because));
        }
        List<String> exhausted =
                there.stream()
                        .filter(PrimitiveState::hasUsedUpAttempts)
                        .map(PrimitiveState::id)
                        .toList();
        List<String> failed =
                remaining.stream()
                        .filter(it -> !it.failures().isEmpty())
                        .map(HostState.Remaining::resource)
                        .toList();
        Optional<String> retry =
                Optional.of(failed)
                        .filter(it -> !it.isEmpty())
                        .flatMap(snapshot::cleanUp)
                        .map(it ->
                                "`%s`%s"
                                        .formatted(
                                                it.command(),
                                                it.consequences()
                                                        .interruptions()
                                                        .map(" (%s)"::formatted)
                                                        .orElse("")));
        return remaining.isEmpty()
                ? new HostState.Empty()
                : new HostState.Blocked(
                        remaining,
                        nextTryAtRest(),
                        exhausted,
                        retry,
                        /* clones= */ remaining.stream()
                                .map(HostState.Remaining::resource)
                                .filter(it ->
                                        snapshot.cib().resources().isCloned(InstanceName.base(it)))
                                .toList());
    }

    /// Whether a VM in doubt blocks the host's drain. That includes a VM that has left, but can't be found on its target.
    private boolean isInDoubtOn(NodeName host, PrimitiveState state) {
        MigrationState migration = state.migration();
        if (!migration.isInDoubt() && state.doubt().isEmpty()) return false;
        return state.nodes().contains(host)
                || migration.route().filter(it -> it.target().equals(host)).isPresent()
                || state.doubt().filter(it -> it.concerns(host)).isPresent();
    }

    /// Returns the parts of a resource that are in doubt.
    public List<UncertainVm> uncertainVms(String resource) {
        return parts(resource).stream().flatMap(it -> it.doubt().stream()).toList();
    }

    /// Returns the primitives that a resource consists of.
    public List<PrimitiveState> parts(String resource) {
        List<String> parts = ResourceSettings.primitives(document(), resource);
        return snapshot.observe().primitives().stream()
                .filter(it -> parts.contains(it.id()))
                .toList();
    }

    /// A VM in doubt may run on the host, whatever the host's history says, so it counts as remaining.
    private static HostState.Remaining inDoubt(PrimitiveState state) {
        String because =
                state.doubt().map(UncertainVm::because).orElseGet(state.migration()::describe);
        return new HostState.Remaining(
                state.id(),
                because,
                /* remedy= */ state.doubt().map(UncertainVm::remedy).orElse(""),
                /* failures= */ List.of(),
                /* kind= */ because,
                state.doubt(),
                /* awaited= */ Optional.empty());
    }

    /// Describes a failed, unmanaged resource as remaining. It counts as running until its host leaves the cluster, and
    /// only then would its dependants be stopped.
    private HostState.Remaining unrecovered(String resource) {
        String because = "it has failed there, and the cluster may not recover it";
        return new HostState.Remaining(
                resource,
                because,
                /* remedy= */ cleanUpAdvice(/* lead= */ "", resource),
                /* failures= */ List.of(),
                /* kind= */ because);
    }

    /// Returns the advice to clean up the resource, or an empty string if that would do harm.
    ///
    /// @param lead the text that precedes the advice
    private String cleanUpAdvice(String lead, String resource) {
        return snapshot.cleanUp(List.of(resource)).map(it -> lead + it.brief()).orElse("");
    }

    /// Explains why an active resource does not leave a drained host: its migration was cancelled or is blocked, or the
    /// scheduler holds it.
    ///
    /// @param there the states of the primitives that are or may be active on the host
    private HostState.Remaining explainStay(
            String resource, NodeName host, List<PrimitiveState> there) {
        String id = InstanceName.base(resource);
        Optional<PrimitiveState> state =
                there.stream().filter(it -> it.id().equals(id)).findFirst();
        if (Drain.cancelled(document(), host).contains(id)) {
            String cancelled = "its migration was cancelled";
            return new HostState.Remaining(
                    resource,
                    cancelled,
                    /* remedy= */ "systole drain " + host,
                    /* failures= */ List.of(),
                    /* kind= */ cancelled);
        }
        var blocked = state.flatMap(PrimitiveState::blockedMigration);
        if (blocked.isPresent())
            return new HostState.Remaining(
                    resource,
                    blocked.get().because(),
                    /* remedy= */ cleanUpAdvice(
                            "check on both hosts where it runs and repair the cause, then ", id),
                    /* failures= */ List.of(),
                    /* kind= */ "blocked");
        var failures = state.map(PrimitiveState::failedMigrations).orElse(List.of());
        String because =
                state.filter(it -> !it.managed()).isPresent()
                        ? "the cluster may not act on it"
                        : "the scheduler leaves it there";
        return (isSettled ? stays : outlook.stays())
                .stream()
                        .filter(stay ->
                                stay.answer().node().equals(host)
                                        && InstanceName.base(stay.answer().resource()).equals(id))
                        .map(stay ->
                                new HostState.Remaining(
                                        resource,
                                        stay.answer().because(),
                                        /* remedy= */ stay.fix().map(Fix::brief).orElse(""),
                                        failures,
                                        /* kind= */ stay.answer().kind(),
                                        /* doubt= */ Optional.empty(),
                                        stay.answer().awaited()))
                        .findFirst()
                        .orElseGet(() ->
                                new HostState.Remaining(
                                        resource,
                                        because,
                                        /* remedy= */ "`systole why %s` shows the details"
                                                .formatted(id),
                                        failures,
                                        /* kind= */ because));
    }
}
