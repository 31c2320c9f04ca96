package io.systole.simulator.remedy;

import io.systole.model.InstanceName;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ResourceChange;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.simulator.forecast.Forecast;
import io.systole.simulator.forecast.WorkMeter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds fixes: changes of the cluster that would alter a plan, confirmed by simulation. Each has passed the [RemedyFilter].
/// A step that can't be simulated is only named in an answer's outlook.
///
/// Its budget counts work, so a larger cluster, or one that is hard to plan, gets fewer forecasts. Not thread-safe.
public final class Advisor {
    /// The budget for one goal, in the unit of [WorkMeter]. A large cluster gets at least [#FEWEST_ROUNDS].
    private static final int WORK_PER_GOAL = 2_500;

    private static final int FEWEST_ROUNDS = 5;

    /// All goals together may use the budget of this many goals.
    private static final int GOALS = 2;

    private final Forecast forecast;
    private final RemedySimulator simulator;
    private final RemedyFilter filter;
    private final WorkMeter meter;

    /// The results of earlier searches, by goal and given nodes.
    private final Map<List<Object>, Optional<Fix>> searched = new HashMap<>();

    private Advisor(RemedySimulator simulator, RemedyFilter filter, WorkMeter meter) {
        this.forecast = simulator.original();
        this.simulator = simulator;
        this.filter = filter;
        this.meter = meter;
    }

    /// Plans nothing before it is asked.
    public static Advisor of(Forecast forecast) {
        var meter = new WorkMeter();
        var simulator = new RemedySimulator(forecast, meter);
        return new Advisor(
                simulator, new RemedyFilter(simulator, simulator, UnaryOperator.identity()), meter);
    }

    public Forecast forecast() {
        return forecast;
    }

    /// Returns an advisor for the forecast of a what-if event, such as a drain. The operator applies a fix before that event, so
    /// the fix must pass the filter both with and without the event. Both advisors have one budget.
    ///
    /// @param event makes a forecast like `other` from one of this advisor's
    public Advisor forWhatIf(Forecast other, UnaryOperator<Forecast> event) {
        var whatIf = new RemedySimulator(other, meter);
        return new Advisor(whatIf, filter.forWhatIf(whatIf, event), meter);
    }

    public Advisor forWhatIf(UnaryOperator<Forecast> event) {
        return forWhatIf(event.apply(forecast), event);
    }

    /// Returns an advisor for the drain of this host, with all other hosts in service.
    public Advisor forDrainOf(NodeName host) {
        return forWhatIf(it -> simulator.drains().drainOf(host, it));
    }

    private Explanation plan() {
        return forecast.first().explanation();
    }

    private ConfiguredIds configured() {
        return new ConfiguredIds(forecast.first());
    }

    /// Returns the nodes that run resources at the start. A fix for an outage must work with their drain or loss, not undo it.
    private Set<NodeName> occupied() {
        return plan().outcomes().stream()
                .flatMap(it -> it.before().stream())
                .collect(Collectors.toSet());
    }

    /// Explains what happens to a resource and its parts, why, and what would fix it if something is wrong.
    public List<AdvisedAnswer<Why>> why(String resource) {
        return plan().why(resource).stream().map(this::advised).toList();
    }

    public AdvisedAnswer<Why> advised(Why why) {
        Optional<Fix> fix = goal(why).flatMap(this::fix);
        return new AdvisedAnswer<>(
                why,
                fix,
                afterMaintenance(why)
                        .or(() -> quorumAdvice(why))
                        .or(() -> UnsafeMigration.advice(why.causes(), plan()))
                        .or(() -> fix.flatMap(this::leftDown)));
    }

    /// Names the resources that stay down despite the fix, and for which the same step is proposed.
    private Optional<String> leftDown(Fix fix) {
        // What else was stopped on request is meant to stay down.
        boolean isStart =
                fix.remedies().getFirst().change() instanceof Change.Meta meta
                        && meta.name().equals("target-role");
        if (!(fix.goal() instanceof Goal.Runs) || isStart) return Optional.empty();
        Forecast fixed = simulator.of(fix.remedies());
        Schedule after = fixed.last();
        Object step = fix.remedies().getFirst().step();
        List<String> names =
                after.explanation().outcomes().stream()
                        .filter(it -> !it.healthy())
                        .map(it -> new Goal.Runs(it.name(), /* copies= */ 1))
                        .distinct()
                        .filter(it ->
                                !it.isMet(fixed)
                                        && new RemedyFinder(configured(), after, it, Set.of())
                                                .of(it.causes(after.explanation())).stream()
                                                        .anyMatch(remedy ->
                                                                remedy.step().equals(step)))
                        .map(Goal.Runs::resource)
                        .toList();
        return Optional.of(names)
                .filter(it -> !it.isEmpty())
                .map(it -> "The same is needed for %s.".formatted(NameList.and(it)));
    }

