package io.systole.scheduler;

import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.candidate.Displacement;
import io.systole.scheduler.candidate.FormerPlacement;
import io.systole.scheduler.candidate.PacemakerPlacement;
import io.systole.scheduler.candidate.RoomCandidates;
import io.systole.scheduler.candidate.Switchover;
import io.systole.scheduler.candidate.TargetRotation;
import io.systole.scheduler.hold.HoldPlanner;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.outage.Justification;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.recovery.AwaitedJobs;
import io.systole.scheduler.recovery.PostponedMigrations;
import io.systole.scheduler.replanning.PlanReview;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Plans repeatedly under the policy `continuity` to avoid outages, and picks the candidate plan with the lowest [PlanCost]. On a
/// tie the first one wins.
///
/// A candidate is planned in rounds, starting from some initial [Holds]. Each round adds holds for the resources that the
/// previous plan would interrupt without consent. The rounds end when no hold is added, or after [#MAX_ROUNDS]. Few are usually
/// needed, because a round also adds the holds that follow from the new ones.
///
/// The first candidate starts from the standing holds, which depend on no plan. While the best candidate still has an outage that
/// may be avoidable, these alternatives are tried in turn ("room" is free capacity on a node):
///
/// 1. No running service loses its room to another resource.
/// 2. VMs that are down return to their former hosts ([FormerPlacement]), an instance is promoted where they have room, or other VMs migrate to make room.
/// 3. The moves that were skipped as mere preferences are made.
/// 4. Less important resources give up their room, or the promoted instance that they use.
/// 5. Resources are placed as Pacemaker would place them ([PacemakerPlacement]).
/// 6. Resources that can't start get no room. If their dependencies then do, step 4 is repeated. This is tried from the
///    first candidate, too.
///
/// Finally [TargetRotation], [PostponedMigrations], [AwaitedJobs] and [MemoryReview] may change the best plan, provided that its cost does not rise.
/// If a drain then lacks room, all is repeated without the resources that wait for an operator.
///
/// Of a [CandidatePlan], `analysis()` is the whole plan with its interruptions, and `feasible()` leaves out the actions
/// that could never begin. An *avoidable loss* is a resource that is interrupted or left down, but that another placement
/// might spare.
final class ReplanningLoop {
    static final int MAX_ROUNDS = 12;

    /// Limits how many skipped moves are tried one by one, because each attempt is a complete candidate.
    private static final int MAX_SINGLE_MOVES = 16;

    /// Limits for how many resources one plan displaces others. The next transition goes on with the rest.
    private static final int MAX_DISPLACEMENTS = 4;

    private static final int MAX_DISPLACED_TOGETHER = 16;

    private final Policy policy;
    private final HoldPlanner holdPlanner;
    private final Function<Holds, CandidatePlan> planning;
    private final Function<Policy, Assignment> pacemakersPlacement;

    /// @param isCutShort the limit of rounds was reached while the last round still found something to hold
    record Result(CandidatePlan plan, boolean isCutShort) {
        Result orCheaper(Result other) {
            return other.plan.cost().isLowerThan(plan.cost()) ? other : this;
        }
    }

    /// @param planning makes one plan under the given holds
    /// @param pacemakersPlacement computes the placement under the policy `pacemaker`, with the ties to storage that the given policy supplies
    ReplanningLoop(
            Policy policy,
            HoldPlanner holdPlanner,
            Function<Holds, CandidatePlan> planning,
            Function<Policy, Assignment> pacemakersPlacement) {
        this.holdPlanner = holdPlanner;
        this.policy = policy;
        this.planning = planning;
        this.pacemakersPlacement = pacemakersPlacement;
    }

    /// Plans all candidates, and returns the best one after the final changes.
    Result cheapest() {
        Holds standing = holdPlanner.standingHolds();
        Result best = finalFrom(standing);
        if (best.plan().holds().all().isEmpty()) return best;
        List<Holds.Ban> bans = RoomCandidates.blockedBeforeDrain(review(best));
        return bans.isEmpty() ? best : best.orCheaper(finalFrom(standing.withBans(bans)));
    }

