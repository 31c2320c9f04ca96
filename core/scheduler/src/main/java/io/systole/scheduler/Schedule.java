package io.systole.scheduler;

import io.systole.scheduler.check.Breach;
import io.systole.scheduler.check.CheckedGraph;
import io.systole.scheduler.check.PlanCheck;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.explain.Explanation;
import io.systole.scheduler.graph.GraphPictureWriter;
import io.systole.scheduler.outage.ImpactReport;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.situation.Situation;
import io.systole.transition.GraphPicture;
import io.systole.transition.TransitionGraph;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A plan as a transition graph, with its reasons and its impact.
public final class Schedule {
    private final Situation situation;
    private final Constraints constraints;
    private final CandidatePlan candidate;
    private final Supplier<TransitionGraph> graphSupplier;
    private final Explanation explanation;
    private @Nullable TransitionGraph graph;

    Schedule(
            Situation situation,
            Constraints constraints,
            CandidatePlan candidate,
            Supplier<TransitionGraph> graphSupplier,
            Explanation explanation) {
        this.situation = situation;
        this.constraints = constraints;
        this.candidate = candidate;
        this.graphSupplier = graphSupplier;
        this.explanation = explanation;
    }

    /// The steps and their order. Written on first use, because some callers only want to know what would change.
    public TransitionGraph graph() {
        if (graph == null) graph = graphSupplier.get();
        return graph;
    }

    /// The harm that the graph may do. Under `continuity` there is none, unless the planner has a fault.
    public List<Breach> breaches() {
        return PlanCheck.breaches(situation, constraints, graph());
    }

    /// The graph without the steps that may do harm.
    CheckedGraph checkedGraph() {
        return CheckedGraph.of(situation, constraints, graph());
    }

    /// The graph as a diagram, with the actions that were left out of it.
    public GraphPicture picture() {
        return GraphPictureWriter.draw(
                candidate.plan(), graph(), situation, candidate.assignment());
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
        return candidate.assignment();
    }

    public ImpactReport impact() {
        return candidate.analysis().impact();
    }
}
