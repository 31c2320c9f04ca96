package io.systole.scheduler.result.arrangement;

import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.FormerHosts;
import io.systole.scheduler.placement.decision.Arrangement;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.decision.RoomProof;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/// Searches for an [Arrangement] that loses less than a plan: in which a VM that lacks a place runs, or a drained host is emptied.
///
/// The model repeats only the main rules of the planner. So the caller plans each arrangement, and shows the result to [#learnFrom].
public final class RoomSearch {
    private final PlanReview review;
    private final ClaimReader reader;
    private final RoomModel model;
    private Optional<Packing> last = Optional.empty();

    /// Whether all that the plan achieves comes first. A plan may prevail by what the goals don't weigh, such as a drain that ends sooner.
    private boolean keepsGains;

    /// @param standing the holds that depend on no plan
    public RoomSearch(PlanReview review, Holds standing) {
        this.review = review;
        reader = new ClaimReader(review, standing);
        model = reader.read();
        var formerHosts = FormerHosts.in(review.situation());
        for (Claim claim : model.claims())
            if (!claim.isFixed)
                claim.resource.map(formerHosts::get).ifPresent(it -> claim.favourite = it.index());
    }

    /// Returns empty if nothing better than the plan is found.
    public Optional<Arrangement> next() {
        if (model.goals().stream().allMatch(Goal::isMetAlready)
                && review.analysis().makingRoom().isEmpty()) return Optional.empty();
        last = admit(_ -> 0).map(this::withPartnersFirst).map(this::inConfiguredOrder);
        return last.flatMap(packing ->
                beneficiary(packing)
                        .map(it ->
                                new ArrangementWriter(review, reader, model, packing, it).write()));
    }

    /// @param rank orders the goals of equal weight. Otherwise the smaller come first, so that the most are met
    private Optional<Packing> admit(ToIntFunction<Goal> rank) {
        var goals = new ArrayList<>(model.goals());
        goals.sort(
                Comparator.comparing(Goal::weight, Goal.Weight.GREATEST_FIRST)
                        .thenComparingInt(rank));
        var unseen = new HashSet<>(goals.stream().filter(this::mayBeMetUnseen).toList());
        goals.sort(Comparator.comparing(unseen::contains));
        if (keepsGains) goals.sort(Comparator.comparing(it -> !it.isMetAlready()));
        return new Admission(model, goals).packing();
    }

    /// Two that share a host may be worth the room of one that is smaller than both together.
    private Packing withPartnersFirst(Packing packing) {
        return model.goals().stream()
                .filter(it ->
                        !packing.meets(it) && !it.claim().partners.isEmpty() && !mayBeMetUnseen(it))
                .map(Goal::claim)
                .findFirst()
                .flatMap(left ->
                        admit(it ->
                                it.claim() == left || left.partners.contains(it.claim()) ? 0 : 1))
                .filter(other -> gainer(other::meets, packing::meets).isPresent())
                .orElse(packing);
    }

    /// If that starts as many, the resources that are down get room in the order of the configuration, as they do without a search.
    private Packing inConfiguredOrder(Packing packing) {
        Predicate<Goal> isStart = it -> it.weight().loss() == Goal.Loss.VM_STAYS_DOWN;
        boolean hasChosen =
                model.goals().stream()
                        .filter(isStart)
                        .collect(
                                Collectors.groupingBy(
                                        Goal::weight,
                                        Collectors.mapping(packing::meets, Collectors.toSet())))
                        .values()
                        .stream()
                        .anyMatch(it -> it.size() > 1);
        if (!hasChosen) return packing;
        Predicate<Goal> isLoss =
                it -> it.kind() == Goal.Kind.RUNS || it.kind() == Goal.Kind.KEEPS_RUNNING;
        return admit(it -> isStart.test(it) ? it.claim().index : 0)
                .filter(other ->
                        gainer(isLoss.and(packing::meets), isLoss.and(other::meets)).isEmpty())
                .filter(other -> other.evicted().cardinality() <= packing.evicted().cardinality())
                .orElse(packing);
    }

    /// Whether the resource only seems to be down, as after its clean-up. Nothing gives way to it before its probes have answered.
    private boolean mayBeMetUnseen(Goal goal) {
        if (goal.isMetAlready() || goal.claim().resource.isEmpty()) return false;
        Primitive resource = goal.claim().resource.get();
        var activity = review.situation().of(resource);
        return !activity.isActive()
                && activity.knownOn().isEmpty()
                && review.analysis().plans(resource, PlannedAction::isProbe);
    }

