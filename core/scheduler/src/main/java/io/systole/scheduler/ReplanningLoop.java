package io.systole.scheduler;

import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.arrangement.RoomSearch;
import io.systole.scheduler.ban.TargetRotation;
import io.systole.scheduler.hold.HoldPlanner;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.outage.Justification;
import io.systole.scheduler.placement.Arrangement;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.recovery.AwaitedJobs;
import io.systole.scheduler.recovery.PostponedMigrations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Plans under the policy `continuity`: it plans, holds what would be interrupted without consent, searches for an [Arrangement] if something
/// is lost all the same, and picks the plan with the lowest [PlanCost]. On a tie the first one wins.
///
/// A candidate is planned in rounds, starting from some initial [Holds]: the standing ones, which depend on no plan, and perhaps an arrangement.
/// Each round adds holds for the resources that the previous plan would interrupt without consent. The rounds end when no hold is added, or after
/// [#MAX_ROUNDS]. Few are usually needed, because a round also adds the holds that follow from the new ones.
///
/// Finally [TargetRotation], [PostponedMigrations], [AwaitedJobs] and [MemoryReview] may change the best plan, provided that its cost does not rise.
///
/// Of a [CandidatePlan], `analysis()` is the whole plan with its interruptions, and `feasible()` leaves out the actions
/// that could never begin. An *avoidable loss* is a resource that is interrupted or left down, but that another placement
/// might spare.
final class ReplanningLoop {
    static final int MAX_ROUNDS = 12;

    /// Limits how many pairs of VMs are held for memory, because each attempt is a complete candidate.
    private static final int MAX_PAIRS = 16;

    /// Each costs whole plans. A further one is tried only if the planner has not followed the last.
    private static final int MAX_ARRANGEMENTS = 3;

    private final Policy policy;
    private final HoldPlanner holdPlanner;
    private final Function<Holds, CandidatePlan> planning;

    /// @param isCutShort the limit of rounds was reached while the last round still found something to hold
    record Result(CandidatePlan plan, boolean isCutShort) {
        Result orCheaper(Result other) {
            return other.plan.cost().isLowerThan(plan.cost()) ? other : this;
        }
    }

    /// @param planning makes one plan under the given holds
    ReplanningLoop(
            Policy policy, HoldPlanner holdPlanner, Function<Holds, CandidatePlan> planning) {
        this.holdPlanner = holdPlanner;
        this.policy = policy;
        this.planning = planning;
    }

    /// Plans all candidates, and returns the best one after the final changes.
    Result cheapest() {
        Holds standing = holdPlanner.standingHolds();
        Result best = withRoomFound(planCandidate(standing), standing);
        if (policy.has(Behavior.TRY_TARGETS_IN_TURN)) best = withTargetsInTurn(best);
        if (policy.has(Behavior.RECOVER_BEFORE_MIGRATING))
            best = withRecoveriesFirst(withoutDeferredMigrations(best));
        best = withMigrationsHeld(best, AwaitedJobs::holds, /* mayDelayShutdown= */ true);
        return withoutOverfills(best);
    }

    /// Returns the plan of an [Arrangement] if that costs less than the first plan.
    private Result withRoomFound(Result first, Holds standing) {
        // A search would find room for what is meant to be down.
        if (first.plan().analysis().situation().options().stopAll()) return first;
        CandidatePlan toBeat = withoutOverfills(first).plan();
        if (toBeat.cost().avoidableLosses().isEmpty()
                && toBeat.analysis().makingRoom().isEmpty()
                && standing.inPlace().containsAll(toBeat.holds().inPlace())) return first;
        var search = new RoomSearch(holdPlanner.review(toBeat.analysis()), standing);
        Result best = first;
        for (int i = 0; i < MAX_ARRANGEMENTS; i++) {
            Optional<Arrangement> next = search.next();
            if (next.isEmpty()) break;
            Result other = planCandidate(standing.with(next.get()));
            boolean isCheaper =
                    other.plan()
                            .cost()
                            .without(leaving(toBeat.feasible(), other.plan().feasible()))
                            .isLowerOrQuickerThan(toBeat.cost());
            if (isCheaper) {
                best = other;
                toBeat = other.plan();
            }
            if (!search.learnFrom(other.plan().analysis(), isCheaper)) break;
        }
        return best;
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
        for (List<Hold> pair : plan.feasible().memory().pairsOfHolds(MAX_PAIRS)) {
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
                                .without(leaving(plan.feasible(), waiting.feasible()))
                                .isNoHigherThan(plan.cost(), mayDelayShutdown)
                        && waiting.urgent().includesBesideShutdowns(plan.urgent())
                ? Optional.of(result)
                : Optional.empty();
    }

    /// Returns what a drain or a shutdown would interrupt anyway, so that its new interruption is no cost: instances, and what restarts elsewhere.
    private static List<Primitive> leaving(ImpactAnalysis before, ImpactAnalysis after) {
        return after.interruptions().stream()
                .filter(it ->
                        it.justification() == Justification.CONSENTED
                                && after.situation().of(it.from()).isDrained()
                                && (!it.resource().isUnique()
                                        || (it.to().isPresent() && !it.resource().isMigratable())))
                .map(Interruption::resource)
                .filter(it -> !before.interrupts(it))
                .toList();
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

    /// Returns a plan without the voluntary migrations, if urgent work is then done sooner at no higher cost.
    private Result withRecoveriesFirst(Result best) {
        CandidatePlan plan = best.plan();
        if (plan.feasible().migrating().isEmpty()) return best;
        var migrations = new PostponedMigrations(plan.feasible(), plan.urgent());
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
                        ? withRecoveriesFirst(postponed)
                        : postponed;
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
