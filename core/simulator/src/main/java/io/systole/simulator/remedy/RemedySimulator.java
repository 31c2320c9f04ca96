package io.systole.simulator.remedy;

import io.systole.cib.Cib;
import io.systole.cib.config.RequestedLocation;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.result.explain.ConstraintEffects;
import io.systole.scheduler.result.explain.NodeChange;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.ResourceChange;
import io.systole.simulator.CibPruner;
import io.systole.simulator.Simulation;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the scheduler on copies of one CIB with remedies applied, and caches the plan for each combination.
///
/// Plans are compared by their [Outcome]s, one per primitive. `before` and `after` are its nodes, and `change` is what the
/// plan does to it, if anything. It is `disturbed` if the plan stops or demotes it, even briefly, and `healthy` if it runs
/// after the plan with no failure left to recover.
final class RemedySimulator {
    /// From this many resources on, probe results make up most of a CIB, so they are removed from the copies.
    private static final int LARGE = 200;

    private final Schedule original;
    private final Schedule.Input input;
    private final List<Outcome> outcomes;
    private final Map<List<Change>, Attempt> attempts = new HashMap<>();
    private final boolean isLarge;

    /// The CIB to which the remedies are applied; for a large cluster it is pruned.
    private @Nullable Cib document;

    private @Nullable ConstraintEffects effects;
    private @Nullable DrainSimulator drains;
    private @Nullable List<StorageUse> storageUses;
    private int plans;

    /// The result of simulating some remedies.
    ///
    /// @param lasts whether each requested move happens as requested, and is not undone afterwards
    /// @param earlier the changes of the first transition, if `schedule` is the second one (see [#withNextTransition]);
    ///     otherwise empty
    record Attempt(Schedule schedule, boolean lasts, List<Outcome> earlier) {}

    RemedySimulator(Schedule original) {
        this.original = original;
        this.input = original.input();
        this.outcomes = original.explanation().outcomes();
        this.isLarge = outcomes.size() >= LARGE;
    }

    /// Returns the plan without any remedy.
    Schedule original() {
        return original;
    }

    /// Returns the simulator that tests whether a remedy would make a later drain of some host worse.
    DrainSimulator drains() {
        if (drains == null) drains = new DrainSimulator(original);
        return drains;
    }

    /// Returns which constraints the original plan respects, so that a remedy which breaks one can be rejected.
    ConstraintEffects effects() {
        if (effects == null) effects = original.explanation().constraintEffects();
        return effects;
    }

    List<StorageUse> storageUses() {
        if (storageUses == null) storageUses = original.explanation().observation().storageUses();
        return storageUses;
    }

    /// Returns how many plans have been made.
    int plans() {
        return plans;
    }

    /// Returns the scheduler's input after these changes.
    static Schedule.Input changed(Schedule.Input input, List<Change> changes) {
        Element root = input.cib().root();
        Instant now = input.now();
        Policy policy = input.policy();
        for (Change change : changes) {
            if (change instanceof Change.Later(var time) && time.isAfter(now)) now = time;
            if (change instanceof Change.Continuity) policy = Policy.CONTINUITY;
            root =
                    change instanceof Change.Events(var events)
                            ? Simulation.modified(read(root, input), events, now).root()
                            : ChangeApplier.apply(root, change);
        }
        return new Schedule.Input(read(root, input), now, policy, input.isLive());
    }

    private static Cib read(Element root, Schedule.Input input) {
        return CibReader.fromTree(root, input.cib());
    }

    /// Returns the result of applying these remedies together.
    Attempt of(List<Remedy> remedies) {
        List<Change> changes = remedies.stream().map(Remedy::change).toList();
        Attempt attempt = attempts.computeIfAbsent(changes, this::attempt);
        if (remedies.stream().noneMatch(Remedy::assumesRepair)
                || evacuated(original).containsAll(evacuated(attempt.schedule()))) return attempt;
        // The fencing of the other hosts does not wait until somebody has repaired one.
        return attempts.computeIfAbsent(
                Stream.concat(
                                changes.stream(),
                                Stream.of(new Change.Option("evacuate-before-fencing", "0")))
                        .toList(),
                this::attempt);
    }

    /// Returns the VMs that migrate off a host which the plan without remedies fences, and which this plan has not saved.
    private List<String> evacuated(Schedule plan) {
        List<NodeName> doomed =
                fenced(original).stream().filter(plan.explanation()::isToBeFenced).toList();
        return doomed.isEmpty()
                ? List.of()
                : plan.explanation().outcomes().stream()
                        .filter(it ->
                                it.healthy()
                                        && !it.disturbed()
                                        && !Collections.disjoint(it.before(), doomed))
                        .map(Outcome::name)
                        .toList();
    }

    boolean reaches(Goal goal, List<Remedy> remedies) {
        Attempt attempt = of(remedies);
        return attempt.lasts() && goal.isMet(attempt.schedule().explanation());
    }