    /// Returns a proof that the resource can't get what it lacks in the plan, beside all that the others have and that is no less important.
    public Optional<RoomProof> disprove(Primitive resource) {
        Predicate<Goal> isOwn = it -> it.claim().resource.equals(Optional.of(resource));
        Goal lacking =
                model.goals().stream()
                        .filter(isOwn)
                        .filter(it -> !it.isMetAlready())
                        .findFirst()
                        .orElse(null);
        if (lacking == null) return Optional.empty();
        List<Goal> goals =
                model.goals().stream()
                        .filter(isOwn.or(Goal::isMetAlready))
                        .filter(it ->
                                Goal.Weight.GREATEST_FIRST.compare(it.weight(), lacking.weight())
                                        <= 0)
                        .toList();
        return new Packer(
                        model, new GrantedGoals(model).with(goals), /* former= */ Optional.empty())
                .shortage();
    }

    /// Compares the goals of each weight, the greatest first. If `these` are the first to have more, returns one that the `others` lack.
    private Optional<Goal> gainer(Predicate<Goal> these, Predicate<Goal> others) {
        return model.goals().stream()
                .collect(
                        Collectors.groupingBy(
                                Goal::weight, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(it -> count(it, these) != count(it, others))
                .findFirst()
                .filter(it -> count(it, these) > count(it, others))
                .flatMap(it -> it.stream().filter(these.and(others.negate())).findFirst());
    }

    private static long count(List<Goal> goals, Predicate<Goal> which) {
        return goals.stream().filter(which).count();
    }

    /// If the packing is better than the plan, or as good with fewer migrations, returns a resource that gains.
    private Optional<DirectedMove.Spares> beneficiary(Packing packing) {
        Optional<Goal> gain = gainer(packing::meets, Goal::isMetAlready);
        if (gain.isPresent() || gainer(Goal::isMetAlready, packing::meets).isPresent())
            return gain.map(it -> ArrangementWriter.spares(resourceOf(it.claim()), review));
        // A mere preference may still push others aside.
        return model.goals().stream()
                .filter(it -> it.kind() == Goal.Kind.LEAVES || !it.claim().mayStay)
                .filter(it -> packing.meets(it) && !it.claim().isFixed)
                .flatMap(it -> it.claim().resource.stream())
                .findFirst()
                .filter(_ ->
                        packing.evicted().cardinality() < review.analysis().makingRoom().size())
                .map(it -> new DirectedMove.Spares(it, DirectedMove.Fate.CROWDING));
    }

    private Primitive resourceOf(Claim claim) {
        if (claim.resource.isPresent()) return claim.resource.get();
        List<Primitive> instances = claim.parts.getFirst().collective().primitives();
        return instances.stream()
                .filter(review.analysis()::interrupts)
                .findFirst()
                .orElse(instances.getFirst());
    }

    /// Returns whether the next arrangement may be better than the last.
    ///
    /// @param plan that of the last arrangement
    public boolean learnFrom(ImpactAnalysis plan, boolean isCheaper) {
        Packing packing = last.orElseThrow();
        if (withdrawUndone(packing, plan)) return true;
        if (isCheaper || keepsGains) return false;
        keepsGains = true;
        return model.goals().stream().anyMatch(it -> it.isMetAlready() && !packing.meets(it));
    }

    /// Takes from the model what the plan has not done, and returns whether there was any.
    private boolean withdrawUndone(Packing packing, ImpactAnalysis plan) {
        boolean hasLearnt = false;
        for (Claim claim : model.claims()) {
            int host = packing.host(claim);
            if (claim.resource.isEmpty()
                    || claim.isFixed
                    || host == Claim.NOWHERE
                    || (claim.isServing && host == claim.home)) continue;
            Primitive resource = claim.resource.get();
            boolean keeps = packing.granted().keeps(claim);
            if (plan.starts(resource) && !(keeps && plan.interrupts(resource))) continue;
            hasLearnt = true;
            boolean isOnlyThisHost =
                    plan.assignment().holds().bans().stream()
                            .anyMatch(it -> it.resource() == resource && it.node().index() == host);
            BitSet hosts = keeps ? claim.liveHosts : claim.startHosts;
            if (isOnlyThisHost) hosts.clear(host);
            else hosts.clear();
        }
        return hasLearnt;
    }
}
