package io.systole.simulator.remedy;

import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.simulator.forecast.Forecast;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Searches the proposed remedies for the least harmful step that reaches one [Goal] and passes the [RemedyFilter]. A step is
/// one remedy, or the same change for several resources.
final class FixSearch {
    /// The maximum number of remedies tried that differ only in their node or value.
    private static final int MOST_ALIKE = 4;

    /// How often a step may be extended to further resources that turn out to need the same setting.
    private static final int MOST_EXTENSIONS = 3;

    private final RemedySimulator simulator;
    private final RemedyFilter filter;
    private final Goal goal;

    /// Gives the finder that proposes remedies for a plan.
    private final Function<Schedule, RemedyFinder> finder;

    /// Whether the work that may be spent on the goal is used up. It is asked before each forecast.
    private final BooleanSupplier isSpent;

    FixSearch(
            RemedySimulator simulator,
            RemedyFilter filter,
            Goal goal,
            Function<Schedule, RemedyFinder> finder,
            BooleanSupplier isSpent) {
        this.simulator = simulator;
        this.filter = filter;
        this.goal = goal;
        this.finder = finder;
        this.isSpent = isSpent;
    }

    /// Returns the mildest fix. Among equally mild ones, it picks the one that leaves the fewest resources interrupted.
    Optional<Fix> run() {
        Fix best = null;
        for (List<Remedy> step : steps()) {
            if (isSpent.getAsBoolean()) break;
            // A later step is no better if the best fix interrupts nothing, or is milder.
            if (best != null
                    && (interruptions(best.remedies()) == 0
                            || tier(step).compareTo(tier(best.remedies())) > 0)) break;
            long fewest = best == null ? Long.MAX_VALUE : interruptions(best.remedies());
            best =
                    extended(step, MOST_EXTENSIONS)
                            .filter(it -> interruptions(it) < fewest)
                            .flatMap(it -> filter.pass(goal, withoutRedundant(it)))
                            .orElse(best);
        }
        return Optional.ofNullable(best);
    }

    private long interruptions(List<Remedy> step) {
        return simulator.of(step).changes().stream().filter(Outcome::disturbed).count();
    }

    /// Ranks a step by its harm. The three mildest harms (`NONE`, `SETTING`, `RELAXATION`) rank the same, so that the
    /// number of interruptions decides: a setting that interrupts nothing beats a move that interrupts a resource.
    private static Remedy.Harm tier(List<Remedy> step) {
        return Collections.max(List.of(step.getFirst().harm(), Remedy.Harm.RELAXATION));
    }

    /// Returns the candidate steps, the mildest first. Of equally mild ones, a change of the configuration comes before a
    /// repair.
    private List<List<Remedy>> steps() {
        var steps = new LinkedHashMap<Object, List<Remedy>>();
        // `Remedy.step()` is a key that remedies share if they are advised together, such as one
        // setting for several resources. Any other remedy has its own `Change` as key, and stands
        // alone. Of those, only MOST_ALIKE with the same class of change and harm are tried.
        var alike = new HashMap<Object, Integer>();
        for (Remedy remedy : proposed(simulator.original())) {
            Object key = remedy.step();
            if (!steps.containsKey(key) && key instanceof Change) {
                int count = alike.merge(List.of(key.getClass(), remedy.harm()), 1, Integer::sum);
                if (count > MOST_ALIKE) continue;
            }
            steps.merge(key, List.of(remedy), FixSearch::union);
        }
        return steps.values().stream()
                .sorted(
                        Comparator.comparing((List<Remedy> it) -> it.getFirst().harm())
                                .thenComparing(it -> it.getFirst().isRepair()))
                .toList();
    }

    private List<Remedy> proposed(Forecast forecast) {
        return goal.missedIn(forecast).stream()
                .flatMap(plan -> finder.apply(plan).of(goal.causes(plan.explanation())).stream())
                .distinct()
                .toList();
    }

    /// Joins two lists of remedies, and keeps only the first remedy for each subject.
    static List<Remedy> union(List<Remedy> some, List<Remedy> more) {
        var all = new ArrayList<>(some);
        for (Remedy remedy : more)
            if (all.stream().noneMatch(it -> it.subject().equals(remedy.subject())))
                all.add(remedy);
        return all;
    }

    /// Extends the step to further resources until it reaches the goal. Empty if the goal needs a different change, too.
    private Optional<List<Remedy>> extended(List<Remedy> step, int extensions) {
        if (simulator.reaches(goal, step)) return Optional.of(step);
        if (extensions == 0 || isSpent.getAsBoolean()) return Optional.empty();
        var same =
                proposed(simulator.of(step)).stream()
                        .filter(it -> it.step().equals(step.getFirst().step()))
                        .toList();
        List<Remedy> more = union(step, same);
        return more.size() > step.size() ? extended(more, extensions - 1) : Optional.empty();
    }

    /// Drops the remedies that the goal does not need, as far as the budget goes.
    private List<Remedy> withoutRedundant(List<Remedy> step) {
        for (Remedy spare : step.reversed()) {
            if (step.size() == 1 || isSpent.getAsBoolean()) break;
            List<Remedy> others = step.stream().filter(it -> !it.equals(spare)).toList();
            if (simulator.reaches(goal, others)) return withoutRedundant(others);
        }
        return step;
    }
}