    private Result finalFrom(Holds standing) {
        Result best = withFreeRoomUsed(cheapestFrom(standing));
        if (policy.has(Behavior.TRY_TARGETS_IN_TURN)) best = withTargetsInTurn(best);
        if (policy.has(Behavior.RECOVER_BEFORE_MIGRATING))
            best = withRecoveriesFirst(withoutDeferredMigrations(best), standing);
        best = withMigrationsHeld(best, AwaitedJobs::holds, /* mayDelayShutdown= */ true);
        return withoutOverfills(best);
    }

    /// Releases the VMs that lacked room only for moves that the best plan does not make, if one of them can then leave.
    private Result withFreeRoomUsed(Result best) {
        CandidatePlan plan = best.plan();
        if (plan.holds().all().isEmpty()) return best;
        List<Primitive> vms = RoomCandidates.heldDespiteRoom(review(best));
        if (vms.isEmpty()) return best;
        Result released = planCandidate(plan.holdsWithAllPlaces().without(vms));
        return released.plan().feasible().migrating().stream().anyMatch(vms::contains)
                        && released.plan()
                                .cost()
                                .isNoHigherThan(plan.cost(), /* mayDelayShutdown= */ false)
                ? released
                : best;
    }

    /// Holds the VMs that should not migrate, as during a backup or for lack of memory: all at once, or else one by one. A hold must not
    /// stop anything, or delay urgent work other than a shutdown. The recursion ends because each call holds another VM.
    private Result withMigrationsHeld(
            Result best, Function<ImpactAnalysis, List<Hold>> wanted, boolean mayDelayShutdown) {
        CandidatePlan plan = best.plan();
        List<Hold> all =
                wanted.apply(plan.feasible()).stream()
                        .filter(it -> !plan.holds().inPlace().contains(it))
                        .toList();
        if (all.isEmpty()) return best;
        List<List<Hold>> allThenEach =
                Stream.concat(Stream.of(all), all.stream().map(List::of)).distinct().toList();
        // If the others take the room that is left free and so come to harm, they keep their
        // targets, and then all their places.
        for (Holds others :
                List.of(plan.holds(), plan.holdsWithTargets(), plan.holdsWithAllPlaces()))
            for (List<Hold> holds : allThenEach) {
                Optional<Result> waiting = harmlessWait(plan, others, holds, mayDelayShutdown);
                if (waiting.isPresent())
                    return withMigrationsHeld(waiting.get(), wanted, mayDelayShutdown);
            }
        return best;
    }

    /// Holds the VMs that lack memory. One that can't stay by itself may be following a clone's instance or role that moves for
    /// another VM, so it is then held together with each of those in turn.
    private Result withoutOverfills(Result bestSoFar) {
        Result best =
                withMigrationsHeld(
                        bestSoFar, it -> it.memory().holds(), /* mayDelayShutdown= */ false);
        CandidatePlan plan = best.plan();
        for (List<Hold> pair : plan.feasible().memory().pairsOfHolds(MAX_SINGLE_MOVES)) {
            if (plan.holds().inPlace().containsAll(pair)) continue;
            Optional<Result> waiting =
                    harmlessWait(plan, plan.holds(), pair, /* mayDelayShutdown= */ false);
            if (waiting.isPresent()) return withoutOverfills(waiting.get());
        }
        return best;
    }

    /// Returns the plan with these `holds` beside the `others`, if it is no worse than `plan`.
    private Optional<Result> harmlessWait(
            CandidatePlan plan, Holds others, List<Hold> holds, boolean mayDelayShutdown) {
        Holds rest = others.without(holds.stream().map(Hold::resource).toList());
        Result result = runRounds(planning.apply(holdPlanner.withCompanions(rest, holds)));
        CandidatePlan waiting = result.plan();
        return waiting.holds().inPlace().containsAll(holds)
                        && waiting.cost()
                                .without(leavingInstances(plan.feasible(), waiting.feasible()))
                                .isNoHigherThan(plan.cost(), mayDelayShutdown)
                        && waiting.urgent().includesBesideShutdowns(plan.urgent())
                ? Optional.of(result)
                : Optional.empty();
    }

