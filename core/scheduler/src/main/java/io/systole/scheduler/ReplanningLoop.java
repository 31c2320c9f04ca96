package io.systole.scheduler;

import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.hold.HoldPlanner;
import io.systole.scheduler.hold.PacemakerPlacement;
import io.systole.scheduler.hold.RoomCandidates;
import io.systole.scheduler.hold.TargetRotation;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.recovery.PostponedMigrations;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Plans repeatedly under the policy `continuity` to avoid outages, and picks the candidate plan with the lowest [PlanCost]. On a
/// tie the first one wins.
///
/// A candidate begins with some pins, that is, initial [Holds]. Each round adds holds for the resources that the last plan would
/// interrupt without consent, until there are no more, or up to [#MAX_ROUNDS]. Holds include what follows from them, so it
/// usually takes few.
///
/// The first candidate begins with the standing holds. While the best one has a loss that may be avoidable, others follow: in
/// which no service loses its room; in which VMs migrate to make room; with the moves that were skipped as mere preferences;
/// those of [PacemakerPlacement]; and one that gives no room to what can't start.
///
/// Finally the best plan is changed where that costs no more: by [TargetRotation] and by [PostponedMigrations].
final class ReplanningLoop {
    static final int MAX_ROUNDS = 12;
    private static final int MAX_SINGLE_MOVES = 16;

    private final Policy policy;
    private final HoldPlanner holdPlanner;
    private final Function<Holds, CandidatePlan> planning;
    private final Supplier<Assignment> pacemakersPlacement;

    /// @param isCutShort the limit of rounds was reached while the last round still found something to hold
    record Result(CandidatePlan plan, boolean isCutShort) {
        Result orCheaper(Result other) {
            return other.plan.cost().isLowerThan(plan.cost()) ? other : this;
        }
    }

    ReplanningLoop(
            Situation situation,
            Constraints constraints,
            Function<Holds, CandidatePlan> planning,
            Supplier<Assignment> pacemakersPlacement) {
        this.holdPlanner = new HoldPlanner(situation, constraints);
        this.policy = situation.inventory().policy();
        this.planning = planning;
        this.pacemakersPlacement = pacemakersPlacement;
    }

    Result cheapest() {
        Holds standing = holdPlanner.standingHolds();
        Result best = cheapest(standing);
        if (policy.has(Behavior.TRY_TARGETS_IN_TURN)) best = withTargetsInTurn(best);
        return policy.has(Behavior.RECOVER_BEFORE_MIGRATING)
                ? withRecoveriesFirst(best, standing)
                : best;
    }

    private Result cheapest(Holds pins) {
        CandidatePlan first = planning.apply(pins);
        var room = new RoomCandidates(holdPlanner);
        Result best = settle(first);
        best = orCheaper(best, room::withRoomKept);
        best = orCheaper(best, room::withRoomForStopped);
        best = withSkippedMoves(best);
        best = withPacemakersPlacement(best, first);
        return orCheaper(best, room::withUnusedRoomFreed);
    }

    /// Gives each target of a failing migration its turn. The recursion ends because each round picks targets that have waited
    /// longer.
    private Result withTargetsInTurn(Result best) {
        List<Holds.Ban> bans = TargetRotation.bans(best.plan().feasible());
        while (!bans.isEmpty()) {
            Holds holds = best.plan().holds().with(List.of(), bans);
            if (holds.equals(best.plan().holds())) break;
            Result other = settle(holds);
            List<Holds.Ban> useful = TargetRotation.usefulIn(other.plan().feasible(), bans);
            if (useful.size() < bans.size()) bans = useful;
            else if (other.plan().cost().isNoHigherThan(best.plan().cost(), false))
                return withTargetsInTurn(other);
            else break;
        }
        return best;
    }

