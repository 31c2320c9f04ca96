package io.systole.scheduler.result.explain;

import io.systole.model.ForeignText;
import io.systole.model.NaturalOrder;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.drift.Drift.SecretChange;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.decision.RoomProof;
import io.systole.scheduler.placement.decision.ScoreLine;
import io.systole.scheduler.placement.decision.UtilizationLine;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.outage.ImpactReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Explains one decision of the scheduler to other modules: the state it found, what happens to each resource, the scores, and
/// the causes. `systole why`, `why-not` and `simulate` are based on it.
public final class Explanation {
    private final Situation situation;
    private final Drift drift;
    private final Assignment assignment;
    private final ActionPlan plan;
    private final Summary summary;
    private final Supplier<Set<PlannedAction>> neverBegun;

    private final ImpactAnalysis analysis;
    private final List<ImpactAnalysis> rounds;
    private final Function<Primitive, Optional<RoomProof>> roomProof;
    private @Nullable DecidedPlan decided;
    private @Nullable List<Reason.OldData> oldData;

    /// @param analysis the final plan, with its interruptions
    /// @param rounds the plans of all planning rounds of this decision, in order
    /// @param neverBegun supplies the actions that would wait for one another forever; called only when needed
    /// @param roomProof looks for a proof that a resource can't get room
    public Explanation(
            Drift drift,
            ImpactAnalysis analysis,
            List<ImpactAnalysis> rounds,
            Supplier<Set<PlannedAction>> neverBegun,
            Function<Primitive, Optional<RoomProof>> roomProof) {
        this.roomProof = roomProof;
        this.situation = analysis.situation();
        this.drift = drift;
        this.assignment = analysis.assignment();
        this.plan = analysis.plan();
        this.analysis = analysis;
        this.rounds = List.copyOf(rounds);
        this.neverBegun = neverBegun;
        this.summary = new Summarizer(situation, assignment, plan).summarize();
    }

    /// Returns the state of the cluster before the decision.
    public Observation observation() {
        return Observation.of(situation);
    }

    /// Returns how many plans the decision has taken.
    public int rounds() {
        return Math.max(1, rounds.size());
    }

    public Summary summary() {
        return summary;
    }

    /// Returns the starts and promotions on copies of DRBD that are known to lack writes.
    public List<Reason.OldData> oldData() {
        if (oldData == null) oldData = OldDataFinder.find(analysis);
        return oldData;
    }

    /// Returns where the plan falls short of what the CIB asks for.
    public List<PlanLimitWarning> shortfalls() {
        return PlanLimitWarning.of(situation.inventory(), assignment);
    }

    /// Returns the configuration changes of running resources that the plan ignores, because only secrets differ, and secrets may
    /// be masked in the CIB. The wording is that of `crm_simulate`.
    public List<String> maskedChanges() {
        return drift.secretChanges().stream()
                .distinct()
                .map(Explanation::secretChangeText)
                .toList();
    }

    private static String secretChangeText(SecretChange change) {
        var entry = change.entry();
        return "Only 'private' parameters to %s-interval %s for %s on %s changed: %s"
                .formatted(
                        entry.interval().readable(),
                        entry.task(),
                        change.resource().id(),
                        change.node().name().value(),
                        entry.attribute("transition-magic", ""));
    }

    /// Returns what happens to the resource and why; for a collective, to each of its primitives. Empty if there is no such
    /// resource.
    public List<Why> why(String resource) {
        return primitives(resource).map(this::why).toList();
    }

    /// Returns how the node of each primitive of the resource was chosen. Empty if there is no such resource.
    public List<NodeChoice> choices(String resource) {
        var explainer = new NodeChoiceExplainer(decided());
        return primitives(resource).map(explainer::choice).toList();
    }

    /// Returns how the node of every primitive was chosen.
    public List<NodeChoice> choices() {
        var explainer = new NodeChoiceExplainer(decided());
        return situation.inventory().topLevel().stream()
                .flatMap(it -> it.primitives().stream())
                .map(explainer::choice)
                .toList();
    }

    /// Returns why a resource does not run on a node; empty if there is no such resource or node. The id of a clone, or of the
    /// cloned resource without an instance number, means any instance.
    public Optional<WhyNot> whyNot(String resource, NodeName node) {
        return find(node)
                .flatMap(where -> new NodeChoiceExplainer(decided()).whyNot(resource, where));
    }

    /// Returns the reason for each step of the transition, by step number. Steps without a reason of their own are omitted.
    public Map<Integer, String> causes() {
        var causes = new TreeMap<Integer, String>();
        for (PlannedAction action : plan.chosen())
            action.reason().ifPresent(reason -> causes.put(action.id(), reason.words()));
        return Collections.unmodifiableMap(causes);
    }

    /// Returns the plan in the form in which causes are searched. It is built on first use.
    private DecidedPlan decided() {
        if (decided == null)
            decided = new DecidedPlan(analysis, rounds, neverBegun.get(), Outcome.Status.HAPPENS);
        return decided;
    }

