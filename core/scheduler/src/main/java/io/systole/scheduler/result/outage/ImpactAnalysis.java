package io.systole.scheduler.result.outage;

import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.Deadlock;
import io.systole.scheduler.actions.plan.DeadlockDetector;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.situation.UncertainVmFinder;
import io.systole.scheduler.placement.capacity.CapacityLedger;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.ScoreContribution;
import io.systole.scheduler.placement.need.Needs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Analyses which running resources a finished plan interrupts, why, and whether there is consent. Holds, the cost of a plan and
/// explanations are derived from it.
public final class ImpactAnalysis {
    private final Situation situation;

    /// Reports which resources the plan interrupts, and which it migrates live (`effects.live`).
    final PlanEffects effects;

    private final List<Interruption> interruptions = new ArrayList<>();
    private final ConstraintIndex constraintIndex;
    private final Needs needs;

    /// Finds the causes that lie in a resource itself, such as a failure or a request.
    private final DirectCauses directCauses;

    /// Traces an interruption along the constraints to its *root*, the resource in which it begins.
    private final OutageCauses outageCauses;

    /// The clone instances whose stop on a drained node is not reported as an outage, because other instances keep running.
    private final Set<Primitive> leaving;

    private final Assignment assignment;
    private final ActionPlan plan;
    private final Drift drift;
    private @Nullable List<Deadlock.Conflict> conflicts;
    private @Nullable MemoryReview memory;
    private @Nullable Set<PlannedAction> stuck;

    public ImpactAnalysis(
            Situation situation,
            ConstraintIndex constraints,
            Needs needs,
            Drift drift,
            Assignment assignment,
            ActionPlan plan) {
        this.situation = situation;
        this.effects = new PlanEffects(situation, assignment, plan);
        this.constraintIndex = constraints;
        this.needs = needs;
        this.directCauses = new DirectCauses(effects, drift, constraintIndex);
        this.outageCauses = new OutageCauses(effects, constraintIndex, directCauses);
        var consent = new Consent(constraintIndex, effects, situation);
        this.assignment = assignment;
        this.plan = plan;
        this.drift = drift;

        for (Primitive primitive : situation.primitives()) {
            if (isIgnored(primitive)) continue;
            var effect = effects.interruption(primitive);
            if (effect.isEmpty()) continue;
            var cause = outageCauses.of(primitive);
            var allowed = consent.justification(primitive, cause);
            var it = effect.get();
            interruptions.add(new Interruption(primitive, it.from(), it.to(), cause, allowed));
        }
        this.leaving = new LeavingInstances(situation, assignment, effects).among(interruptions);
    }

    /// Returns the analysis of the plan without these actions.
    public ImpactAnalysis without(Set<PlannedAction> actions) {
        return new ImpactAnalysis(
                situation, constraintIndex, needs, drift, assignment, plan.without(actions));
    }

    /// Returns the starts and migrations that bring a resource to the node.
    public List<PlannedAction> arrivalsOn(Node node) {
        return effects.arrivals.getOrDefault(node, List.of());
    }

    public List<Deadlock.Conflict> arrivalConflicts() {
        if (conflicts == null) conflicts = new ArrivalConflicts(this).find();
        return conflicts;
    }

    /// Returns the starts and migrations whose room may be taken by a VM that is being looked for on their node.
    public List<PlannedAction> arrivalsInProbedRoom() {
        var found = new ArrayList<PlannedAction>();
        if (!situation.countsCapacity()) return found;
        for (Node node : situation.nodes())
            for (PlannedAction arrival : arrivalsOn(node))
                if (arrival.isOf(
                        it ->
                                !situation.isActiveOn(it, node)
                                        && !situation.of(it).migrations().decidesNode()
                                        && ledger().isExceededWhileProbing(node, it)))
                    found.add(arrival);
        return found;
    }

    /// Whether the resource's interruption doesn't matter. That is so for a fence device, because the cluster can use it from any
    /// node, and for the connection to a guest node whose VM migrates live.
    private boolean isIgnored(Primitive resource) {
        return resource.isFenceDevice()
                || (resource.isConnection()
                        && resource.launcher().flatMap(effects::live).isPresent());
    }