    /// Returns the instances that had to stop for a drain or a shutdown anyway, so that their new interruption is no cost of the holds.
    private static List<Primitive> leavingInstances(ImpactAnalysis before, ImpactAnalysis after) {
        return after.interruptions().stream()
                .filter(it ->
                        it.justification() == Justification.CONSENTED
                                && after.situation().of(it.from()).isDrained())
                .map(Interruption::resource)
                .filter(it -> !it.isUnique() && !before.interrupts(it))
                .toList();
    }

    /// Plans the first candidate from these holds, then the alternatives, and returns the cheapest.
    private Result cheapestFrom(Holds initial) {
        CandidatePlan first = planning.apply(initial);
        Result plain = planCandidate(first);
        // An alternative would find room for what is meant to be down.
        if (first.analysis().situation().options().stopAll()) return plain;
        // Keeping all in place may pay only once room has been found for those that it leaves down.
        Result best =
                alternative(plain, RoomCandidates::withRoomKept)
                        .map(this::withRoomFound)
                        .filter(it -> it.plan().cost().isLowerThan(plain.plan().cost()))
                        .orElseGet(() -> withRoomFound(plain));
        best = withPacemakersPlacement(best, first, policy);
        // The ties to storage that are supplied change the order of placement.
        if (first.analysis().constraints().all().hasSuppliedColocations())
            best = withPacemakersPlacement(best, first, Policy.PACEMAKER);
        Result freed = withUnusedRoomFreed(best);
        // An alternative may have given the unused room to a less important resource.
        return best.equals(plain) || freed.plan().cost().avoidableLosses().isEmpty()
                ? freed
                : freed.orCheaper(withUnusedRoomFreed(plain));
    }

    private Result withRoomFound(Result first) {
        Result best = tryAlternative(first, FormerPlacement::holds);
        best = tryAlternative(best, RoomCandidates::withPromotionNearRoom);
        best = withSkippedMoves(tryAlternative(best, RoomCandidates::withRoomForStopped));
        return tryWithOthersDisplaced(withOthersDisplaced(best), Switchover::holds);
    }

    /// Takes the room from the resources that can't start. That may pay only once they have displaced others, because their
    /// dependencies get the room first.
    private Result withUnusedRoomFreed(Result best) {
        return tryWithOthersDisplaced(best, RoomCandidates::withUnusedRoomFreed);
    }

    private Result tryWithOthersDisplaced(Result best, Function<PlanReview, Holds> candidate) {
        return alternative(best, candidate)
                .map(other -> best.orCheaper(other).orCheaper(withOthersDisplaced(other)))
                .orElse(best);
    }

    /// Finds room for the greatest losses together if all of them can then start, and else for one after another.
    private Result withOthersDisplaced(Result bestSoFar) {
        Result best = bestSoFar;
        List<Primitive> greatest = best.plan().cost().greatestAvoidableLosses();
        if (greatest.size() > 1 && greatest.size() <= MAX_DISPLACED_TOGETHER)
            best =
                    alternative(best, it -> Displacement.holds(it, greatest))
                            .filter(it -> greatest.stream().allMatch(it.plan().feasible()::starts))
                            .map(best::orCheaper)
                            .orElse(best);
        var tried = new HashSet<Primitive>();
        for (int planned = 0; planned < MAX_DISPLACEMENTS; ) {
            Optional<Primitive> next =
                    best.plan().cost().avoidableLosses().stream()
                            .filter(it -> !tried.contains(it))
                            .findFirst();
            if (next.isEmpty()) break;
            tried.add(next.get());
            Holds holds = Displacement.holds(review(best), List.of(next.get()));
            if (holds.equals(best.plan().holds())) continue;
            best = best.orCheaper(planCandidate(holds));
            planned++;
        }
        return best;
    }

