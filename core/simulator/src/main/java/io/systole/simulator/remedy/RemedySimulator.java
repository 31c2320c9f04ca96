package io.systole.simulator.remedy;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.result.explain.ConstraintEffects;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.simulator.CibPruner;
import io.systole.simulator.Simulation;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.forecast.WorkMeter;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes the [Forecast] of one cluster with remedies applied, and compares it with the one without.
///
/// They are compared by their [Outcome]s, one for each change of a primitive. `before` and `after` are its nodes. It is `disturbed` if a plan
/// stops or demotes it, even briefly, and `healthy` if it runs after the plan with no failure left to recover.
final class RemedySimulator {
    /// From this many resources on, probe results make up most of a CIB, so they are removed from the copies.
    private static final int LARGE = 200;

    private final Forecast original;
    private final WorkMeter meter;
    private final Map<List<Change>, Forecast> attempts = new HashMap<>();

    /// The start to which the remedies are applied; for a large cluster it is pruned.
    private Schedule.@Nullable Input start;

    private @Nullable ConstraintEffects effects;
    private @Nullable DrainGuard drains;
    private @Nullable List<StorageUse> storageUses;

    /// @param meter counts the work of all forecasts but the original one
    RemedySimulator(Forecast original, WorkMeter meter) {
        this.original = original;
        this.meter = meter;
    }

    /// Returns the forecast without any remedy.
    Forecast original() {
        return original;
    }

    /// Returns the test of whether a remedy would make a later drain of some host worse.
    DrainGuard drains() {
        if (drains == null) drains = new DrainGuard(original, () -> attempt(List.of()), meter);
        return drains;
    }

    /// Returns which constraints the cluster respects without a remedy, so that one which breaks any can be rejected.
    ConstraintEffects effects() {
        if (effects == null) effects = original.last().explanation().constraintEffects();
        return effects;
    }

    List<StorageUse> storageUses() {
        if (storageUses == null)
            storageUses = original.first().explanation().observation().storageUses();
        return storageUses;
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
        return root == input.cib().root() ? input.cib() : CibReader.fromTree(root, input.cib());
    }

    /// Returns the forecast with these remedies together.
    Forecast of(List<Remedy> remedies) {
        List<Change> changes = remedies.stream().map(Remedy::change).toList();
        Forecast attempt = attempt(changes);
        if (remedies.stream().noneMatch(Remedy::assumesRepair)
                || evacuated(original.first()).containsAll(evacuated(attempt.first())))
            return attempt;
        // The fencing of the other hosts does not wait until somebody has repaired one.
        return attempt(
                Stream.concat(
                                changes.stream(),
                                Stream.of(new Change.Option("evacuate-before-fencing", "0")))
                        .toList());
    }

    private Forecast attempt(List<Change> changes) {
        if (start == null) {
            Schedule.Input whole = original.start();
            start =
                    whole.cib().resources().all().count() >= LARGE
                            ? whole.with(CibPruner.of(whole.cib()))
                            : whole;
        }
        Schedule.Input unchanged = start;
        return attempts.computeIfAbsent(
                changes, _ -> original.countedOn(meter).from(changed(unchanged, changes)));
    }

    /// Returns the VMs that migrate off a host which is fenced without remedies, and which this plan has not saved.
    private List<String> evacuated(Schedule plan) {
        List<NodeName> doomed =
                original.fenced().stream().filter(plan.explanation()::isToBeFenced).toList();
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

    /// Whether the goal is met, and each requested move happens as requested and lasts.
    boolean reaches(Goal goal, List<Remedy> remedies) {
        Forecast attempt = of(remedies);
        return goal.isMet(attempt)
                && remedies.stream()
                        .allMatch(it ->
                                !(it.change() instanceof Change.Move move) || lasts(move, attempt));
    }

    private static boolean lasts(Change.Move move, Forecast attempt) {
        return attempt.last().explanation().outcomes(move.resource()).stream()
                        .allMatch(it -> it.after().equals(List.of(move.node())))
                && !(move.isLive()
                        && attempt.plans()
                                .flatMap(it -> it.explanation().outcomes(move.resource()).stream())
                                .anyMatch(Outcome::disturbed));
    }

    /// Returns the outcomes that occur only with the remedies: new changes, and starts that no longer happen. Fence devices
    /// are left out.
    List<Outcome> changes(List<Remedy> remedies) {
        List<Outcome> anyway = original.changes();
        var known =
                anyway.stream()
                        .map(RemedySimulator::comparableParts)
                        .collect(Collectors.toCollection(HashSet::new));
        Set<String> started =
                anyway.stream()
                        .filter(it -> it.before().isEmpty() && it.healthy())
                        .map(Outcome::name)
                        .collect(Collectors.toSet());
        // A clone may have had an instance down all along.
        original.last().explanation().outcomes().stream()
                .filter(it -> !it.healthy())
                .forEach(it -> known.add(comparableParts(it)));
        Forecast attempt = of(remedies);
        var resources = attempt.start().cib().resources();
        Explanation last = attempt.last().explanation();
        return Stream.concat(
                        attempt.changes().stream(),
                        last.outcomes().stream()
                                .filter(it -> !it.healthy() && started.contains(it.name())))
                .filter(it -> !resources.isFenceDevice(it.name()) && !endsWithDrain(it, last))
                .filter(it -> known.add(comparableParts(it)))
                .toList();
    }

    /// Whether a clone instance stops only because nothing needs it on its drained host any more.
    private static boolean endsWithDrain(Outcome it, Explanation plan) {
        return !it.resource().equals(it.name()) && it.before().stream().anyMatch(plan::isDrained);
    }

    private static List<Object> comparableParts(Outcome it) {
        return List.of(it.name(), it.before(), it.after(), it.role(), it.disturbed());
    }

    /// Returns the interrupted resources that would have kept running without the remedies. A resource that ran only on
    /// lost hosts is down already, and does not count.
    List<Outcome> interrupted(List<Remedy> remedies) {
        var withoutRemedies =
                original.changes().stream()
                        .filter(Outcome::disturbed)
                        .map(it -> List.of(it.name(), it.before()))
                        .collect(Collectors.toSet());
        return changes(remedies).stream()
                .filter(it ->
                        !it.before().stream().allMatch(original.first().explanation()::isLost))
                .filter(it ->
                        it.disturbed()
                                && !withoutRemedies.contains(List.of(it.name(), it.before())))
                .toList();
    }

    /// Returns the hosts that are fenced only with the remedies.
    List<NodeName> fenced(List<Remedy> remedies) {
        return of(remedies).fenced().stream()
                .filter(it -> !original.fenced().contains(it))
                .toList();
    }
}
