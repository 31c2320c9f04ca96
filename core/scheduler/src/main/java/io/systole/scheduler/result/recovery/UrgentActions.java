package io.systole.scheduler.result.recovery;

import io.systole.model.AnnotatedStepNumber.Note.CrashCheck;
import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.UrgentWork;
import io.systole.scheduler.order.precedence.Recoveries;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the actions of a plan that are [UrgentWork]: fencings, recoveries, repeated monitors, probes for VMs in doubt, and
/// shutdowns. [PostponedMigrations] lets voluntary migrations give way to them.
public final class UrgentActions {
    /// A resource with more failures than this may fail again in each transition. A failed start counts as INFINITY by default.
    static final int MAX_FAILURES = 3;

    private final ImpactAnalysis planned;
    private final Situation situation;
    private final PlanPaths paths;
    private final Map<PlannedAction, UrgentWork> works = new LinkedHashMap<>();

    /// The recoveries of failed clone instances whose clone is still served by other instances.
    private final Set<PlannedAction> ofSpareInstances = new HashSet<>();

    /// @param planned  all actions that were chosen
    /// @param possible those that can begin in this transition
    public UrgentActions(ImpactAnalysis planned, ActionPlan possible) {
        this.planned = planned;
        situation = planned.situation();
        paths = new PlanPaths(planned.plan());
        for (PlannedAction action : possible.chosen())
            if (action.isFencing())
                works.put(
                        action, new UrgentWork.Fencing(action.node().orElseThrow().name().value()));
        addRecoveries(possible);
        for (PlannedAction action : possible.chosen())
            if (action.is(Task.MONITOR))
                urgentMonitor(action).ifPresent(it -> works.put(action, it));
            else if (action.is(Task.STOP) && situation.options().isShutDown())
                works.put(action, new UrgentWork.Shutdown("the cluster"));
            else if (action.is(Task.STOP) && action.isOf(this::awaitsRescue))
                works.put(
                        action, new UrgentWork.Recovery(action.primitive().orElseThrow().baseId()));
            else if (action.is(Task.SHUTDOWN))
                works.put(
                        action,
                        new UrgentWork.Shutdown(action.node().orElseThrow().name().value()));
    }

    /// Adds the recoveries that can begin in this transition. While a half-done migration is being finished, the recoveries
    /// of failed resources count even if they can't, because they may be left out only until that migration has ended.
    private void addRecoveries(ActionPlan possible) {
        Set<PlannedAction> recoveries = Recoveries.find(paths, situation);
        recoveries.addAll(
                paths.chosen(it ->
                        Recoveries.bringsUp(it)
                                && isAwaitedForPromotion(it.primitive().orElseThrow())));
        // `find` leaves out a failed clone instance while another instance is up. Its recovery is
        // urgent work too, but does not justify postponing a migration.
        for (PlannedAction action : paths.chosen(Recoveries::bringsUp))
            if (situation.of(action.primitive().orElseThrow()).failed() && recoveries.add(action))
                ofSpareInstances.add(action);
        if (recoveries.isEmpty()) return;
        var chosen = new HashSet<>(possible.chosen());
        boolean isAnyMigrationHalfDone =
                possible.chosen().stream().anyMatch(this::continuesMigration);
        for (PlannedAction action : recoveries) {
            Primitive resource = action.primitive().orElseThrow();
            if (chosen.contains(action)
                    || (isAnyMigrationHalfDone && situation.of(resource).failed()))
                works.put(action, new UrgentWork.Recovery(resource.baseId()));
        }
    }

    /// A VM that its migration has cut off can leave only in the transition after that migration's clean-up.
    private boolean awaitsRescue(Primitive vm) {
        var activity = situation.of(vm);
        return activity.migration() instanceof MigrationState.Arrived arrived
                && activity.unfit()
                        .abandoned()
                        .filter(it ->
                                it.host() == arrived.host() && !it.cause().defect().isOfNetwork())
                        .isPresent();
    }

    /// Whether a resource is down for lack of a promoted instance. A plan can promote this one only after it has started.
    private boolean isAwaitedForPromotion(Primitive instance) {
        return planned.constraints().all().withThis(instance.top()).stream()
                .filter(it -> it.primaryRole() == Role.PROMOTED && it.score().isInfinity())
                .flatMap(it -> it.dependent().primitives().stream())
                .anyMatch(it ->
                        it.isUnique()
                                && situation.of(it).managed()
                                && !planned.constraints().all().isSwitchedOff(it)
                                && !situation.isServing(it)
                                && !situation.mayBeDownForDrain(it)
                                && planned.assignment().node(it).isEmpty());
    }

    /// Whether the action is the arrival of a migration that an earlier transition has begun.
    private boolean continuesMigration(PlannedAction action) {
        return action.is(Task.MIGRATE_FROM)
                && situation.of(action.primitive().orElseThrow()).migration().route().isPresent();
    }

