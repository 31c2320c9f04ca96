package io.systole.scheduler.result.outage;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.need.ServingInstances;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The cost of a candidate plan: the resources that it interrupts or leaves down, and the rules that it breaks. This is the only
/// way in which the scheduler compares two plans for one CIB.
///
/// A *loss* is a resource that is interrupted or stays down. A *service* is a resource that is no VM and can't migrate. A
/// *fault* is a broken rule, such as an overfilled node.
///
/// A plan never replaces another that has fewer [PlanFaults] of any kind. The exception is that a drain may be delayed to start a
/// VM that is down, or to spare a resource that has nothing to do with the drained node.
///
/// Otherwise the losses of both plans are compared, the greatest first, and the first difference decides. A loss is greater if
/// its resource has a higher `priority`, or the same priority and a greater [Harm]. So a running VM gives way only to a higher
/// priority.
public final class PlanCost {
    /// The kinds of loss, the least severe first.
    private enum Harm {
        /// A start waits for the answer of a probe. That is no reason to interrupt anything.
        START_WAITS,
        /// A resource restarts because its dependency boots. That is no reason to leave the dependency down.
        FOLLOWS_BOOT,
        SERVICE_RESTARTS,
        SERVICE_RESTARTS_WITHOUT_CONSENT,
        INSTANCE_STOPS,
        SERVICE_STAYS_DOWN,
        VM_STAYS_DOWN,
        SERVICE_STOPS,
        VM_RESTARTS,
        VM_STOPS
    }

    /// @param isAvoidable whether another placement may prevent the loss
    /// @param outweighsDrain whether a drain should rather wait
    private record Loss(
            Primitive resource, Harm harm, boolean isAvoidable, boolean outweighsDrain) {
        static final Comparator<Loss> BY_WEIGHT =
                Comparator.comparingInt(Loss::priority).thenComparing(Loss::harm);

        /// Returns the priority for comparisons. The restart of a service, or after a boot, counts less than any other
        /// loss, whatever the `priority`.
        private int priority() {
            return harm.compareTo(Harm.INSTANCE_STOPS) < 0
                    ? Integer.MIN_VALUE
                    : resource.top().priority();
        }
    }

    private static final Comparator<PlanCost> BY_EFFORT =
            Comparator.comparingLong(PlanCost::waitingRecoveries)
                    .thenComparingInt(it -> it.analysis.makingRoom().size())
                    .thenComparingLong(PlanCost::missingMemory)
                    .thenComparingInt(it -> it.analysis.memory().overfills().size());

    /// Sorted by weight, the greatest first.
    private final Loss[] losses;

    private final ImpactAnalysis analysis;
    private final Supplier<PlanFaults> faultCounter;
    private @Nullable PlanFaults faults;

    /// @param analysis the analysis of the actions that can begin
    /// @param waiting  the resources whose start is not among these only because it waits for a probe
    /// @param faults   called only in a comparison, which most decisions don't need
    public PlanCost(ImpactAnalysis analysis, List<Primitive> waiting, Supplier<PlanFaults> faults) {
        var found = new ArrayList<Loss>();
        var stopped = new HashSet<Primitive>();
        for (Interruption it : analysis.interruptions())
            if (interruptsHealthyResource(it) && stopped.add(it.resource()))
                found.add(lossOf(it, analysis));
        for (Primitive it : analysis.situation().primitives())
            if (staysDown(it, analysis) && !stopped.contains(it))
                found.add(lossOfDown(it, waiting.contains(it), analysis));
        this.losses = found.stream().sorted(Loss.BY_WEIGHT.reversed()).toArray(Loss[]::new);
        this.analysis = analysis;
        this.faultCounter = faults;
    }

    private PlanCost(Loss[] losses, ImpactAnalysis analysis, Supplier<PlanFaults> faults) {
        this.analysis = analysis;
        this.losses = losses;
        this.faultCounter = faults;
    }

    /// Returns this cost without the losses of these resources.
    public PlanCost without(List<Primitive> resources) {
        return new PlanCost(
                Arrays.stream(losses)
                        .filter(it -> !resources.contains(it.resource()))
                        .toArray(Loss[]::new),
                analysis,
                this::faults);
    }