    /// Returns a plan without the voluntary migrations, if that brings a VM back, or loses nothing and speeds up urgent work.
    private Result withRecoveriesFirst(Result best, Holds standing) {
        CandidatePlan plan = best.plan();
        if (plan.feasible().migrating().isEmpty()) return best;
        var migrations = new PostponedMigrations(plan.feasible(), plan.urgent());
        Optional<Result> roomy =
                migrations
                        .forRoom(plan.cost().avoidableLosses())
                        .map(holds -> cheapest(standing.with(holds, List.of())))
                        .filter(it -> it.plan().cost().isLowerThan(plan.cost()));
        if (roomy.isPresent()) return roomy.get();
        for (List<Hold> holds : migrations.forUrgentWork()) {
            Result calm = rounds(planning.apply(plan.holds().with(holds, List.of())));
            if (calm.plan().cost().isNoHigherThan(plan.cost(), migrations.delaysShutdown())
                    && (migrations.delaysShutdown() || calm.plan().urgent().includes(plan.urgent()))
                    && plan.feasible().migrating().containsAll(calm.plan().feasible().migrating()))
                return calm;
        }
        return best;
    }

    private Result withPacemakersPlacement(Result own, CandidatePlan first) {
        if (own.plan().cost().avoidableLosses().isEmpty()) return own;
        var placement = new PacemakerPlacement(pacemakersPlacement.get(), first.analysis());
        Result best = own;
        for (Holds pins : placement.candidates(own.plan().analysis(), own.plan().cost()))
            if (!placement.spared(best.plan().analysis(), best.plan().cost()).isEmpty())
                best = best.orCheaper(settle(pins));
        return best;
    }

    private Result orCheaper(Result best, Function<ImpactAnalysis, Holds> candidate) {
        if (best.plan().cost().avoidableLosses().isEmpty()) return best;
        Holds pins = candidate.apply(best.plan().analysis());
        return pins.equals(best.plan().holds()) ? best : best.orCheaper(settle(pins));
    }

    /// A move that lets another resource run is more than a preference. If all such moves together help, one of them may be enough.
    private Result withSkippedMoves(Result calm) {
        var assignment = calm.plan().analysis().assignment();
        var down =
                calm.plan().cost().avoidableLosses().stream()
                        .filter(it -> assignment.node(it).isEmpty())
                        .findFirst();
        if (down.isEmpty() || assignment.skippedMoves().isEmpty()) return calm;
        var purpose = new DirectedMove.Spares(down.get(), true);
        List<DirectedMove> moves =
                assignment.skippedMoves().values().stream()
                        .distinct()
                        .map(it -> new DirectedMove(it.leader(), it.target(), purpose))
                        .toList();
        Result best = calm.orCheaper(settle(calm.plan().holds().with(moves, List.of())));
        if (!best.equals(calm) && moves.size() > 1)
            for (DirectedMove move : moves.stream().limit(MAX_SINGLE_MOVES).toList())
                best = best.orCheaper(settle(calm.plan().holds().with(List.of(move), List.of())));
        return best;
    }

    private Result settle(Holds pins) {
        return settle(planning.apply(pins));
    }

    /// Runs the rounds, releases the holds that would keep a host from shutting down, and continues the rounds.
    private Result settle(CandidatePlan first) {
        Result held = rounds(first);
        return holdPlanner.releaseForShutdown(held.plan().analysis()).stream()
                .map(released -> rounds(planning.apply(released)))
                .reduce(Result::orCheaper)
                // Beside a blocked resource, the release would only stop what a VM still needs.
                .filter(freed -> !freed.plan().cost().hasMoreViolationsThan(held.plan().cost()))
                .orElse(held);
    }

    /// Adds holds until there are no more, and returns the last plan. If some of its actions could never begin, an earlier plan
    /// that costs less is returned instead.
    private Result rounds(CandidatePlan first) {
        var plans = new ArrayList<>(List.of(first));
        Holds more = holdPlanner.extendHolds(first.analysis());
        while (!more.equals(plans.getLast().holds()) && plans.size() < MAX_ROUNDS) {
            plans.add(planning.apply(more));
            more = holdPlanner.extendHolds(plans.getLast().analysis());
        }
        CandidatePlan last = plans.removeLast();
        var best = new Result(last, !more.equals(last.holds()));
        if (!plans.isEmpty() && !last.analysis().stuckActions().isEmpty())
            for (CandidatePlan earlier : plans.reversed())
                best = best.orCheaper(new Result(earlier, best.isCutShort()));
        return best;
    }
}
