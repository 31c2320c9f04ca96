package io.systole.scheduler.result.recovery;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.UrgentWork;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Leaves voluntary migrations for a later transition while there is [UrgentWork], or while a VM that is down may need the room
/// on their targets.
///
/// Ordering the migrations after the urgent work within one plan would not be enough. A recovery often takes several transitions,
/// and the next transition begins only when the last migration has ended.
public final class PostponedMigrations {
    /// How long a drain or a request waits for urgent work that may never end, counted from the last migration.
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    private final ImpactAnalysis analysis;
    private final Situation situation;
    private final UrgentActions urgent;

    /// The VMs whose planned migration is voluntary.
    private final List<Primitive> migrating;

    public PostponedMigrations(ImpactAnalysis analysis, UrgentActions urgent) {
        this.analysis = analysis;
        this.situation = analysis.situation();
        this.urgent = urgent;
        this.migrating = analysis.migrating().stream().filter(this::canWait).toList();
    }

    /// Returns alternative sets of holds, of which the caller uses the first that does no harm. The first postpones all
    /// voluntary migrations. Other VMs may then migrate instead, to balance the load, so the second holds those, too. Both may
    /// block the urgent work itself, so the next two spare the migrations that it waits for. The last postpones only those that it
    /// waits for merely by an ordering.
    public List<List<Hold>> forUrgentWork() {
        Optional<UrgentWork> anyWork = urgent.first(/* except= */ Set.of());
        if (anyWork.isEmpty()) return List.of();
        // Work may never end if it fails in each transition, as a fencing can. A requested move
        // gives way to such work only within MAX_WAIT of the last migration.
        Optional<UrgentWork> workForRequests =
                wasMigratingLately()
                        ? anyWork
                        : urgent.first(/* except= */ urgent.possiblyEndless());
        Function<Primitive, Optional<UrgentWork>> givesWayTo =
                vm -> isRequested(vm) ? workForRequests : anyWork;
        // These are the urgent actions, those of failed resources, and all that they wait for.
        Set<PlannedAction> urgentOrAwaited = urgent.withInputs();
        Predicate<Primitive> isNotAwaited =
                vm ->
                        !analysis.plans(
                                vm, it -> it.is(Task.MIGRATE_TO) && urgentOrAwaited.contains(it));
        var notAwaited = migrating.stream().filter(isNotAwaited).toList();
        return Stream.of(
                        holds(withQueued(), givesWayTo),
                        holds(withAllOthers(migrating), givesWayTo),
                        holds(notAwaited.stream(), givesWayTo),
                        holds(withAllOthers(notAwaited).filter(isNotAwaited), givesWayTo),
                        holds(
                                migrating.stream()
                                        .filter(isNotAwaited.negate())
                                        .filter(this::movesWithoutUrgentWork),
                                givesWayTo))
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList();
    }

    /// Returns holds for the migrations that can't begin in this transition, if the start of a resource that is down is left out with them.
    ///
    /// @param feasible the part of the plan that can begin
    public Optional<List<Hold>> forDeferredStart(ImpactAnalysis feasible) {
        var deferred =
                migrating.stream()
                        .filter(vm -> !feasible.plans(vm, it -> it.is(Task.MIGRATE_TO)))
                        .toList();
        if (deferred.isEmpty()) return Optional.empty();
        return situation.primitives().stream()
                .filter(it ->
                        it.isUnique()
                                && !situation.isServing(it)
                                && analysis.starts(it)
                                && !feasible.starts(it))
                .findFirst()
                .map(down ->
                        holds(
                                deferred.stream(),
                                _ -> Optional.of(new UrgentWork.Recovery(down.baseId()))));
    }

    /// Whether even the migrations off a node that shuts down are postponed. They wait only for repeated monitors, which take
    /// seconds.
    public boolean delaysShutdown() {
        var others =
                urgent.works().values().stream()
                        .filter(it -> !(it instanceof UrgentWork.Shutdown))
                        .toList();
        return !others.isEmpty()
                && others.stream().allMatch(UrgentWork.RepeatedMonitor.class::isInstance);
    }