    /// Whether a fix, which may be from another advisor, reaches this goal too.
    public boolean reaches(Fix fix, Goal goal) {
        return filter.reaches(goal, fix.remedies());
    }

    /// Returns one fix that does what both do, if they are the same step and pass the filter together. `own` is from this advisor.
    public Optional<Fix> join(Fix own, Fix other) {
        return filter.pass(own.goal(), FixSearch.union(own.remedies(), other.remedies()));
    }

    /// Explains why a resource does not run on a node, with a fix. Empty if there is no such resource or node.
    public Optional<AdvisedAnswer<WhyNot>> whyNot(String resource, NodeName node) {
        return plan().whyNot(resource, node)
                .map(it ->
                        new AdvisedAnswer<>(
                                it,
                                it.verdict().isThere() ? Optional.empty() : fixFor(resource, node),
                                UnsafeMigration.advice(it.obstacles(), plan())));
    }

    /// Returns a fix that brings the resource to the node. If more than a preference is in the way, such as a ban, the fix
    /// only has to remove that obstacle.
    public Optional<Fix> fixFor(String resource, NodeName node) {
        var allowed = new Goal.MayRunOn(resource, node);
        var there = new Goal.RunsOn(resource, node);
        if (allowed.isMet(forecast)) return fix(there);
        Optional<Fix> fix = fix(allowed);
        // If that fix also moves the resource there, it is advised for this stronger goal.
        return fix.flatMap(it ->
                simulator.reaches(there, it.remedies()) ? filter.pass(there, it.remedies()) : fix);
    }

    /// Returns a fix that avoids the outage of a resource, or lets it move if it is held.
    public Optional<Fix> fix(String resource) {
        if (isSpent()) return Optional.empty();
        return forecast.plans()
                .flatMap(plan ->
                        plan.explanation().why(resource).stream()
                                .limit(1)
                                .flatMap(it -> goal(it, plan).stream()))
                .filter(it -> !it.isMet(forecast))
                .findFirst()
                .flatMap(goal -> fix(goal, occupied()));
    }

    /// Returns the resources that are held at rest, or are unmanaged on a drained host, each with the fix that lets it move.
    public List<AdvisedAnswer<HeldResource>> stays() {
        Schedule last = forecast.last();
        var stays = new ArrayList<>(last.unmanagedOnDrainedNodes());
        if (!last.heldResources().isEmpty())
            for (HeldResource held : last.impact().stays()) {
                stays.removeIf(it -> it.resource().equals(held.resource()));
                stays.add(held);
            }
        return stays.stream()
                .map(it -> new AdvisedAnswer<>(it.ofKind(reasonKey(it)), fixToLeave(it, stays)))
                .toList();
    }

    /// A drained host is of no use until all have left it, so a fix must do that for all.
    public Optional<Fix> fixToLeave(HeldResource held, List<HeldResource> all) {
        if (!forecast.last().explanation().isDrained(held.node())) return fix(held.resource());
        List<String> names =
                all.stream()
                        .filter(it -> it.node().equals(held.node()))
                        .map(it -> InstanceName.base(it.resource()))
                        .distinct()
                        .toList();
        var noOther = new Goal.Emptied(held.node(), names);
        var goals = new ArrayList<Goal>(List.of(noOther));
        names.forEach(it -> goals.add(new Goal.Leaves(it, held.node())));
        return fix(new Goal.All(goals), occupied())
                .or(() -> fix(held.resource()).filter(it -> reaches(it, noOther)));
    }

