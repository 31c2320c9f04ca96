package io.systole.simulator.remedy;

import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.Explanation;
import io.systole.scheduler.explain.NodeChoice;
import io.systole.scheduler.explain.Outcome;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.explain.ResourceChange;
import io.systole.scheduler.explain.Why;
import io.systole.scheduler.explain.WhyNot;
import io.systole.scheduler.outage.Fix;
import io.systole.scheduler.outage.HeldResource;
import io.systole.scheduler.outage.ImpactReport;
import io.systole.scheduler.outage.ResourceImpact.Outage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds what would change a plan. All advice that Systole gives about plans comes from here, and has been tried on a copy.
///
/// A trial costs as much as a decision, so the larger the cluster, the fewer there are. For one thread.
public final class Advisor {
    private static final int MOST_PLANS = 40;
    private static final int FEWEST_PLANS = 4;

    /// Plans times resources, for one goal.
    private static final int WORK = 4_000;

    /// All goals together get the plans of this many.
    private static final int GOALS = 3;

    private final Schedule schedule;
    private final Explanation plan;
    private final Configured configured;
    private final Trials trials;
    private final int budget;
    private final Set<NodeName> occupied;
    private final Map<Goal, Advice> known = new HashMap<>();

    private Advisor(Schedule schedule) {
        this.schedule = schedule;
        this.plan = schedule.explanation();
        this.configured = new Configured(schedule);
        var outcomes = plan.outcomes();
        int resources = outcomes.size();
        this.occupied =
                outcomes.stream().flatMap(it -> it.before().stream()).collect(Collectors.toSet());
        this.trials = new Trials(schedule.input(), resources);
        this.budget = Math.clamp(WORK / Math.max(1, resources), FEWEST_PLANS, MOST_PLANS);
    }

    public static Advisor of(Schedule schedule) {
        return new Advisor(schedule);
    }

    /// What happens to a resource and its parts, why, and what would fix it if something is wrong.
    public List<Advised<Why>> why(String resource) {
        return plan.why(resource).stream().map(this::advised).toList();
    }

    public Advised<Why> advised(Why why) {
        return new Advised<>(why, goal(why).map(this::advise).orElse(Advice.NONE));
    }

    /// Empty if there is no such resource or node.
    public Optional<Advised<WhyNot>> whyNot(String resource, NodeName node) {
        return plan.whyNot(resource, node)
                .map(it ->
                        new Advised<>(
                                it,
                                it.verdict().isThere()
                                        ? Advice.NONE
                                        : advise(new Goal.RunsOn(resource, node))));
    }

    /// How the places were chosen; for a single resource without a problem, also what brings it to the next best node.
    public List<Advised<NodeChoice>> choices(String resource) {
        var whys = plan.why(resource);
        boolean isHealthy =
                whys.size() == 1
                        && whys.getFirst().outcome().change().isEmpty()
                        && goal(whys.getFirst()).isEmpty();
        return plan.choices(resource).stream()
                .map(choice ->
                        new Advised<>(
                                choice,
                                choice.alternative()
                                        .filter(_ -> isHealthy)
                                        .map(it -> advise(new Goal.RunsOn(resource, it.node())))
                                        .orElse(Advice.NONE)))
                .toList();
    }

    /// The impact of a plan, with what avoids its outages and what lets held resources go.
    public static ImpactReport impact(Schedule schedule) {
        ImpactReport impact = schedule.impact();
        if (impact.outages().isEmpty() && impact.stays().isEmpty()) return impact;
        var advisor = of(schedule);
        var stays = advisor.advised(impact.stays());
        return new ImpactReport(
                impact.impacts().stream()
                        .map(it ->
                                it instanceof Outage outage
                                        ? outage.avoidableBy(advisor.fixes(outage.resource()))
                                        : it)
                        .toList(),
                stays,
                impact.doubts());
    }

    /// Only the held resources of that.
    public static List<HeldResource> stays(Schedule schedule) {
        return schedule.stays().isEmpty()
                ? List.of()
                : of(schedule).advised(schedule.impact().stays());
    }