    /// Returns the migrating VMs, and the other VMs on the same drained hosts. Those would otherwise take the room that the
    /// postponed migrations leave free.
    private Stream<Primitive> withQueued() {
        var queued =
                migrating.stream()
                        .map(this::source)
                        .distinct()
                        .filter(it -> situation.of(it).isDrained())
                        .flatMap(it -> situation.runningOn(it).stream())
                        .filter(this::canStay);
        return Stream.concat(migrating.stream(), queued).distinct();
    }

    /// Returns these migrating VMs and all others that could migrate; none if there are no such migrations.
    private Stream<Primitive> withAllOthers(List<Primitive> vms) {
        if (vms.isEmpty()) return Stream.empty();
        var others =
                situation.nodes().stream()
                        .flatMap(it -> situation.runningOn(it).stream())
                        .filter(this::canStay);
        return Stream.concat(vms.stream(), others).distinct();
    }

    /// Whether no resource that must run with the VM has urgent work, or a migration that can't wait.
    private boolean movesWithoutUrgentWork(Primitive vm) {
        return analysis.constraints().all().colocations(vm).stream()
                .filter(it -> it.score().isInfinity())
                .flatMap(it -> Stream.of(it.primary(), it.dependent()))
                .flatMap(it -> it.top().primitives().stream())
                .flatMap(it -> analysis.chosen(it).stream())
                .noneMatch(it ->
                        urgent.works().containsKey(it)
                                || (it.is(Task.MIGRATE_TO)
                                        && !canWait(it.primitive().orElseThrow())));
    }

    private boolean canStay(Primitive resource) {
        return resource.isMigratable() && !analysis.interrupts(resource) && canWait(resource);
    }

    /// Holds each VM on its source, if `work` returns something that the VM gives way to.
    private List<Hold> holds(
            Stream<Primitive> vms, Function<Primitive, Optional<UrgentWork>> work) {
        var holds = new ArrayList<Hold>();
        for (Primitive vm : vms.toList())
            work.apply(vm)
                    .map(HoldReason.GivesWay::new)
                    .ifPresent(
                            it -> holds.add(new Hold(vm, source(vm), Hold.Strength.KEEP_NODE, it)));
        return holds;
    }

    private Node source(Primitive vm) {
        return situation.currentNode(vm).orElseThrow();
    }

    /// Whether the migration is voluntary: it has not begun, and its source is not about to be fenced or shut down. The
    /// connections of remote nodes and unmanaged resources are never postponed.
    private boolean canWait(Primitive vm) {
        var activity = situation.of(vm);
        var source = situation.of(source(vm));
        // A VM has a required node if it must be there in this transition to avoid an interruption,
        // and a route if its migration is under way.
        return !vm.isConnection()
                && activity.managed()
                && activity.requiredNode().isEmpty()
                && activity.migration().route().isEmpty()
                && !source.unclean()
                && (!source.shuttingDown() || delaysShutdown());
    }

    /// Whether a drain, a ban or a pin has requested the move. No operator waits for other moves.
    private boolean isRequested(Primitive vm) {
        var assignment = analysis.assignment();
        // A negative score on the source is a ban, and INFINITY on the target is a pin. The VM's
        // group or clone counts, too.
        return situation.of(source(vm)).isDrained()
                || vm.lineage().stream()
                        .map(assignment::initialScores)
                        .anyMatch(scores ->
                                scores.of(source(vm)).isNegative()
                                        || assignment.isOn(vm, it -> scores.of(it).isInfinity()));
    }

    /// Whether any migration has ended within [#MAX_WAIT].
    private boolean wasMigratingLately() {
        long since = situation.now().minus(MAX_WAIT).getEpochSecond();
        return situation.histories().stream()
                .flatMap(it -> it.entries().stream())
                .anyMatch(it -> it.task().isMigration() && it.end() > since);
    }
}