    /// Returns a new [HeldResource#kind]: a key that is equal for held resources whose reasons are of the same types.
    private String reasonKey(HeldResource held) {
        var reasons =
                forecast.last().explanation().why(held.resource()).stream()
                        .flatMap(it -> Cause.reasons(it.causes()).stream());
        var kinds = reasons.map(it -> it.getClass().getSimpleName()).distinct().sorted().toList();
        // A single type of reason says only that the resource is held, so the kind is kept.
        return kinds.size() > 1 ? String.join(" ", kinds) : held.kind();
    }

    /// Returns a fix that reaches the goal. Ending a drain in progress is advised only if the drain would leave the resource
    /// stopped, and nothing else helps.
    public Optional<Fix> fix(Goal goal) {
        if (goal.avoidsInterruption() || goal instanceof Goal.Leaves) return fix(goal, occupied());
        var draining =
                goal.outcomes(plan()).stream()
                        .flatMap(it -> it.before().stream())
                        .filter(it -> goal instanceof Goal.Runs && plan().isDrained(it))
                        .collect(Collectors.toSet());
        return fix(goal, draining).or(() -> fix(goal, /* given= */ Set.of()));
    }

    /// Searches for a fix that reaches the goal, within the budget. Empty if the forecast reaches the goal already.
    ///
    /// @param given nodes whose drain or loss the query assumes; no fix may undo that drain or loss
    public Optional<Fix> fix(Goal goal, Set<NodeName> given) {
        if (goal.isMet(forecast)) return Optional.empty();
        long limit = meter.work() + budget();
        return searched.computeIfAbsent(
                List.of(goal, given),
                _ ->
                        new FixSearch(
                                        simulator,
                                        filter,
                                        goal,
                                        tried ->
                                                new RemedyFinder(
                                                        configured(),
                                                        tried,
                                                        goal,
                                                        withFenced(given, tried)),
                                        () -> meter.work() >= limit || isSpent())
                                .run());
    }

    /// A host that is lost at the start is merely offline in later plans. Its return is no fix for its loss.
    private Set<NodeName> withFenced(Set<NodeName> given, Schedule later) {
        var gone = new HashSet<>(given);
        for (NodeName it : plan().observation().nodes())
            if (plan().isLost(it) && !later.explanation().isLost(it)) gone.add(it);
        return gone;
    }

    /// Simulates a change that a caller such as a risk proposes. Returns the change as a fix if it passes the filter.
    public Optional<Fix> confirm(Function<RemedyFactory, Stream<Remedy>> proposal) {
        return confirm(Goal.none(), proposal);
    }

    public Optional<Fix> confirm(Goal goal, Function<RemedyFactory, Stream<Remedy>> proposal) {
        return filter.pass(goal, proposal.apply(new RemedyFactory(configured())).toList());
    }

    /// Describes the effects of a change, whether or not it may be advised: `n1 is fenced, erp starts on n2`. Empty if it has
    /// none.
    public Optional<String> preview(Function<RemedyFactory, Stream<Remedy>> proposal) {
        return preview(proposal.apply(new RemedyFactory(configured())).toList(), _ -> true);
    }

    private Optional<String> preview(List<Remedy> remedies, Predicate<Outcome> which) {
        var parts = new ArrayList<String>();
        simulator.fenced(remedies).forEach(it -> parts.add(it + " is fenced"));
        // Interruptions are named first.
        var changes =
                simulator.changes(remedies).stream()
                        .filter(which)
                        .sorted(Comparator.comparing(it -> !it.disturbed()))
                        .toList();
        if (!changes.isEmpty()) parts.add(Consequences.clauses(changes));
        return Optional.of(String.join(", ", parts)).filter(it -> !it.isEmpty());
    }

    /// Describes what happens to a resource that runs in maintenance when the maintenance ends.
    private Optional<String> afterMaintenance(Why why) {
        Outcome own = why.outcome();
        var endOfMaintenance =
                why.causes().stream()
                        .filter(it ->
                                it.reason() instanceof Reason.Unmanaged left && left.maintenance())
                        .map(it ->
                                new RemedyFinder(
                                                configured(),
                                                forecast.first(),
                                                Goal.none(),
                                                Set.of())
                                        .of(List.of(it)))
                        .findFirst()
                        .orElse(List.of());
        if (endOfMaintenance.isEmpty() || own.before().isEmpty() || isSpent())
            return Optional.empty();
        return preview(
                        endOfMaintenance,
                        it -> it.name().equals(own.name()) && it.before().equals(own.before()))
                .map("When the maintenance ends, %s."::formatted);
    }