    private static Loss lossOfDown(Primitive resource, boolean waits, ImpactAnalysis analysis) {
        boolean isVm = countsAsVm(resource);
        Harm lasting = isVm ? Harm.VM_STAYS_DOWN : Harm.SERVICE_STAYS_DOWN;
        return new Loss(
                resource,
                waits ? Harm.START_WAITS : lasting,
                /* isAvoidable= */ lacksPlace(resource, analysis),
                /* outweighsDrain= */ isVm && !waits);
    }

    /// Whether the resource has no node, or depends on a clone of which no instance may have found room.
    private static boolean lacksPlace(Primitive resource, ImpactAnalysis analysis) {
        Predicate<Primitive> isUnplaced = it -> analysis.assignment().node(it).isEmpty();
        return isUnplaced.test(resource)
                || (analysis.situation().countsCapacity()
                        && analysis.constraints().dependencies(resource).stream()
                                .filter(it -> !it.isUnique() && !it.utilization().isEmpty())
                                .map(ServingInstances::interchangeableWith)
                                .anyMatch(it -> it.stream().allMatch(isUnplaced)));
    }

    private static boolean countsAsVm(Primitive resource) {
        return resource.isVm() || resource.isMigratable();
    }

    /// Whether the interruption has another cause than a failure or loss of the resource itself. A failed resource counts
    /// as a loss only if it stays down.
    private static boolean interruptsHealthyResource(Interruption interruption) {
        var cause = interruption.cause();
        return !cause.isOwn() || !cause.kind().isForced();
    }

    private static Loss lossOf(Interruption it, ImpactAnalysis analysis) {
        boolean isVm = countsAsVm(it.resource());
        var cause = it.cause().kind();
        // A migration avoids a dependency's recovery only if the dependency is a clone, which can
        // serve the resource on another node.
        boolean followsRecovery =
                cause == InterruptionCause.DEPENDENCY_STARTS
                        || (cause.isForced() && !(it.cause().root().top() instanceof Clone));
        Harm harm;
        if (it.to().isEmpty() && isVm) harm = Harm.VM_STOPS;
        else if (it.to().isEmpty())
            harm =
                    isOneOfSeveral(it.resource(), analysis)
                            ? Harm.INSTANCE_STOPS
                            : Harm.SERVICE_STOPS;
        else if (followsRecovery) harm = Harm.FOLLOWS_BOOT;
        else if (isVm) harm = Harm.VM_RESTARTS;
        else if (it.justification() == Justification.UNASKED)
            harm = Harm.SERVICE_RESTARTS_WITHOUT_CONSENT;
        else harm = Harm.SERVICE_RESTARTS;
        boolean couldMigrate =
                it.resource().isMigratable()
                        && !followsRecovery
                        && it.to().filter(node -> node != it.from()).isPresent();
        // Another placement may help if the resource could migrate instead, gives way to another
        // resource, or is stopped neither by a failure (forced) nor on request.
        boolean isAvoidable =
                couldMigrate
                        || cause == InterruptionCause.DISPLACED
                        || !(cause.isForced() || cause.isRequested());
        var situation = analysis.situation();
        boolean outweighsDrain =
                harm.compareTo(Harm.SERVICE_STOPS) >= 0
                        && !(it.resource().top() instanceof Clone)
                        && it.cause().chain().stream()
                                .flatMap(link -> situation.of(link).active().stream())
                                .map(situation::of)
                                .noneMatch(node -> node.isDrained() && !node.shuttingDown());
        return new Loss(
                it.resource(),
                harm,
                isAvoidable && !isSurplusInstance(it, analysis),
                outweighsDrain);
    }

    /// Whether the resource is an instance of an anonymous clone, of which another keeps running or starts. What uses the
    /// instance counts as a loss of its own.
    private static boolean isOneOfSeveral(Primitive resource, ImpactAnalysis analysis) {
        return !resource.isUnique()
                && analysis.situation().of(resource).role() != Role.PROMOTED
                && ServingInstances.interchangeableWith(resource).stream()
                        .anyMatch(it ->
                                (analysis.situation().isServing(it) && !analysis.interrupts(it))
                                        || analysis.starts(it));
    }

    /// Whether a clone instance on a drained node has nowhere to go, because each usable node keeps or gets an instance of its
    /// own. That happens in nearly every drain, and no other placement can avoid it.
    private static boolean isSurplusInstance(Interruption it, ImpactAnalysis analysis) {
        var situation = analysis.situation();
        if (!(it.resource().top() instanceof Clone clone)
                || clone.isUnique()
                || clone.copies().perNode() != 1
                || it.to().isPresent()
                || !situation.of(it.from()).isDrained()) return false;
        var served = new HashSet<Node>();
        clone.forEachPrimitive(instance -> {
            if (instance.baseId().equals(it.resource().baseId()))
                analysis.assignment().node(instance).ifPresent(served::add);
        });
        return situation.nodes().stream()
                .allMatch(node -> served.contains(node) || !situation.of(node).isUsable());
    }

