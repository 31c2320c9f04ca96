package io.systole.scheduler;

import io.systole.model.Task;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.hold.HoldPlanner;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Plans repeatedly under `continuity`: each round holds the resources that the last plan would interrupt without
/// consent.
///
/// The rounds end when one adds no hold, or at [#MAX_ROUNDS]. Holds include what follows from them, so it usually takes
/// few. Four corrections follow:
///
/// 1. If steps of the last plan could never begin, an earlier plan with a smaller penalty replaces it.
/// 2. Holds that would keep a host from shutting down are released, and the rounds go on.
/// 3. If there are none, VMs may migrate to make room for one that is down.
/// 4. If the holds have only added interruptions during a shutdown, the first plan is taken.
final class ReplanningLoop {
    static final int MAX_ROUNDS = 12;

    /// @param isCutShort the last round still found something to hold
    record Result(CandidatePlan plan, boolean isCutShort) {}

    private record Rounds(List<CandidatePlan> plans, boolean isCutShort) {}

    private final HoldPlanner holdPlanner;
    private final Function<Holds, CandidatePlan> planning;

    ReplanningLoop(
            Situation situation, Constraints constraints, Function<Holds, CandidatePlan> planning) {
        this.holdPlanner = new HoldPlanner(situation, constraints);
        this.planning = planning;
    }

    Result settle() {
        Rounds rounds = rounds(holdPlanner.standingHolds());
        CandidatePlan settled = best(rounds.plans());
        Holds released = holdPlanner.releaseForShutdown(settled.analysis());
        CandidatePlan corrected =
                released.equals(settled.assignment().holds())
                        ? withRoomForStopped(settled)
                        : best(rounds(released).plans());
        return new Result(
                withoutVainHolds(corrected, rounds.plans().getFirst()), rounds.isCutShort());
    }

    private Rounds rounds(Holds first) {
        var plans = new ArrayList<CandidatePlan>();
        Holds holds = first;
        while (true) {
            plans.add(planning.apply(holds));
            Holds more = holdPlanner.extendHolds(plans.getLast().analysis());
            boolean isSettled = more.equals(holds);
            if (isSettled || plans.size() == MAX_ROUNDS) return new Rounds(plans, !isSettled);
            holds = more;
        }
    }

    /// Holds can't keep a host from shutting down, so they may spare nothing, and take the room of a VM that could leave live.
    private CandidatePlan withoutVainHolds(CandidatePlan held, CandidatePlan first) {
        var analysis = first.analysis();
        boolean isBetter =
                analysis.interruptions().size() < held.analysis().interruptions().size()
                        && analysis.interruptions().stream()
                                .allMatch(it -> held.analysis().interrupts(it.resource()))
                        && holdPlanner.isSafeForShutdown(analysis);
        return isBetter ? first : held;
    }

    /// Room is made only if all of it works at once, and nothing else suffers.
    private CandidatePlan withRoomForStopped(CandidatePlan settled) {
        Holds holds = holdPlanner.withRoomForStopped(settled.analysis());
        if (holds.equals(settled.assignment().holds())) return settled;
        CandidatePlan tried = planning.apply(holds);
        var analysis = tried.analysis();
        boolean works =
                holds.all().stream()
                                .filter(it -> !settled.assignment().holds().concern(it.resource()))
                                .allMatch(it ->
                                        analysis.chosen(it.resource()).stream()
                                                .anyMatch(action ->
                                                        action.is(Task.START)
                                                                || action.is(Task.MIGRATE_TO)))
                        && analysis.interruptions().stream()
                                .allMatch(it -> settled.analysis().interrupts(it.resource()))
                        && analysis.stuckActions().isEmpty()
                        && holdPlanner.extendHolds(analysis).equals(holds);
        return works ? tried : settled;
    }

    /// The plan with the lowest penalty, and of equals the latest.
    private CandidatePlan best(List<CandidatePlan> rounds) {
        CandidatePlan best = rounds.getLast();
        if (rounds.size() == 1 || best.analysis().stuckActions().isEmpty()) return best;
        var lowest = holdPlanner.penaltyOf(best.analysis());
        for (CandidatePlan round : rounds.reversed()) {
            var penalty = holdPlanner.penaltyOf(round.analysis());
            if (penalty.compareTo(lowest) >= 0) continue;
            if (!holdPlanner.keepsNeeds(round.analysis())) continue;
            best = round;
            lowest = penalty;
        }
        return best;
    }
}
