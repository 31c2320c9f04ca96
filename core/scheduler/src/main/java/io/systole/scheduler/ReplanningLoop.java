package io.systole.scheduler;

import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.Arrangement;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.arrangement.RoomSearch;
import io.systole.scheduler.result.ban.TargetRotation;
import io.systole.scheduler.result.hold.HoldPlanner;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.outage.Justification;
import io.systole.scheduler.result.outage.PlanCost;
import io.systole.scheduler.result.recovery.AwaitedJobs;
import io.systole.scheduler.result.recovery.PostponedMigrations;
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
        Result best = withRoomFound(withoutOverfills(planCandidate(standing)), standing);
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
        if (!lacksRoom(first.plan(), standing)) return first;
        var search = new RoomSearch(holdPlanner.review(first.plan().analysis()), standing);
        Result best = first;
        for (int i = 0; i < MAX_ARRANGEMENTS; i++) {
            Optional<Arrangement> next = search.next();
            if (next.isEmpty()) break;
            Result other = planCandidate(standing.with(next.get()));
            // Memory counts as free only once a VM has left. So VMs that wait for it are held now
            // only if the arrangement would otherwise be rejected.
            if (!isCheaper(other.plan(), best.plan())) other = withoutOverfills(other);
            boolean isCheaper =
                    isCheaper(other.plan(), best.plan())
                            || (best.isCutShort()
                                    && !other.isCutShort()
                                    && !other.plan()
                                            .cost()
                                            .hasMoreViolationsThan(best.plan().cost()));
            if (isCheaper) best = other;
            if (!search.learnFrom(other.plan().analysis(), isCheaper)) break;
        }
        return best;
    }

    private static boolean isCheaper(CandidatePlan plan, CandidatePlan other) {
        return costBeside(plan, other).isLowerOrQuickerThan(other.cost());
    }

    /// Whether the plan loses or holds something, pushes VMs aside, or exceeds a host's measured memory.
    private static boolean lacksRoom(CandidatePlan plan, Holds standing) {
        return !plan.cost().avoidableLosses().isEmpty()
                || !plan.analysis().makingRoom().isEmpty()
                || !plan.analysis().memory().overfilling().isEmpty()
                || !standing.inPlace().containsAll(plan.holds().inPlace());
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
        for (List<Hold> holds :
                Stream.concat(Stream.of(all), all.stream().map(List::of)).distinct().toList()) {
            Holds others = plan.holds().without(holds.stream().map(Hold::resource).toList());
            Result result = runRounds(holdPlanner.withCompanions(others, holds));
            CandidatePlan waiting = result.plan();
            if (waiting.holds().inPlace().containsAll(holds)
                    && costBeside(waiting, plan).isNoHigherThan(plan.cost(), mayDelayShutdown)
                    && waiting.urgent().includesBesideShutdowns(plan.urgent()))
                return withMigrationsHeld(result, wanted, mayDelayShutdown);
        }
        return best;
    }

    private Result withoutOverfills(Result best) {
        return withMigrationsHeld(best, it -> it.memory().holds(), /* mayDelayShutdown= */ false);
    }

    /// Returns the plan's cost without what a drain or a shutdown would interrupt sooner or later under the `other` plan, too: instances, and
    /// what restarts elsewhere.
    private static PlanCost costBeside(CandidatePlan plan, CandidatePlan other) {
        ImpactAnalysis analysis = plan.feasible();
        return plan.cost()
                .without(
                        analysis.interruptions().stream()
                                .filter(it ->
                                        it.justification() == Justification.CONSENTED
                                                && analysis.situation().of(it.from()).isDrained()
                                                && (!it.resource().isUnique()
                                                        || (it.to().isPresent()
                                                                && !it.resource().isMigratable())))
                                .map(Interruption::resource)
                                .filter(it -> !other.feasible().interrupts(it))
                                .toList());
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
            Result postponed = runRounds(holdPlanner.withCompanions(plan.holds(), holds));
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

    /// Runs the rounds, releases the holds that would keep a host from shutting down, and continues the rounds.
    private Result planCandidate(Holds initial) {
        Result held = runRounds(initial);
        return holdPlanner
                .releaseForShutdown(held.plan().analysis())
                .map(this::runRounds)
                // Keep the holds if their release breaks more rules. For example, if a blocked
                // resource prevents the shutdown anyway, the release would only stop a dependency
                // that a VM still needs.
                .filter(freed -> !freed.plan().cost().hasMoreViolationsThan(held.plan().cost()))
                .orElse(held);
    }

    /// Adds holds until there are no more, and returns the last plan.
    private Result runRounds(Holds initial) {
        Holds holds = initial;
        for (int round = 1; ; round++) {
            CandidatePlan plan = planning.apply(holds);
            holds = holdPlanner.extendHolds(plan.analysis());
            boolean isDone = holds.equals(plan.holds());
            if (isDone || round == MAX_ROUNDS) return new Result(plan, /* isCutShort= */ !isDone);
        }
    }
}
