package io.systole.scheduler;

import io.systole.cib.Cib;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.check.Breach;
import io.systole.scheduler.check.CheckedGraph;
import io.systole.scheduler.check.PlanCheck;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.explain.Explanation;
import io.systole.scheduler.graph.GraphPictureWriter;
import io.systole.scheduler.graph.GraphWriter;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.HeldResource;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.ImpactReport;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.situation.Situation;
import io.systole.transition.GraphPicture;
import io.systole.transition.TransitionGraph;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A plan as a transition graph, with its reasons and its impact.
public final class Schedule {
    /// What a plan is made from.
    ///
    /// @param isLive whether secrets are known to be unmasked
    public record Input(Cib cib, Instant now, Policy policy, boolean isLive) {
        public Input with(Cib other) {
            return new Input(other, now, policy, isLive);
        }

        public Schedule schedule() {
            return isLive
                    ? Scheduler.scheduleLive(cib, now, policy)
                    : Scheduler.schedule(cib, now, policy);
        }
    }

    private final Input input;
    private final Situation situation;
    private final Constraints constraints;
    private final ImpactAnalysis analysis;
    private final ActionPlan plan;
    private final boolean isCutShort;
    private final Explanation explanation;
    private @Nullable TransitionGraph graph;

    /// @param plan that of the analysis, with the orders that only save time
    Schedule(
            Input input,
            ImpactAnalysis analysis,
            ActionPlan plan,
            boolean isCutShort,
            Explanation explanation) {
        this.input = input;
        this.situation = analysis.situation();
        this.constraints = analysis.constraints().all();
        this.analysis = analysis;
        this.plan = plan;
        this.isCutShort = isCutShort;
        this.explanation = explanation;
    }

    /// The steps and their order. Written on first use, because some callers only want to know what would change.
    public TransitionGraph graph() {
        if (graph == null) graph = GraphWriter.write(plan, situation, assignment());
        return graph;
    }

    /// The harm that the graph may do. Under `continuity` there is none, unless the planner has a fault.
    public List<Breach> breaches() {
        return PlanCheck.breaches(situation, constraints, graph());
    }

    /// Present if planning has ended at its limit of rounds, with interruptions or unready targets still unresolved.
    public Optional<String> warning() {
        return isCutShort
                ? Optional.of(
                        "The plan may interrupt resources or leave moves out, because planning ended at its limit of %d rounds. Please report it with this CIB."
                                .formatted(ReplanningLoop.MAX_ROUNDS))
                : Optional.empty();
    }

    /// The graph without the steps that may do harm.
    CheckedGraph checkedGraph() {
        var checked = CheckedGraph.of(situation, constraints, graph());
        if (checked.prevented().isEmpty()) return checked;
        // An optional order must not take a migration out together with the step that it waits for.
        var plain = GraphWriter.write(analysis.plan(), situation, assignment());
        return CheckedGraph.of(situation, constraints, plain);
    }

    /// The graph as a diagram, with the actions that were left out of it.
    public GraphPicture picture() {
        return GraphPictureWriter.draw(plan, graph(), situation, analysis.assignment());
    }

    /// The status it starts from, the changes in words, scores and reasons.
    public Explanation explanation() {
        return explanation;
    }

    /// When the scheduler will try something again by itself, for example a migration that has failed.
    public Optional<Instant> nextRetry() {
        return situation.nextRetry();
    }

    Situation situation() {
        return situation;
    }

    Assignment assignment() {
        return analysis.assignment();
    }

    public Input input() {
        return input;
    }

    /// With causes, and without advice.
    public ImpactReport impact() {
        return explanation.impact();
    }

    /// A move that only a preference speaks for, and that would interrupt a service.
    ///
    /// @param resource the primitive that stays
    /// @param movable  that, or its group
    /// @param isLive   whether all of `movable` can migrate
    public record Skipped(
            String resource, String movable, boolean isLive, NodeName target, String spared) {}

    public List<Skipped> skippedMoves() {
        return assignment().skippedMoves().values().stream()
                .distinct()
                .map(it ->
                        new Skipped(
                                it.leader().id(),
                                it.leader().top().id(),
                                it.leader().top().primitives().stream()
                                        .allMatch(Primitive::isMigratable),
                                it.target().name(),
                                it.spared().id()))
                .toList();
    }

    /// What is held where it runs, with only the first reason: no causes are searched for.
    public List<HeldResource> stays() {
        return analysis.stays(Hold::because);
    }
}
