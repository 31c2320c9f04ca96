package io.systole.scheduler.result.arrangement;

import java.util.stream.Collectors;
import java.util.List;
import java.util.Optional;

/// Decides which [Goal]s are met. It grants them in their order for as long as a [Packing] is found. If a list of goals does not fit, it
/// tries its halves. The work is bounded, and the result depends on nothing but the model.
final class Admission {
    /// More migrations for room would keep a recovery waiting for too long. The next transition may make further ones.
    private static final int MAX_EVICTIONS = 8;

    private static final int EVICTIONS_PER_SEARCH = 5;
    private static final int STEPS_PER_SEARCH = 3_000;

    /// After so many steps, each further goal gets only the most obvious attempt.
    private static final int MAX_STEPS = 200_000;

    private final RoomModel model;
    private Optional<Packing> best = Optional.empty();
    private GrantedGoals granted;
    private int steps;

    /// @param goals the model's, in the order in which they are granted
    Admission(RoomModel model, List<Goal> goals) {
        this.model = model;
        granted = new GrantedGoals(model);
        var byFit = goals.stream().collect(Collectors.partitioningBy(it -> it.kind() == Goal.Kind.FITS));
        admit(byFit.get(false), /* isAll= */ true);
        admit(byFit.get(true), /* isAll= */ true);
        int evictions = best.map(it -> it.evicted().cardinality()).orElse(0);
        // The evictions of earlier searches may no longer be needed.
        if (evictions > 0 && !model.goals().stream().allMatch(granted::has))
            new Packer(model, granted, /* former= */ Optional.empty())
                    .search(Math.min(evictions - 1, EVICTIONS_PER_SEARCH), STEPS_PER_SEARCH)
                    .ifPresent(it -> best = Optional.of(it));
    }

    private void admit(List<Goal> wanted, boolean isAll) {
        List<Goal> goals = wanted.stream().filter(it -> !granted.has(it)).toList();
        if (goals.isEmpty()) return;
        var packer = new Packer(model, granted.with(goals), best);
        int evictions = goals.getFirst().kind() == Goal.Kind.FITS ? 0 : MAX_EVICTIONS - best.map(it -> it.evicted().cardinality()).orElse(0);
        boolean isThorough = goals.size() == 1 || isAll;
        Optional<Packing> found =
                steps > MAX_STEPS
                        ? packer.search(Math.min(evictions, 1), /* stepLimit= */ 20)
                        : packer.search(
                                Math.min(evictions, isThorough ? EVICTIONS_PER_SEARCH : 2),
                                isThorough ? STEPS_PER_SEARCH : STEPS_PER_SEARCH / 10);
        steps += packer.steps();
        if (found.isPresent()) {
            best = found;
            granted = found.get().granted();
        } else if (goals.size() > 1) {
            admit(goals.subList(0, goals.size() / 2), /* isAll= */ false);
            admit(goals.subList(goals.size() / 2, goals.size()), /* isAll= */ false);
        }
    }

    /// Returns empty if not even one goal can be met.
    Optional<Packing> packing() {
        return best;
    }
}
