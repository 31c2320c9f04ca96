package io.systole.scheduler;

import io.systole.cib.Cib;
import io.systole.model.Behavior;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.service.BootWait;
import io.systole.scheduler.facts.service.ServiceWait;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.UrgentWork;
import io.systole.scheduler.order.graph.GraphDiagramWriter;
import io.systole.scheduler.order.graph.GraphWriter;
import io.systole.scheduler.order.verification.PlanVerifier;
import io.systole.scheduler.order.verification.PlanViolation;
import io.systole.scheduler.order.verification.VerifiedGraph;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.need.PostponedBoots;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.outage.HeldResource;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.outage.ImpactReport;
import io.systole.scheduler.result.recovery.Deferral;
import io.systole.scheduler.result.recovery.DeferredActions;
import io.systole.transition.GraphDiagram;
import io.systole.transition.TransitionGraph;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The result of a [Scheduler] run: the plan as a transition graph, with its reasons and its impact on running services.
public final class Schedule {
    /// The inputs from which a plan is made.
    ///
    /// @param isLive whether the CIB comes from a live cluster, so that its secrets are known to be unmasked
    public record Input(Cib cib, Instant now, Policy policy, boolean isLive) {
        public Input with(Cib other) {
            return new Input(other, now, policy, isLive);
        }