    /// Whether the resource is neither interrupted nor migrated. A held resource that is interrupted all the same is reported
    /// only as an outage, not as held.
    private boolean staysInPlace(Primitive resource) {
        return effects.interruption(resource).isEmpty() && effects.live(resource).isEmpty();
    }

    private ResourceImpact impactOf(
            Interruption interruption, Function<Primitive, String> because) {
        Primitive resource = interruption.resource();
        var from = interruption.from().name();
        if (leaving.contains(resource))
            return new ResourceImpact.Leaves(
                    resource.id(), from, resource.topIncludingBundle().id());
        var cause = interruption.cause();
        return new ResourceImpact.Outage(
                resource.id(),
                resource.isMigratable(),
                from,
                interruption.to().map(Node::name),
                new ResourceImpact.Outage.Root(cause.root().id(), because.apply(cause.root())),
                cause.isOwn() ? cause.kind() : InterruptionCause.DEPENDENCY,
                interruption.justification(),
                because.apply(resource),
                responsibleConstraints(interruption),
                successor(resource));
    }

    /// Returns the node on which another instance is promoted instead of this one.
    private Optional<NodeName> successor(Primitive instance) {
        if (assignment.currentRole(instance) != Role.PROMOTED) return Optional.empty();
        return instance.top().primitives().stream()
                .filter(it -> it.baseId().equals(instance.baseId()))
                .flatMap(it -> effects.of(it).stream())
                .filter(it -> it.is(Task.PROMOTE))
                .flatMap(it -> it.node().stream())
                .filter(it -> !situation.isActiveOn(instance, it))
                .map(Node::name)
                .findFirst();
    }

    /// Returns the ids of the constraints behind the interruption: the bans from the resource's node or, if the cause lies
    /// in another resource, the constraints along the chain that leads there.
    private List<String> responsibleConstraints(Interruption interruption) {
        if (interruption.cause().isOwn())
            return constraintIndex.bans(interruption.resource(), interruption.from());
        var ids = new LinkedHashSet<String>();
        var chain = interruption.cause().chain();
        for (int i = 1; i < chain.size(); i++) {
            ids.addAll(constraintIndex.between(chain.get(i), chain.get(i - 1)));
            ids.addAll(constraintIndex.between(chain.get(i - 1), chain.get(i)));
            ids.addAll(constraintIndex.colocations(chain.get(i - 1), chain.get(i)));
        }
        // Constraints that a group or bundle only implies have no definition, and are left out.
        return ids.stream().filter(id -> constraintIndex.definition(id).isPresent()).toList();
    }

    public List<Interruption> interruptions() {
        return interruptions;
    }

    public boolean interrupts(Primitive resource) {
        return effects.interruption(resource).isPresent();
    }

    /// Whether the plan starts the resource, or completes its migration.
    public boolean starts(Primitive resource) {
        return effects.has(resource, Task.START);
    }

    /// The resources whose `migrate_to` is in the plan.
    public List<Primitive> migrating() {
        return plan.chosen().stream()
                .filter(it -> it.is(Task.MIGRATE_TO))
                .flatMap(it -> it.primitive().stream())
                .toList();
    }

    /// Returns the VMs that migrate only because others take their room.
    public List<Primitive> makingRoom() {
        return migrating().stream().filter(this::makesRoom).toList();
    }

    private boolean makesRoom(Primitive vm) {
        if (assignment().holds().of(vm).orElse(null) instanceof DirectedMove move)
            return move.purpose() instanceof DirectedMove.MakesRoom;
        return situation().of(vm).active().stream()
                .flatMap(it -> assignment().scores(vm).contributions(it).stream())
                .anyMatch(it -> it.cause() == ScoreContribution.Cause.CAPACITY);
    }

    public ActionPlan plan() {
        return plan;
    }

    /// The actions of the plan that could never begin.
    public Set<PlannedAction> stuckActions() {
        if (stuck == null) stuck = Collections.unmodifiableSet(DeadlockDetector.stuckActions(plan));
        return stuck;
    }

    public CapacityLedger ledger() {
        return effects.ledger();
    }

    public MemoryReview memory() {
        if (memory == null) memory = new MemoryReview(this);
        return memory;
    }

    public Situation situation() {
        return situation;
    }