    /// Returns the work if the monitor repeats a failed one, or is a probe that searches for a VM in doubt.
    private Optional<UrgentWork> urgentMonitor(PlannedAction monitor) {
        Primitive resource = monitor.primitive().orElse(null);
        if (resource == null || resource.isFenceDevice()) return Optional.empty();
        // The check of a suspected crash is the first step of the recovery.
        if (monitor.meta().containsKey(CrashCheck.META))
            return Optional.of(new UrgentWork.Recovery(resource.baseId()));
        // A host that has not found the VM after a change is asked again, and may report a crash.
        if (monitor.meta().containsKey(ChangeMonitor.NAME)
                && situation.of(resource).change().isMissed())
            return Optional.of(new UrgentWork.RepeatedMonitor(resource.baseId()));
        String code = monitor.meta().get(MonitorRetry.META);
        // `question()` numbers the repetitions of a failed monitor from 1. It is 0 once a
        // repetition has answered.
        if (code != null && MonitorRetry.of(Integer.parseInt(code)).question() > 0)
            return Optional.of(new UrgentWork.RepeatedMonitor(resource.baseId()));
        return monitor.intervalMillis() == 0
                        && situation.of(resource).migration() instanceof MigrationState.Uncertain it
                        && it.toProbe().stream().anyMatch(monitor::isOn)
                ? Optional.of(new UrgentWork.Probes(resource.baseId()))
                : Optional.empty();
    }

    /// Returns the urgent actions with their work. Fencings come first, then recoveries.
    public Map<PlannedAction, UrgentWork> works() {
        return Collections.unmodifiableMap(works);
    }

    /// Returns the most urgent work that justifies postponing a migration, ignoring the actions in `except`. A shutdown
    /// comes last.
    Optional<UrgentWork> first(Set<PlannedAction> except) {
        return works.entrySet().stream()
                .filter(it ->
                        !except.contains(it.getKey()) && !ofSpareInstances.contains(it.getKey()))
                .map(Map.Entry::getValue)
                .min(Comparator.comparingInt(it -> it instanceof UrgentWork.Shutdown ? 1 : 0))
                .or(this::awaitedReports);
    }

    /// The wait for the hypervisors' reports continues the search for a VM, although it has no action.
    private Optional<UrgentWork> awaitedReports() {
        return situation.inventory().all().stream()
                .filter(it ->
                        situation.of(it).migration() instanceof MigrationState.AwaitingReports)
                .findFirst()
                .map(it -> new UrgentWork.Probes(it.baseId()));
    }

    /// Whether this plan has all the urgent work of another.
    public boolean includes(UrgentActions other) {
        return new HashSet<>(works.values()).containsAll(other.works.values());
    }

    /// Like [#includes], but a shutdown may be missing.
    public boolean includesBesideShutdowns(UrgentActions other) {
        return other.works.values().stream()
                .allMatch(it -> it instanceof UrgentWork.Shutdown || works.containsValue(it));
    }

    /// Returns the actions that wait for the migration of one of these VMs, and those that wait for a fencing, except other
    /// fencings.
    public Set<PlannedAction> afterFencingOrMigrationOf(Set<String> vms) {
        var waiting = paths.withSuccessors(paths.chosen(PlannedAction::isFencing));
        waiting.removeIf(PlannedAction::isFencing);
        // A migration off a host that stays in use may be making the room that others would have to
        // give up.
        Predicate<PlannedAction> freesRoom = it -> it.is(Task.STOP) && it.isOf(this::couldKeepRoom);
        var stops = paths.chosen(freesRoom);
        if (stops.stream().anyMatch(it -> vms.contains(it.primitive().orElseThrow().id())))
            waiting.addAll(paths.withSuccessors(stops));
        waiting.addAll(
                paths.withSuccessors(
                        paths.chosen(it ->
                                it.is(Task.MIGRATE_TO)
                                        && vms.contains(it.primitive().orElseThrow().id()))));
        return waiting;
    }

    private boolean couldKeepRoom(Primitive resource) {
        return !resource.utilization().isEmpty()
                && situation.isServing(resource)
                && situation.of(resource).active().stream()
                        .anyMatch(it ->
                                situation.of(it).isUsable()
                                        && !planned.assignment().isOn(resource, it));
    }

    /// Returns the urgent actions, the actions of failed resources, and all actions that these wait for.
    Set<PlannedAction> withInputs() {
        return paths.withPredecessors(
                paths.chosen(
                        it -> works.containsKey(it) || it.isOf(own -> situation.of(own).failed())));
    }

    /// Returns the actions that may fail and recur in each transition, and the actions that wait for them. Every fencing is among
    /// them, because the CIB doesn't show whether a fencing keeps failing.
    Set<PlannedAction> possiblyEndless() {
        return paths.withSuccessors(
                paths.chosen(it ->
                        it.isFencing()
                                || (works.containsKey(it)
                                        && it.isOf(own -> failures(own) > MAX_FAILURES))));
    }

    private long failures(Primitive resource) {
        return situation.nodes().stream()
                .filter(situation::hasFailCounts)
                .mapToLong(node -> situation.ownFailCount(resource, node))
                .sum();
    }
}