    /// Returns what to do if quorum is lost and the missing host stays off.
    private Optional<String> quorumAdvice(Why why) {
        return Cause.reasons(why.causes()).stream()
                .flatMap(it ->
                        it instanceof Reason.NoQuorum quorum
                                ? quorum.ifHostStaysOff(configured().clusterNodes().size()).stream()
                                : Stream.empty())
                .findFirst();
    }

    private long budget() {
        return Math.max(WORK_PER_GOAL, FEWEST_ROUNDS * forecast.first().size());
    }

    private boolean isSpent() {
        return meter.work() >= GOALS * budget();
    }

    /// Derives the goal that an operator who asks about this outcome would have. Empty if there is no problem, or if it is too
    /// late to avoid the harm.
    public Optional<Goal> goal(Why why) {
        return goal(why, forecast.first());
    }

    private Optional<Goal> goal(Why why, Schedule schedule) {
        Explanation plan = schedule.explanation();
        Outcome outcome = why.outcome();
        String name = outcome.name();
        var direct = why.causes().stream().map(Cause::reason).toList();
        if (direct.stream().anyMatch(Reason::isInDoubt)) return Optional.empty();
        boolean isRemoved =
                direct.stream()
                        .anyMatch(it ->
                                it instanceof Reason.Removed || it instanceof Reason.Unsupported);
        boolean shouldStop =
                isRemoved
                        || direct.stream()
                                .anyMatch(it ->
                                        it instanceof Reason.Disabled
                                                || it instanceof Reason.StoppedByClock);
        if (shouldStop && !outcome.after().isEmpty()) return Optional.of(new Goal.Stopped(name));
        if (isRemoved) return Optional.empty();
        // The resource runs, but is kept off a node that lacks a utilization attribute, and so
        // counts as full. The goal is that the resource can go where it is preferred.
        if (outcome.healthy()
                && outcome.before().stream().noneMatch(plan::isDrained)
                && Cause.reasons(why.causes()).stream()
                        .anyMatch(Reason.NoCapacity.class::isInstance))
            return Optional.of(new Goal.AsPreferred(name));
        var instances = plan.outcomes(name);
        for (NodeName node : outcome.before())
            if (outcome.after().contains(node) && shouldLeave(why, node, plan))
                return Optional.of(new Goal.Leaves(name, node));
        // For a clone, the goal is one more running instance than the plan has.
        if (!outcome.healthy())
            return Optional.of(new Goal.Runs(name, Goal.Runs.count(instances) + 1));
        if (outcome.role() == Role.UNPROMOTED
                && instances.stream().noneMatch(other -> other.role() == Role.PROMOTED))
            return Optional.of(new Goal.Promoted(name));
        if (direct.stream().anyMatch(Reason.MerePreference.class::isInstance))
            return Optional.of(new Goal.AsPreferred(name));
        if (!outcome.disturbed() || direct.stream().anyMatch(this::makesOutageUnavoidable))
            return Optional.empty();
        return outcome.before().stream().findFirst().map(node -> new Goal.Spared(name, node));
    }

    /// Whether a resource that stays on the node ought to leave it: the node is drained, the move is stuck, or a hold
    /// prevents the move.
    private static boolean shouldLeave(Why why, NodeName node, Explanation plan) {
        if (plan.isDrained(node)) return true;
        Outcome outcome = why.outcome();
        if (outcome.healthy() && outcome.isStuck() && !outcome.is(ResourceChange.Verb.PROMOTE))
            return true;
        // The hold is a direct reason, or lies behind `InVain`, which means that constraints favour
        // another node, to which the resource does not go.
        return outcome.change().isEmpty()
                && Cause.reasons(why.causes()).stream().anyMatch(Reason::isHold)
                && why.causes().stream()
                        .map(Cause::reason)
                        .anyMatch(it -> it.isHold() || it instanceof Reason.InVain);
    }

    /// Whether the resource has failed or its node is lost. Under `continuity` a monitor that has only timed out does not
    /// count, because it can be repeated.
    private boolean makesOutageUnavoidable(Reason reason) {
        if (reason instanceof Reason.Failure failure)
            return !failure.isMonitorTimeout() || forecast.start().policy() != Policy.CONTINUITY;
        return reason instanceof Reason.NodeUnfit node && !node.answers();
    }
}