    /// Sends a VM whose migrations keep failing to another target, so that each target gets its turn. The recursion ends because
    /// each call picks targets that have waited longer.
    private Result withTargetsInTurn(Result best) {
        List<Holds.Ban> bans = TargetRotation.bans(best.plan().feasible());
        while (!bans.isEmpty()) {
            Holds holds = best.plan().holds().withBans(bans);
            if (holds.equals(best.plan().holds())) break;
            Result other = planCandidate(holds);
            List<Primitive> tooLarge =
                    other.plan().feasible().memory().holds().stream().map(Hold::resource).toList();
            List<Holds.Ban> useful =
                    TargetRotation.usefulIn(other.plan().feasible(), bans).stream()
                            .filter(it -> !tooLarge.contains(it.resource()))
                            .toList();
            // If the bans keep a VM from migrating at all, try again without that VM's bans.
            if (useful.size() < bans.size()) bans = useful;
            else if (other.plan()
                    .cost()
                    .isNoHigherThan(best.plan().cost(), /* mayDelayShutdown= */ false))
                return withTargetsInTurn(other);
            else break;
        }
        return best;
    }

    /// Holds the VMs whose migrations have to wait anyway, if a resource that is down can then start.
    private Result withoutDeferredMigrations(Result best) {
        CandidatePlan plan = best.plan();
        if (plan.feasible() == plan.analysis()) return best;
        return new PostponedMigrations(plan.analysis(), plan.urgent())
                .forDeferredStart(plan.feasible())
                .map(holds -> planCandidate(holdPlanner.withCompanions(plan.holds(), holds)))
                .map(best::orCheaper)
                .orElse(best);
    }

    /// Returns a plan without the voluntary migrations in two cases: a VM that is down can then start, or urgent work is done
    /// sooner at no higher cost.
    private Result withRecoveriesFirst(Result best, Holds standing) {
        CandidatePlan plan = best.plan();
        if (plan.feasible().migrating().isEmpty()) return best;
        var migrations = new PostponedMigrations(plan.feasible(), plan.urgent());
        Optional<Result> withRoom =
                migrations
                        .forRoom(plan.cost().avoidableLosses())
                        .map(holds -> cheapestFrom(holdPlanner.withCompanions(standing, holds)))
                        .filter(it -> it.plan().cost().isLowerThan(plan.cost()));
        if (withRoom.isPresent()) return withRoom.get();
        for (List<Hold> holds : migrations.forUrgentWork()) {
            // The new plan must cost no more and begin no other migration. It must also keep all
            // urgent work, with one exception (`delaysShutdown`). A shutdown is urgent work, too,
            // and drops out of the plan if the migrations off its host are postponed. That is
            // accepted if they wait only for repeated monitors, which take seconds.
            Result postponed =
                    runRounds(planning.apply(holdPlanner.withCompanions(plan.holds(), holds)));
            List<Primitive> left = postponed.plan().feasible().migrating();
            boolean isAcceptable =
                    postponed.plan().cost().isNoHigherThan(plan.cost(), migrations.delaysShutdown())
                            && (migrations.delaysShutdown()
                                    || postponed.plan().urgent().includes(plan.urgent()))
                            && plan.feasible().migrating().containsAll(left);
            // Some of the migrations that are left may be able to wait, too.
            if (isAcceptable)
                return left.size() < plan.feasible().migrating().size()
                        ? withRecoveriesFirst(postponed, standing)
                        : postponed;
        }
        return best;
    }

    /// Tries the candidates that follow Pacemaker's placement, for as long as that placement avoids a loss of the best
    /// plan.
    ///
    /// @param first the plan of the very first round
    private Result withPacemakersPlacement(Result bestSoFar, CandidatePlan first, Policy forTies) {
        if (bestSoFar.plan().cost().avoidableLosses().isEmpty()) return bestSoFar;
        var placement =
                new PacemakerPlacement(pacemakersPlacement.apply(forTies), first.analysis());
        Result best = bestSoFar;
        for (Holds initial :
                placement.candidates(bestSoFar.plan().analysis(), bestSoFar.plan().cost()))
            if (!placement.spared(best.plan().analysis(), best.plan().cost()).isEmpty())
                best = best.orCheaper(planCandidate(initial));
        return best;
    }