    /// Whether the resource should run but stays down. Instances don't count: a clone often has more of them than nodes.
    private static boolean staysDown(Primitive resource, ImpactAnalysis analysis) {
        boolean isDown =
                !analysis.situation().of(resource).isActive() || analysis.interrupts(resource);
        return isDown
                && !(resource.top() instanceof Clone)
                && !resource.isFenceDevice()
                && !resource.isRemoved()
                && !analysis.constraints().all().isSwitchedOff(resource)
                && !analysis.situation().mayBeDownForDrain(resource)
                && !analysis.starts(resource);
    }

    /// Returns the resources that this plan interrupts or leaves down, but that another placement might spare. The greatest loss
    /// comes first.
    public List<Primitive> avoidableLosses() {
        return Arrays.stream(losses).filter(Loss::isAvoidable).map(Loss::resource).toList();
    }

    /// Whether this plan is better than the other. With equal losses, the plan with fewer faults costs less.
    public boolean isLowerThan(PlanCost other) {
        int byLosses = Arrays.compare(losses, other.losses, Loss.BY_WEIGHT);
        // This spares counting the faults of the other.
        if (byLosses < 0 && faults().equals(PlanFaults.NONE)) return true;
        boolean mayDelayDrain =
                Arrays.compare(outweighingDrain(), other.outweighingDrain(), Loss.BY_WEIGHT) < 0;
        if (byLosses > 0 || faults().exceed(other.faults(), mayDelayDrain)) return false;
        return byLosses < 0 || other.faults().exceed(faults(), /* mayDelayDrain= */ false);
    }

    /// Like [#isLowerThan], but among equals the plan wins in which fewer recoveries wait for a migration, then the one with fewer
    /// migrations for room, and then the one that exceeds the measured memory by less, or on fewer hosts. A drain rather waits than exceed that.
    public boolean isLowerOrQuickerThan(PlanCost other) {
        return isLowerThan(other)
                || (analysis.memory().holds().size() < other.analysis.memory().holds().size()
                        && isNoHigherThan(other, /* mayDelayShutdown= */ false))
                || (Arrays.compare(losses, other.losses, Loss.BY_WEIGHT) == 0
                        && !faults().exceed(other.faults(), /* mayDelayDrain= */ false)
                        && BY_EFFORT.compare(this, other) < 0);
    }

    private long missingMemory() {
        return analysis.memory().overfills().stream().mapToLong(MemoryShortfall::missing).sum();
    }

    private long waitingRecoveries() {
        var migrations = analysis.plan().chosen(it -> it.is(Task.MIGRATE_TO));
        return new PlanPaths(analysis.plan())
                .withSuccessors(migrations).stream()
                        .filter(it -> it.performs(Task.START))
                        .filter(it ->
                                it.isOf(vm -> vm.isUnique() && !analysis.situation().isServing(vm)))
                        .count();
    }

    /// Whether this plan has no greater losses and no more faults than the other, except that a drain may take longer.
    ///
    /// @param mayDelayShutdown a shutdown may take longer, too
    public boolean isNoHigherThan(PlanCost other, boolean mayDelayShutdown) {
        int byLosses = Arrays.compare(losses, other.losses, Loss.BY_WEIGHT);
        // A resource whose start only waits must not lose its node.
        return (byLosses < 0
                        || (byLosses == 0
                                && avoidableLosses().size() <= other.avoidableLosses().size()))
                && !(mayDelayShutdown ? faults().withoutStranded() : faults())
                        .exceed(other.faults(), /* mayDelayDrain= */ true);
    }

    /// Whether plan verification finds more violations in this plan than in the other.
    public boolean hasMoreViolationsThan(PlanCost other) {
        return faults().breaches() > other.faults().breaches();
    }

    private Loss[] outweighingDrain() {
        return Arrays.stream(losses).filter(Loss::outweighsDrain).toArray(Loss[]::new);
    }

    private PlanFaults faults() {
        if (faults == null) faults = faultCounter.get();
        return faults;
    }
}
