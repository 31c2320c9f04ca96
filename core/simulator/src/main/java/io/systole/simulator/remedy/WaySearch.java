package io.systole.simulator.remedy;

import io.systole.scheduler.Schedule;
import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.Explanation;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.explain.Why;
import io.systole.scheduler.outage.HeldResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tries remedies for one goal: each alone, then those that removed a cause together with the remedies for what remains.
final class WaySearch {
    private static final int MOST_WAYS = 3;
    private static final int MOST_STEPS = 4;

    /// Of remedies that differ only in their node or value, this many are tried in one step.
    private static final int MOST_ALIKE = 4;

    /// @param latest what was added in the last step
    private record Candidate(List<Remedy> remedies, List<Remedy> latest, int steps, int cost) {
        boolean isLastResort() {
            return remedies.stream().anyMatch(it -> it.harm() == Remedy.Harm.LAST_RESORT);
        }
    }

    private final Schedule schedule;
    private final Trials trials;
    private final Goal goal;
    private final Function<Schedule, RemedyFinder> finder;
    private final RemedyGate gate;
    private final int budget;
    private final int lastPlan;
    private final int wanted;
    private final List<Candidate> open = new ArrayList<>();
    private final Set<Set<Remedy>> seen = new HashSet<>();
    private final List<Way> ways = new ArrayList<>();
    private final List<Way> traps = new ArrayList<>();
    private Optional<Advice.Shortfall> nearest = Optional.empty();

    /// @param budget how many plans may be made
    WaySearch(
            Schedule schedule,
            Trials trials,
            Goal goal,
            Function<Schedule, RemedyFinder> finder,
            RemedyGate gate,
            int budget) {
        this.gate = gate;
        this.budget = budget;
        this.schedule = schedule;
        this.trials = trials;
        this.goal = goal;
        this.finder = finder;
        this.lastPlan = trials.plans() + budget;
        // Where plans are scarce they are slow, and a second way is not worth the wait.
        this.wanted = Math.clamp(budget / MOST_STEPS, 1, MOST_WAYS);
    }

    Advice run() {
        List<Cause> causes = goal.causes(schedule.explanation());
        extend(new Candidate(List.of(), List.of(), 0, 0), finder.apply(schedule).of(causes));
        while (!open.isEmpty() && ways.size() < wanted && trials.plans() < lastPlan) {
            Candidate next =
                    Collections.min(
                            open,
                            Comparator.comparing(Candidate::isLastResort)
                                    .thenComparingInt(Candidate::cost));
            open.remove(next);
            if (next.isLastResort() && ways.stream().anyMatch(it -> it.held().isEmpty())) break;
            if (!isCovered(next.remedies())) attempt(next);
        }
        ways.sort(Way.MILDEST_FIRST);
        return new Advice(
                goal,
                List.copyOf(ways),
                List.copyOf(traps),
                nearest.filter(_ -> ways.isEmpty()),
                byReason(causes));
    }

    /// Whether a known way needs no more than this, or differs only in a value.
    private boolean isCovered(List<Remedy> remedies) {
        var subjects = remedies.stream().map(WaySearch::subject).toList();
        return ways.stream()
                .anyMatch(way ->
                        way.remedies().stream()
                                .map(WaySearch::subject)
                                .allMatch(subjects::contains));
    }

    /// A part of each of several known ways adds nothing new.
    private boolean isMixture(Way way) {
        return ways.stream()
                .flatMap(it -> it.remedies().stream())
                .toList()
                .containsAll(way.remedies());
    }

    /// Remedies with the same subject exclude each other.
    private static Object subject(Remedy remedy) {
        return switch (remedy.change()) {
            case Change.Meta it -> List.of(it.resource(), it.name());
            case Change.Attribute it -> List.of(it.node(), it.name());
            case Change.Move it -> it.resource();
            case Change.Location it -> it.id();
            case Change other -> other.constraint().<Object>map(List::of).orElse(other);
        };
    }

    private void attempt(Candidate candidate) {
        var attempt = trials.of(candidate.remedies());
        Explanation plan = attempt.schedule().explanation();
        Way way = way(candidate.remedies());
        if (succeeds(way)) {
            Way shortest = mildest(shortest(way));
            if (!isCovered(shortest.remedies()) && !isMixture(shortest)) ways.add(shortest);
            return;
        }
        if (!isAcceptable(way)) return;
        var remaining = new ArrayList<Cause>();
        if (!goal.isMet(plan)) remaining.addAll(goal.causes(plan));
        else if (!attempt.lasts()) return;
        else if (candidate.steps() == 1
                && way.remedies().getFirst().change() instanceof Change.Meta) traps.add(way);
        for (HeldResource held : way.held())
            for (Why why : plan.why(held.resource())) remaining.addAll(why.causes());
        var next = finder.apply(attempt.schedule()).of(remaining);
        boolean isProgress =
                !Cause.reasons(remaining)
                        .containsAll(Cause.reasons(goal.causes(schedule.explanation())));
        if (isProgress
                && !remaining.isEmpty()
                && !candidate.isLastResort()
                && nearest.filter(it -> size(it.remaining()) <= size(remaining)).isEmpty())
            nearest = Optional.of(new Advice.Shortfall(way, List.copyOf(remaining)));

        if (candidate.steps() < MOST_STEPS && !next.containsAll(candidate.latest()))
            extend(candidate, next);
    }