    /// Returns the outcomes that occur only with the remedies: new changes, and starts that no longer happen. Fence devices
    /// are left out.
    List<Outcome> changes(List<Remedy> remedies) {
        var withoutRemedies =
                outcomes.stream().map(RemedySimulator::comparableParts).collect(Collectors.toSet());
        var startedOriginally = originalNames(it -> it.before().isEmpty() && it.healthy());
        Attempt attempt = of(remedies);
        var resources = attempt.schedule().input().cib().resources();
        return Stream.concat(
                        attempt.earlier().stream(),
                        attempt.schedule().explanation().outcomes().stream())
                .filter(it ->
                        it.change().isPresent()
                                || (!it.healthy() && startedOriginally.contains(it.name())))
                .filter(it -> !resources.isFenceDevice(it.name()))
                .filter(it ->
                        !withoutRemedies.contains(comparableParts(it))
                                && !endsWithDrain(it, attempt))
                .toList();
    }

    /// Whether a clone instance stops only because nothing needs it on its drained host any more.
    private static boolean endsWithDrain(Outcome it, Attempt attempt) {
        return !it.resource().equals(it.name())
                && it.before().stream().anyMatch(attempt.schedule().explanation()::isDrained);
    }

    private static List<Object> comparableParts(Outcome it) {
        return List.of(it.name(), it.before(), it.after(), it.role(), it.disturbed());
    }

    private Set<String> originalNames(Predicate<Outcome> which) {
        return outcomes.stream().filter(which).map(Outcome::name).collect(Collectors.toSet());
    }

    /// Returns the interrupted resources that would have kept running without the remedies. A resource that ran only on
    /// lost hosts is down already, and does not count.
    List<Outcome> interrupted(List<Remedy> remedies) {
        var withoutRemedies =
                outcomes.stream()
                        .filter(Outcome::disturbed)
                        .map(it -> List.of(it.name(), it.before()))
                        .collect(Collectors.toSet());
        return changes(remedies).stream()
                .filter(it -> !it.before().stream().allMatch(original.explanation()::isLost))
                .filter(it ->
                        it.disturbed()
                                && !withoutRemedies.contains(List.of(it.name(), it.before())))
                .toList();
    }

    /// Returns the hosts that are fenced only with the remedies. Unfencing (the action `on`) does not count.
    List<NodeName> fenced(List<Remedy> remedies) {
        var withoutRemedies = fenced(original);
        return fenced(of(remedies).schedule()).stream()
                .filter(it -> !withoutRemedies.contains(it))
                .toList();
    }

    private static List<NodeName> fenced(Schedule plan) {
        return plan.explanation().summary().nodes().stream()
                .filter(it -> it instanceof NodeChange.Fence fence && !fence.action().equals("on"))
                .map(NodeChange::node)
                .toList();
    }

    /// Plans with the changes applied. A move is requested by a temporary location constraint, and the resource could move
    /// back once that is removed. So the result of a move is planned again without the constraint.
    private Attempt attempt(List<Change> changes) {
        if (document == null) document = isLarge ? CibPruner.of(input.cib()) : input.cib();
        Schedule schedule = plan(changed(input.with(document), changes));
        var moves =
                changes.stream()
                        .filter(Change.Move.class::isInstance)
                        .map(Change.Move.class::cast)
                        .toList();
        if (moves.isEmpty()) return withNextTransition(schedule);
        if (!moves.stream().allMatch(move -> arrives(move, schedule)))
            return new Attempt(schedule, /* lasts= */ false, /* earlier= */ List.of());
        List<Change> removals =
                moves.stream()
                        .map(it -> RequestedLocation.PREFER + it.resource())
                        .<Change>map(Change.WithoutConstraint::new)
                        .toList();
        Schedule next = plan(changed(schedule.input().with(Simulation.after(schedule)), removals));
        boolean lasts = moves.stream().allMatch(move -> arrives(move, next));
        return new Attempt(schedule, lasts, /* earlier= */ List.of());
    }

    /// Plans the next transition too if this one starts or promotes resources. They may be what a held resource needs on its
    /// target node, so that the held resource can move in the next transition. The second plan is used only if it holds
    /// fewer resources, and the first interrupts nothing that is healthy.
    private Attempt withNextTransition(Schedule schedule) {
        var changes =
                schedule.explanation().outcomes().stream()
                        .filter(it -> it.change().isPresent())
                        .toList();
        boolean startsOrPromotes =
                changes.stream()
                        .anyMatch(it ->
                                it.is(ResourceChange.Verb.START)
                                        || it.is(ResourceChange.Verb.PROMOTE));
        if (schedule.heldResources().isEmpty()
                || !startsOrPromotes
                || changes.stream().anyMatch(it -> it.disturbed() && it.healthy()))
            return new Attempt(schedule, /* lasts= */ true, /* earlier= */ List.of());
        Schedule next = plan(schedule.input().with(Simulation.after(schedule)));
        return next.heldResources().size() < schedule.heldResources().size()
                ? new Attempt(next, /* lasts= */ true, /* earlier= */ changes)
                : new Attempt(schedule, /* lasts= */ true, /* earlier= */ List.of());
    }

    /// Whether the resource ends up on the move's node, and without an interruption if the move is to be live.
    private static boolean arrives(Change.Move move, Schedule schedule) {
        return schedule.explanation().outcomes(move.resource()).stream()
                .allMatch(it ->
                        it.after().equals(List.of(move.node()))
                                && !(move.isLive() && it.disturbed()));
    }

    private Schedule plan(Schedule.Input changed) {
        plans++;
        return changed.schedule();
    }
}
