package io.systole.scheduler.result.arrangement;

import java.util.List;
import java.util.Optional;

/// Decides which [Goal]s are met. It grants them in their order for as long as a [Packing] is found. If a list of goals does not fit, it
/// tries its halves. The work is bounded, and the result depends on nothing but the model.
final class Admission {
    /// More migrations for room would keep a recovery waiting for too long. The next transition may make further ones.
    private static final int MAX_EVICTIONS = 8;

    /// The limits of one search. The steps are for each number of evictions.
    private enum Effort {
        LEAST(1, 20),
        QUICK(2, 300),
        THOROUGH(5, 3_000),
        /// Before a VM is stopped.
        UTMOST(MAX_EVICTIONS, 20_000);

        final int evictions;
        final int steps;

        Effort(int evictions, int steps) {
            this.evictions = evictions;
            this.steps = steps;
        }
    }

    /// After so many steps, each further goal gets only the most obvious attempt.
    private static final int MAX_STEPS = 300_000;

    /// Another choice of as many evictions is taken only if it moves less than this share of the former.
    private static final double WORTHWHILE_SHARE = 0.8;

    private final RoomModel model;
    private Optional<Packing> best = Optional.empty();
    private GrantedGoals granted;
    private int steps;

    /// @param goals the model's, in the order in which they are granted
    Admission(RoomModel model, List<Goal> goals) {
        this.model = model;
        granted = new GrantedGoals(model);
        admit(goals.stream().filter(it -> it.kind() != Goal.Kind.FITS).toList(), /* isAll= */ true);
        admit(goals.stream().filter(it -> it.kind() == Goal.Kind.FITS).toList(), /* isAll= */ true);
        best = best.map(this::lightened);
    }

    /// Returns a packing with fewer evictions, or with as many but smaller ones, for as long as one is found. Each search has taken the first
    /// that it met, and has kept the evictions of the searches before it.
    private Packing lightened(Packing packing) {
        int evictions = packing.evicted().cardinality();
        if (evictions == 0) return packing;
        double limit = packing.evictedShare(model) * WORTHWHILE_SHARE;
        return new Packer(model, granted, /* former= */ Optional.empty())
                .search(
                        Math.min(evictions, Effort.THOROUGH.evictions),
                        limit,
                        Effort.THOROUGH.steps)
                .filter(it ->
                        it.evicted().cardinality() < evictions || it.evictedShare(model) < limit)
                .map(this::lightened)
                .orElse(packing);
    }

    private void admit(List<Goal> wanted, boolean isAll) {
        List<Goal> goals = wanted.stream().filter(it -> !granted.has(it)).toList();
        if (goals.isEmpty()) return;
        var packer = new Packer(model, granted.with(goals), best);
        int evictions =
                goals.getFirst().kind() == Goal.Kind.FITS
                        ? 0
                        : MAX_EVICTIONS - best.map(it -> it.evicted().cardinality()).orElse(0);
        Effort effort = effortFor(goals, isAll);
        Optional<Packing> found =
                packer.search(
                        Math.min(evictions, effort.evictions),
                        Double.POSITIVE_INFINITY,
                        effort.steps);
        steps += packer.steps();
        if (found.isPresent()) {
            best = found;
            granted = found.get().granted();
        } else if (goals.size() > 1) {
            admit(goals.subList(0, goals.size() / 2), /* isAll= */ false);
            admit(goals.subList(goals.size() / 2, goals.size()), /* isAll= */ false);
        }
    }

    private Effort effortFor(List<Goal> goals, boolean isAll) {
        if (steps > MAX_STEPS) return Effort.LEAST;
        if (goals.size() > 1) return isAll ? Effort.THOROUGH : Effort.QUICK;
        boolean sparesVm = goals.getFirst().weight().loss() == Goal.Loss.VM_RESTARTS;
        return sparesVm && steps < MAX_STEPS / 2 ? Effort.UTMOST : Effort.THOROUGH;
    }

    /// Returns empty if not even one goal can be met.
    Optional<Packing> packing() {
        return best;
    }
}