        public Input at(Instant time) {
            return new Input(cib, time, policy, isLive);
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

    /// The plan that has won among the alternatives, with the analysis of its impact.
    private final CandidatePlan candidate;

    /// The candidate's plan without the actions that could never begin, and without the optional orders.
    private final ImpactAnalysis analysis;

    private final Set<PlannedAction> postponedBoots;

    /// The plan of the graph: that of `analysis` without the postponed boots, and with the *optional orders*, which only
    /// save time or a needless stop.
    private final ActionPlan plan;

    private final boolean isCutShort;
    private final Explanation explanation;
    private @Nullable TransitionGraph graph;
    private @Nullable DeferredActions deferred;
    private @Nullable ImpactReport impact;

    /// @param withOptionalOrders adds them to a plan
    /// @param isCutShort whether planning has ended at its limit of rounds
    Schedule(
            Input input,
            CandidatePlan candidate,
            UnaryOperator<ActionPlan> withOptionalOrders,
            boolean isCutShort,
            Explanation explanation) {
        this.input = input;
        this.candidate = candidate;
        this.analysis = candidate.feasible();
        this.situation = analysis.situation();
        this.constraints = analysis.constraints().all();

        this.postponedBoots = postponedBoots();
        this.plan = withOptionalOrders.apply(analysis.plan().without(postponedBoots));
        this.isCutShort = isCutShort;
        this.explanation = explanation;
    }

    /// Returns the starts (*boots*) that are postponed to the next transition, the stops that prepare them, and all that
    /// waits for these. [PostponedBoots] decides which, for example the start of a dependency whose running dependant
    /// can't be stopped yet. The explanation still includes the postponed actions.
    private Set<PlannedAction> postponedBoots() {
        ActionPlan whole = analysis.plan();
        var starts = whole.chosen().stream().filter(it -> it.performs(Task.START)).toList();
        if (starts.isEmpty() || !input.policy().has(Behavior.RESTART_AFTER_BOOT)) return Set.of();
        var postponed = PostponedBoots.of(situation, analysis.needs(), whole::probes, whole::stops);
        var boots = starts.stream().filter(it -> it.isOf(postponed::contains)).toList();
        return Deferral.of(boots, analysis);
    }

    /// Returns the transition graph. It is built on first use, because some callers only want to know what would change.
    public TransitionGraph graph() {
        if (graph == null) graph = GraphWriter.write(plan, situation, assignment());
        return graph;
    }

    /// Returns the violations that plan verification finds in the graph. Under `continuity` there are none, unless the planner
    /// has a bug.
    public List<PlanViolation> violations() {
        return PlanVerifier.violations(situation, constraints, graph());
    }

    /// Returns a warning if planning has ended at its limit of rounds, before it could add all holds and bans.
    public Optional<String> warning() {
        return isCutShort
                ? Optional.of(
                        "The plan may interrupt resources or leave moves out, because planning ended at its limit of %d rounds. Please report it with this CIB, or the archive of `systole report`."
                                .formatted(ReplanningLoop.MAX_ROUNDS))
                : Optional.empty();
    }

    /// Returns the graph without the [DeferredActions].
    TransitionGraph dueGraph() {
        return isAnyDeferred()
                ? GraphWriter.write(plan.without(deferred().actions()), situation, assignment())
                : graph();
    }

    boolean isAnyDeferred() {
        return !deferred().actions().isEmpty();
    }

    /// Returns the [#dueGraph] without the steps that may do harm.
    VerifiedGraph verifiedGraph() {
        Set<PlannedAction> waiting = deferred().actions();
        var verified = VerifiedGraph.of(situation, constraints, dueGraph());
        if (verified.prevented().isEmpty()) return verified;
        // Verify again without the optional orders: a step must not be left out only because it is
        // optionally ordered after a harmful step.
        var withoutOptionalOrders =
                GraphWriter.write(
                        analysis.plan().without(postponedBoots).without(waiting),
                        situation,
                        assignment());
        return VerifiedGraph.of(situation, constraints, withoutOptionalOrders);
    }

    private DeferredActions deferred() {
        if (deferred == null) deferred = new DeferredActions(plan, analysis);
        return deferred;
    }

    /// Whether a VM has been started whose service does not answer yet, or steps wait for a VM or a host to boot.
    public boolean awaitsBoot() {
        return isAnyDeferred()
                || situation.inventory().all().stream()
                        .anyMatch(it -> situation.of(it).health().serviceWait().isPresent());
    }

    /// Whether a start waits until its host has examined the VM's images.
    public boolean awaitsImages() {
        return deferred().awaitsImages();
    }

    /// Returns the resources whose start or migration waits until the service of a newly started VM answers, by resource id.
    public Map<String, ServiceWait> serviceWaits() {
        return deferred().serviceWaits();
    }

    /// Returns the resources whose start waits because of `start-limit`, by resource id.
    public Map<String, BootWait> bootWaits() {
        return deferred().bootWaits();
    }

    /// Returns the urgent work, such as a fencing or a recovery, that does not wait for the service of a running VM.
    public List<UrgentWork> urgentWork() {
        return urgentWorkExcept(Set.of());
    }

    /// Like [#urgentWork], but without the work that waits for a fencing, or for the migration of one of these VMs.
    public List<UrgentWork> urgentWorkBeside(Set<String> migrating) {
        return urgentWorkExcept(candidate.urgent().afterFencingOrMigrationOf(migrating));
    }

    private List<UrgentWork> urgentWorkExcept(Set<PlannedAction> waiting) {
        return candidate.urgent().works().entrySet().stream()
                .filter(it -> !waiting.contains(it.getKey()) && !deferred().awaitsBoot(it.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
    }

    /// Returns when the plan may change although the CIB does not.
    public Optional<Instant> recheckBy() {
        // The deferred actions add the ends of their waits.
        deferred();
        return situation.recheckBy();
    }

    /// Returns the graph as a diagram, with the actions that were left out of it.
    public GraphDiagram diagram() {
        return GraphDiagramWriter.draw(plan, graph(), situation, analysis.assignment());
    }

    /// Returns the explanation: the initial status, the changes in words, scores and reasons.
    public Explanation explanation() {
        return explanation;
    }

    /// Returns when the scheduler will try something again by itself, for example a migration that has failed.
    public Optional<Instant> nextRetry() {
        return situation.nextRetry();
    }

    Situation situation() {
        return situation;
    }

    Assignment assignment() {
        return analysis.assignment();
    }

    /// Returns the number of primitives.
    public int size() {
        return situation.primitives().size();
    }

    public Input input() {
        return input;
    }

    /// Returns the plan's impact on running services, with causes but without advice.
    public ImpactReport impact() {
        if (impact == null) impact = explanation.impact();
        return impact;
    }

    /// Returns the hosts whose measured memory is too small for the VMs that the plan gives them.
    public List<MemoryShortfall> overfills() {
        return analysis.memory().overfills();
    }

    /// Returns the lack of measured memory that keeps the resource off the host, if any.
    public Optional<MemoryShortfall> lackOfMemory(String resource, NodeName host) {
        var inventory = situation.inventory();
        return inventory.resource(resource).orElse(null) instanceof Primitive it
                        && situation.of(it).isActive()
                        && !situation.memory().mayOverfill(it)
                ? inventory
                        .node(host.value())
                        .flatMap(node -> analysis.memory().shortfall(it, node))
                : Optional.empty();
    }

    /// Returns why VMs are held on these hosts for lack of measured memory.
    public List<MemoryShortfall> heldForMemory(List<NodeName> hosts) {
        var found = new ArrayList<MemoryShortfall>();
        for (Hold hold : assignment().holds().inPlace())
            if (hold.reason() instanceof HoldReason.LacksMemory(var it)
                    && hosts.contains(hold.node().name())
                    && !found.contains(it)) found.add(it);
        return found;
    }

    /// A move that was skipped because it would interrupt a service for a mere preference.
    ///
    /// @param resource the primitive that stays
    /// @param movable  that primitive, or its group
    /// @param isLive   whether all of `movable` can migrate
    /// @param target   the node to which it would have moved
    /// @param spared   the service that the move would have stopped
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

    /// Returns the resources that are held where they run. Each has only the immediate reason for its hold, without deeper
    /// causes.
    public List<HeldResource> heldResources() {
        return analysis.stays(Hold::because);
    }

    /// Returns the resources that stay on a drained node because they are unmanaged or blocked.
    public List<HeldResource> unmanagedOnDrainedNodes() {
        var found = new ArrayList<HeldResource>();
        for (Primitive it : situation.primitives()) {
            var activity = situation.of(it);
            if (activity.managed() || activity.migration().isInDoubt() || it.isFenceDevice())
                continue;
            Node node = situation.currentNode(it).orElse(null);
            if (node != null && situation.of(node).isClean() && situation.of(node).isDrained())
                found.add(new HeldResource(it.id(), node.name(), "the cluster may not act on it"));
        }
        return found;
    }
}