    /// Combines the causes of the outcome with facts that an operator should know although they may not change the plan:
    /// changed parameters, a monitor that is being repeated, a failed service check, and the reason given for the latest
    /// request.
    private Why why(Primitive primitive) {
        var search = new CauseSearch(decided());
        var causes = new ArrayList<>(search.of(primitive));
        if (search.lacksRoom(primitive, causes))
            causes.add(
                    new Reason.NoArrangement(primitive.plainName(), roomProof.apply(primitive))
                            .asLeaf());
        // Add what the change has to wait for, such as a fencing.
        causes.addAll(search.delays(primitive));
        addChangedParameters(primitive, causes);
        // Add why it gets a node although something seems to forbid that, such as its failures.
        causes.addAll(new ApparentObstacles(decided()).of(primitive));
        for (UnconfirmedFailure failure : situation.unconfirmedFailures())
            if (failure.resource() == primitive
                    && situation.storageOutage(primitive).isEmpty()
                    && UnconfirmedFailureState.of(failure)
                            instanceof UnconfirmedFailureState.Open open)
                causes.addFirst(
                        new Reason.AskedAgain(open.resource(), open.node(), open.words()).asLeaf());
        if (observation().isAllOnStandby() && primitive.isVm())
            causes.add(new Reason.AllOnStandby().asLeaf());
        addFailedCheck(primitive, causes);
        for (Reason.OldData it : oldData())
            if (it.resource().equals(primitive.plainName())
                    && assignment.node(primitive).map(Node::name).equals(Optional.of(it.node())))
                causes.add(it.asLeaf());
        // The operator's `--reason` is added, unless a cause already names a request.
        if (Cause.reasons(causes).stream().noneMatch(Reason.Requested.class::isInstance))
            primitive
                    .meta(LocationOrigins.NOTE)
                    .map(ForeignText::plain)
                    .ifPresent(note ->
                            causes.add(new Reason.Note(primitive.plainName(), note).asLeaf()));
        return new Why(decided().outcome(primitive), causes);
    }

    /// Under `on-change=keep` a monitor looks for the resource with its changed parameters. If the monitor has not found
    /// it, that is the first thing to say, unless the monitor is due again. Otherwise a last cause says that the new
    /// parameters seem to name another guest (`isReplaced`), or that the resource keeps running while the monitor is due.
    private void addChangedParameters(Primitive primitive, List<Cause> causes) {
        var inconclusive =
                situation
                        .of(primitive)
                        .change()
                        .doubt()
                        .filter(_ -> !drift.needsChangeMonitor(primitive));
        String name = primitive.plainName();
        if (inconclusive.isPresent())
            causes.addFirst(
                    inconclusive
                            .get()
                            .rejection()
                            .<Reason>map(words -> new Reason.ChangeRejected(name, words))
                            .orElseGet(() -> new Reason.ChangeKept(name, /* confirmed= */ false))
                            .asLeaf());
        else if (drift.isReplaced(primitive)) causes.add(new Reason.ChangeNotKept(name).asLeaf());
        else if (drift.needsChangeMonitor(primitive) && !decided().outcome(primitive).disturbed())
            causes.add(new Reason.ChangeKept(name, /* confirmed= */ false).asLeaf());
    }

    /// A failed service check comes first, unless the plan changes a resource that has not failed: then the cause of that
    /// change matters more.
    private void addFailedCheck(Primitive primitive, List<Cause> causes) {
        var activity = situation.of(primitive);
        activity.health()
                .failure()
                .filter(_ -> activity.isActive())
                .map(it ->
                        new Reason.Unhealthy(primitive.plainName(), it.host(), it.because())
                                .asLeaf())
                .ifPresent(
                        decided().outcome(primitive).change().isEmpty() || activity.failed()
                                ? causes::addFirst
                                : causes::add);
    }

    /// Returns all primitives, except those that are neither configured nor active.
    private Stream<Primitive> primitives() {
        return situation.inventory().topLevel().stream()
                .flatMap(it -> it.primitives().stream())
                .filter(it -> !it.isRemoved() || situation.of(it).isActive());
    }

    /// Returns the primitives that have this name, or belong to a group, clone or bundle of this name. Surplus clone
    /// instances are left out unless they are still active.
    private Stream<Primitive> primitives(String name) {
        return situation.inventory().all().stream()
                .filter(it -> it.id().equals(name) || it.baseId().equals(name))
                .flatMap(it -> it.primitives().stream())
                .distinct()
                .filter(it ->
                        !it.isRemoved() || it.parent().isEmpty() || situation.of(it).isActive());
    }

    /// Returns the outcome of every primitive.
    public List<Outcome> outcomes() {
        return primitives().map(decided()::outcome).toList();
    }

    /// Returns the outcome of each primitive of the resource.
    public List<Outcome> outcomes(String resource) {
        return primitives(resource).map(decided()::outcome).toList();
    }

    /// The names of the resources that have a promoted instance after the plan.
    public List<String> promoted() {
        return outcomes().stream()
                .filter(it -> it.healthy() && it.role() == Role.PROMOTED)
                .map(Outcome::name)
                .distinct()
                .toList();
    }