    private static int size(List<Cause> causes) {
        return Cause.reasons(causes).size();
    }

    /// To keep a host from being emptied is a way only where that is what the remedy says.
    private boolean succeeds(Way way) {
        var attempt = trials.of(way.remedies());
        boolean mayHold = way.remedies().stream().allMatch(Remedy::holds);
        return attempt.lasts()
                && goal.isMet(attempt.schedule().explanation())
                && (way.held().isEmpty() || mayHold)
                && isAcceptable(way);
    }

    private boolean isAcceptable(Way way) {
        return gate.objection(
                        way.remedies(),
                        trials.of(way.remedies()).schedule().explanation().constraintEffects())
                .isEmpty();
    }

    /// Without the remedies that it turns out not to need. This is not skipped when the budget is used up; but where leaving
    /// out each remedy would cost more than the whole search, the same setting for several resources is left out as one.
    private Way shortest(Way way) {
        Function<Remedy, Object> part = way.remedies().size() <= budget ? it -> it : Remedy::step;
        for (Object spare : way.remedies().stream().map(part).distinct().toList().reversed()) {
            List<Remedy> others =
                    way.remedies().stream().filter(it -> !part.apply(it).equals(spare)).toList();
            if (!others.isEmpty() && succeeds(way(others))) return shortest(way(others));
        }
        return way;
    }

    /// With a finite score or an optional ordering for each deletion where that is enough.
    private Way mildest(Way way) {
        for (Remedy original : way.remedies()) {
            Optional<Way> milder =
                    finder.apply(schedule)
                            .milder(original)
                            .map(it ->
                                    way(
                                            way.remedies().stream()
                                                    .map(old -> old.equals(original) ? it : old)
                                                    .toList()))
                            .filter(this::succeeds);
            if (milder.isPresent()) return mildest(shortest(milder.get()));
        }
        return way;
    }

    /// The same setting for several resources is one step.
    private void extend(Candidate base, List<Remedy> remedies) {
        var taken = base.remedies().stream().map(WaySearch::subject).toList();
        var steps = new LinkedHashMap<Object, List<Remedy>>();
        var alike = new HashMap<Object, Integer>();
        for (Remedy remedy : remedies) {
            if (taken.contains(subject(remedy)) || (remedy.holds() && base.steps() > 0)) continue;
            Object step = remedy.step();
            if (step instanceof Change
                    && alike.merge(List.of(step.getClass(), remedy.harm()), 1, Integer::sum)
                            > MOST_ALIKE) continue;
            var together = steps.computeIfAbsent(step, _ -> new ArrayList<>());
            if (together.stream().noneMatch(it -> it.change().equals(remedy.change())))
                together.add(remedy);
        }
        for (List<Remedy> step : steps.values()) {
            var all =
                    Stream.concat(base.remedies().stream(), step.stream())
                            .sorted(Comparator.comparing(it -> it.change() instanceof Change.Move))
                            .toList();
            int cost =
                    base.cost()
                            + switch (step.getFirst().harm()) {
                                case NONE -> 2;
                                case SETTING, RELAXATION -> 3;
                                case POLICY, CONCESSION -> 4;
                                case RISK, LAST_RESORT -> 5;
                            };
            if (seen.add(new HashSet<>(all)))
                open.add(new Candidate(all, step, base.steps() + 1, cost));
        }
    }

    private Way way(List<Remedy> remedies) {
        Schedule tried = trials.of(remedies).schedule();
        var result = goal.outcomes(tried.explanation());
        var before = schedule.explanation().outcomes();
        var anyway = before.stream().map(WaySearch::comparableParts).collect(Collectors.toSet());
        var starting =
                before.stream()
                        .filter(it -> it.before().isEmpty() && it.healthy())
                        .map(Outcome::resource)
                        .collect(Collectors.toSet());
        var besides =
                Stream.concat(
                                trials.of(remedies).earlier().stream(),
                                tried.explanation().outcomes().stream())
                        .filter(it ->
                                it.change().isPresent()
                                        || (!it.healthy() && starting.contains(it.resource())))
                        .filter(it ->
                                !it.name().equals(Change.FenceDevice.ID)
                                        && !result.contains(it)
                                        && !anyway.contains(comparableParts(it)))
                        .sorted(Comparator.comparing(it -> it.healthy() && !it.disturbed()))
                        .toList();
        var held =
                tried.stays().stream()
                        .filter(stay ->
                                before.stream().noneMatch(it -> it.after().contains(stay.node()))
                                        && tried.explanation().isDrained(stay.node()))
                        .toList();
        return new Way(remedies, result, besides, held);
    }

    private static List<Object> comparableParts(Outcome it) {
        return List.of(it.name(), it.before(), it.after(), it.role(), it.disturbed());
    }

    private Map<Reason, Way> byReason(List<Cause> causes) {
        var found = new LinkedHashMap<Reason, Way>();
        if (!(goal instanceof Goal.RunsOn)) return found;
        for (Cause cause : causes.stream().flatMap(Cause::all).toList()) {
            var own = finder.apply(schedule).of(List.of(cause));
            ways.stream()
                    .filter(way -> !Collections.disjoint(way.remedies(), own))
                    .findFirst()
                    .ifPresent(way -> found.put(cause.reason(), way));
        }
        return Collections.unmodifiableMap(found);
    }
}