    public Assignment assignment() {
        return assignment;
    }

    public Needs needs() {
        return needs;
    }

    public ConstraintIndex constraints() {
        return constraintIndex;
    }

    /// Returns the resource's actions that get into the transition.
    public List<PlannedAction> chosen(Primitive resource) {
        return effects.of(resource);
    }

    /// Whether such an action of the resource gets into the transition.
    public boolean plans(Primitive resource, Predicate<PlannedAction> which) {
        return chosen(resource).stream().anyMatch(which);
    }

    public Set<Node> fenced() {
        return effects.fenced();
    }

    /// Returns the resources that displace this one from its node.
    public List<Primitive> displacing(Primitive resource) {
        return directCauses.displacing(resource);
    }

    /// Whether the resource loses its place to another, or is stopped because a dependency does.
    public boolean isDisplaced(Primitive resource) {
        return interruptions.stream()
                .anyMatch(it -> it.resource() == resource && isDisplacement(it.cause()));
    }

    /// A resource without a place has lost it to another if its own scores would let it stay.
    private boolean isDisplacement(Interruption.Cause cause) {
        if (cause.kind() != InterruptionCause.NO_PLACE)
            return cause.kind() == InterruptionCause.DISPLACED;
        return situation()
                .currentNode(cause.root())
                .filter(it ->
                        assignment().of(it).isUsable()
                                && !assignment().initialScores(cause.root()).of(it).isNegative())
                .isPresent();
    }

    /// Returns the resources that are interrupted because a dependency, which has not failed itself, is lost with the node.
    public Set<Primitive> dependantsLostWith(Node node) {
        var dependants = new LinkedHashSet<Primitive>();
        for (Interruption it : interruptions)
            if (it.cause().kind() == InterruptionCause.HOST_LOST
                    && !it.cause().isOwn()
                    && situation.isActiveOn(it.cause().root(), node)
                    && !situation.of(it.cause().root()).failed()) dependants.add(it.resource());
        return dependants;
    }

    /// Whether a change of the resource's definition calls for a restart or a stop.
    public boolean isRedefined(Primitive resource) {
        return directCauses.isRedefined(resource);
    }

    /// Whether a failure or a request stops the resource, and not a drain or another resource.
    public boolean hasOwnCause(Primitive resource) {
        return directCauses
                .of(resource)
                .filter(it -> it != InterruptionCause.DRAIN_STOPS)
                .isPresent();
    }

    /// Returns the resources that may be responsible for what happens to this one, the most likely first.
    ///
    /// @param widely whether to add the resource's dependencies, and the owners of impossible actions that it waits for
    public Stream<Primitive> possibleCauses(Primitive resource, boolean widely) {
        return outageCauses.possibleCauses(resource, widely);
    }

    /// Returns the resources that are held where they are.
    ///
    /// @param because describes the causes of a hold
    public List<HeldResource> stays(Function<Hold, String> because) {
        return assignment.holds().inPlace().stream()
                .filter(hold -> staysInPlace(hold.resource()))
                .map(hold -> {
                    // `kind` is a key for grouping equal causes, for which the text serves, too.
                    String text = because.apply(hold);
                    return new HeldResource(
                            hold.resource().id(),
                            hold.node().name(),
                            /* because= */ text,
                            /* kind= */ text,
                            hold.reason().awaited());
                })
                .toList();
    }

    /// Returns the result for other modules, as names and text.
    ///
    /// @param because describes the causes of what happens to a resource
    /// @param held describes the causes of a hold
    public ImpactReport impact(Function<Primitive, String> because, Function<Hold, String> held) {
        var impacts = new ArrayList<ResourceImpact>();
        for (Interruption it : interruptions) impacts.add(impactOf(it, because));
        for (Primitive it : situation.primitives())
            if (effects.live(it).orElse(null) instanceof MoveKind.Live(var from, var to, _))
                impacts.add(new ResourceImpact.Live(it.id(), from.name(), to.name()));
        var uncertainVms = new ArrayList<UncertainVm>();
        for (Primitive it : situation.primitives())
            if (staysInPlace(it)) UncertainVmFinder.of(situation, it).ifPresent(uncertainVms::add);
        return new ImpactReport(impacts, stays(held), uncertainVms);
    }
}