    public ConstraintEffects constraintEffects() {
        return new ConstraintEffectReader(decided()).read();
    }

    /// Returns the host of a node before the plan. For a guest node that is the host of its VM or container; any other node is
    /// its own host.
    public NodeName host(NodeName node) {
        return find(node)
                .flatMap(Node::launcher)
                .flatMap(situation::currentNode)
                .map(Node::name)
                .orElse(node);
    }

    /// Whether the resource is part of a bundle of which another replica keeps running.
    public boolean isSpareReplica(String resource) {
        var top = situation.inventory().resource(resource).map(Resource::topIncludingBundle);
        return top.orElse(null) instanceof Bundle bundle
                && bundle.replicas().stream()
                        .map(replica -> decided().outcome(replica.container()))
                        .anyMatch(container -> container.healthy() && !container.disturbed());
    }

    /// Returns the plan's impact on all running resources, with the causes in brief.
    public ImpactReport impact() {
        var known = new HashMap<Primitive, String>();
        return analysis.impact(
                primitive ->
                        known.computeIfAbsent(
                                primitive, it -> Cause.inBrief(new CauseSearch(decided()).of(it))),
                this::holdText);
    }

    /// Describes a hold. A hold that itself prevents an interruption (`Spares`) is described by the causes of that
    /// interruption. Any other hold, such as one that follows from another, is described by its own reason.
    private String holdText(Hold hold) {
        var causes = new CauseSearch(decided()).kept(hold.resource()).getFirst().because();
        return hold.reason() instanceof HoldReason.Spares && !causes.isEmpty()
                ? Cause.inBrief(causes)
                : hold.because();
    }

    /// Explains the unexpected outcomes: planned changes that never begin, and interruptions of a resource that could migrate
    /// live or that depends on one that could.
    public List<Why> interruptions() {
        return primitives()
                .filter(this::isUnexpected)
                .map(this::why)
                .sorted(Comparator.comparing(Why::resource, NaturalOrder.INSTANCE))
                .toList();
    }

    private boolean isUnexpected(Primitive primitive) {
        // A planned change of the resource never begins.
        if (decided().waits.affects(primitive)) return true;
        // The recovery of a failed resource is an interruption, but an expected one.
        var verb = decided().outcome(primitive).change().map(ResourceChange::verb);
        if (verb.filter(it -> it.interrupts() && it != ResourceChange.Verb.RECOVER).isEmpty())
            return false;
        return primitive.isMigratable()
                || analysis.possibleCauses(primitive, /* widely= */ false)
                        .anyMatch(Primitive::isMigratable);
    }

    /// Returns every score that placement used, in the order of use and in the format of `crm_simulate`.
    public List<String> scores() {
        return assignment.scoreLines().stream().map(Explanation::scoreText).toList();
    }

    private static String scoreText(ScoreLine line) {
        return switch (line) {
            case ScoreLine.Allocation(var stage, var resource, var node, var score) ->
                    "pcmk__%s_assign: %s allocation score on %s: %s"
                            .formatted(
                                    stage.name().toLowerCase(Locale.ROOT), resource, node, score);
            case ScoreLine.Promotion(var instance, var node, var score) ->
                    instance.id()
                            + " promotion score "
                            + node.map(where -> "on " + where.name()).orElse("(inactive)")
                            + ": "
                            + score;
        };
    }

    /// Returns the lines that show each node's capacity, what resources take of it, and what remains.
    public List<String> utilization() {
        return assignment.utilizationLines().stream().map(Explanation::utilizationText).toList();
    }

    private static String utilizationText(UtilizationLine line) {
        return switch (line) {
            case UtilizationLine.Original(var node, var capacity) ->
                    "Original: " + node.name() + " capacity:" + amounts(capacity);
            case UtilizationLine.Taken(var resource, var node, var need) ->
                    "pcmk__assign_resource: %s utilization on %s:%s"
                            .formatted(resource, node, amounts(need));
            case UtilizationLine.Remaining(var node, var capacity) ->
                    "Remaining: " + node.name() + " capacity:" + amounts(capacity);
        };
    }

    private static String amounts(Utilization amounts) {
        return amounts.byName().entrySet().stream()
                .map(amount -> " " + amount.getKey() + "=" + amount.getValue())
                .collect(Collectors.joining());
    }

    /// Whether the node has left the cluster unexpectedly, whether or not it will be fenced.
    public boolean isLost(NodeName node) {
        return find(node).flatMap(it -> OwnCauses.lostState(situation, it)).isPresent();
    }

    /// Whether the node is to be emptied although nothing has failed.
    public boolean isDrained(NodeName node) {
        return find(node).filter(it -> situation.of(it).isDrained()).isPresent();
    }

    public boolean isToBeFenced(NodeName node) {
        return find(node).filter(it -> situation.of(it).unclean()).isPresent();
    }

    private Optional<Node> find(NodeName node) {
        return situation.inventory().node(node.value());
    }
}