    private PlanReview review(Result result) {
        return holdPlanner.review(result.plan().analysis());
    }

    private Result tryAlternative(Result best, Function<PlanReview, Holds> candidate) {
        return alternative(best, candidate).map(best::orCheaper).orElse(best);
    }

    /// Plans a candidate from the holds that `candidate` proposes, if they are new and the best plan has an avoidable loss.
    private Optional<Result> alternative(Result best, Function<PlanReview, Holds> candidate) {
        if (best.plan().cost().avoidableLosses().isEmpty()) return Optional.empty();
        return Optional.of(candidate.apply(review(best)))
                .filter(it -> !it.equals(best.plan().holds()))
                .map(this::planCandidate);
    }

    /// Tries the moves that were skipped as mere preferences, because they may let a stopped resource run. If all of the moves
    /// together help, each is also tried alone.
    private Result withSkippedMoves(Result withoutMoves) {
        var assignment = withoutMoves.plan().analysis().assignment();
        var down =
                withoutMoves.plan().cost().avoidableLosses().stream()
                        .filter(it -> assignment.node(it).isEmpty())
                        .findFirst();
        if (down.isEmpty() || assignment.skippedMoves().isEmpty()) return withoutMoves;
        var purpose = new DirectedMove.Spares(down.get(), /* isDown= */ true);
        List<DirectedMove> moves =
                assignment.skippedMoves().values().stream()
                        .distinct()
                        .map(it -> new DirectedMove(it.leader(), it.target(), purpose))
                        .toList();
        Holds holds = withoutMoves.plan().holds();
        Result best = withoutMoves.orCheaper(planCandidate(holds.with(moves)));
        if (!best.equals(withoutMoves) && moves.size() > 1)
            for (DirectedMove move : moves.stream().limit(MAX_SINGLE_MOVES).toList()) {
                Holds withOneMove = holds.with(List.of(move));
                best = best.orCheaper(planCandidate(withOneMove));
            }
        return best;
    }

    private Result planCandidate(Holds initial) {
        return planCandidate(planning.apply(initial));
    }

    /// Plans one candidate to its end: runs the rounds, releases the holds that would keep a host from shutting down, and
    /// continues the rounds.
    private Result planCandidate(CandidatePlan first) {
        Result held = runRounds(first);
        return holdPlanner.releaseForShutdown(held.plan().analysis()).stream()
                .map(released -> runRounds(planning.apply(released)))
                .reduce(Result::orCheaper)
                // Keep the holds if their release breaks more rules. For example, if a blocked
                // resource prevents the shutdown anyway, the release would only stop a dependency
                // that a VM still needs.
                .filter(freed -> !freed.plan().cost().hasMoreViolationsThan(held.plan().cost()))
                .orElse(held);
    }

    /// Adds holds until there are no more, and returns the last plan. If that plan has a futile hold or actions that could never begin, and the
    /// plan of an earlier round costs less, returns the earlier plan.
    private Result runRounds(CandidatePlan first) {
        var plans = new ArrayList<>(List.of(first));
        Holds more = holdPlanner.extendHolds(first.analysis());
        while (!more.equals(plans.getLast().holds()) && plans.size() < MAX_ROUNDS) {
            plans.add(planning.apply(more));
            more = holdPlanner.extendHolds(plans.getLast().analysis());
        }
        CandidatePlan last = plans.removeLast();
        var best = new Result(last, !more.equals(last.holds()));
        if (!plans.isEmpty() && (!last.analysis().stuckActions().isEmpty() || last.hasFutileHold()))
            for (CandidatePlan earlier : plans.reversed())
                best = best.orCheaper(new Result(earlier, best.isCutShort()));
        return best;
    }
}
