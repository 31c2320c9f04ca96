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
/// Each round only adds holds, so the loop ends; holds include what follows from them, so it takes few rounds. The
/// result is the last plan, unless some of its steps could never begin and an earlier plan has a smaller penalty.
final class ReplanningLoop {
    private static final int MAX_ROUNDS = 12;

    private final HoldPlanner holdPlanner;
    private final Function<Holds, CandidatePlan> planning;

    ReplanningLoop(
            Situation situation, Constraints constraints, Function<Holds, CandidatePlan> planning) {
        this.holdPlanner = new HoldPlanner(situation, constraints);
        this.planning = planning;
    }

    CandidatePlan settle() {
        var rounds = new ArrayList<CandidatePlan>();
        Holds holds = holdPlanner.standingHolds();
        rounds.add(planning.apply(holds));
        while (rounds.size() < MAX_ROUNDS) {
            CandidatePlan last = rounds.getLast();
            Holds more = holdPlanner.extendHolds(last.analysis(), last.assignment());
            if (more.equals(holds)) break;
            holds = more;
            rounds.add(planning.apply(holds));
        }
        CandidatePlan settled = best(rounds);
        Holds released = holdPlanner.releaseForShutdown(settled.analysis(), settled.assignment());
        return released.equals(settled.assignment().holds())
                ? withRoomForStopped(settled)
                : planning.apply(released);
    }

    /// Room is made only if all of it works at once, and nothing else suffers.
    private CandidatePlan withRoomForStopped(CandidatePlan settled) {
        Holds holds = holdPlanner.withRoomForStopped(settled.analysis(), settled.assignment());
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
                        && holdPlanner.extendHolds(analysis, tried.assignment()).equals(holds);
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
            if (!holdPlanner.keepsNeeds(round.analysis(), round.assignment())) continue;
            best = round;
            lowest = penalty;
        }
        return best;
    }
}