    private List<HeldResource> advised(List<HeldResource> stays) {
        return stays.stream()
                .map(it ->
                        new HeldResource(
                                it.resource(),
                                it.node(),
                                it.because(),
                                fixes(it.resource()),
                                kind(it)))
                .toList();
    }

    private String kind(HeldResource held) {
        var reasons =
                plan.why(held.resource()).stream()
                        .flatMap(it -> Cause.reasons(it.causes()).stream());
        var kinds = reasons.map(it -> it.getClass().getSimpleName()).distinct().sorted().toList();
        // The first reason says only that it is held.
        return kinds.size() > 1 ? String.join(" ", kinds) : held.kind();
    }

    private List<Fix> fixes(String resource) {
        if (left() <= 0) return List.of();
        Advice advice =
                plan.why(resource).stream()
                        .findFirst()
                        .flatMap(this::goal)
                        .map(goal -> advise(goal, occupied))
                        .orElse(Advice.NONE);
        return advice.ways().stream().map(advice::fix).toList();
    }

    public Advice advise(Goal goal) {
        boolean isAboutLeaving = goal.isToSpare() || goal instanceof Goal.Leaves;
        return known.computeIfAbsent(goal, _ -> advise(goal, isAboutLeaving ? occupied : Set.of()));
    }

    /// @param given nodes whose drain or loss is the premise of the question: to undo that is no answer
    public Advice advise(Goal goal, Set<NodeName> given) {
        if (goal.isMet(plan)) return Advice.NONE;
        boolean isDown =
                given.isEmpty() && (goal instanceof Goal.Runs || goal instanceof Goal.Promoted);
        var gate = new RemedyGate(configured, plan.constraintEffects(), isDown);
        return new WaySearch(
                        schedule,
                        trials,
                        goal,
                        tried -> new RemedyFinder(configured, tried, goal, given),
                        gate,
                        Math.min(budget, left()))
                .run();
    }

    private int left() {
        return GOALS * budget - trials.plans();
    }

    /// What somebody who asks about this outcome would like instead; empty if there is no problem, or the harm is done.
    public Optional<Goal> goal(Why why) {
        Outcome it = why.outcome();
        String name = it.name();
        var reasons = why.causes().stream().map(Cause::reason).toList();
        if (reasons.stream().anyMatch(Reason::isDoubt)) return Optional.empty();
        boolean isRemoved = reasons.stream().anyMatch(Reason.Removed.class::isInstance);
        if (!it.after().isEmpty()
                && (isRemoved || reasons.stream().anyMatch(Reason.Disabled.class::isInstance)))
            return Optional.of(new Goal.Stopped(name));
        if (isRemoved) return Optional.empty();
        var all = plan.outcomes(name);
        for (NodeName node : it.before())
            if (it.after().contains(node)
                    && (plan.isDrained(node)
                            || (it.healthy() && it.isStuck() && !it.is(ResourceChange.Verb.PROMOTE))
                            || (it.change().isEmpty()
                                    && reasons.stream().anyMatch(Reason.Kept.class::isInstance))))
                return Optional.of(new Goal.Leaves(name, node));
        if (!it.healthy()) return Optional.of(new Goal.Runs(name, Goal.Runs.count(all) + 1));
        if (it.role() == Role.UNPROMOTED
                && all.stream().noneMatch(other -> other.role() == Role.PROMOTED))
            return Optional.of(new Goal.Promoted(name));
        if (reasons.stream().anyMatch(Reason.MerePreference.class::isInstance))
            return Optional.of(new Goal.AsPreferred(name));
        boolean isDown =
                reasons.stream()
                        .anyMatch(reason ->
                                (reason instanceof Reason.Failure failure
                                                && !(failure.isMonitorTimeout()
                                                        && schedule.input().policy()
                                                                == Policy.CONTINUITY))
                                        || (reason instanceof Reason.NodeUnfit node
                                                && !node.answers()));
        return it.before().stream()
                .findFirst()
                .filter(_ -> it.disturbed() && !isDown)
                .map(node -> new Goal.Spared(name, node));
    }
}
