package io.systole.scheduler.result.explain;

import io.systole.cib.secret.Secrets;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.recovery.DeferredActions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A finished plan together with its situation, assignment and impact, as the input of [CauseSearch] and its helpers. Computes
/// the [Outcome] of each resource on demand.
final class DecidedPlan {
    final ImpactAnalysis analysis;
    final Situation situation;
    final Inventory inventory;
    final Assignment assignment;
    final ActionPlan plan;
    final ConstraintIndex index;
    final EndlessWaits waits;

    /// The primitives with an operation other than a monitor in progress, on a node that is online and clean.
    final List<Primitive> busy = new ArrayList<>();

    private final Map<String, ResourceChange> changes = new HashMap<>();
    private final Map<Primitive, Outcome> outcomes = new HashMap<>();
    private final List<ImpactAnalysis> rounds;

    /// Caches the plans of earlier rounds, for [#without].
    private final Map<ImpactAnalysis, DecidedPlan> earlier = new HashMap<>();

    /// Caches the results of [#withoutSecrets].
    private final Map<String, String> masked = new HashMap<>();

    private final Outcome.Status status;
    private @Nullable DeferredActions deferred;

    /// @param rounds the plans of all planning rounds of this decision, in order
    /// @param neverBegun the planned actions that wait forever
    /// @param status `HAPPENS` for the final plan, `WOULD_HAPPEN` for that of an earlier round
    DecidedPlan(
            ImpactAnalysis analysis,
            List<ImpactAnalysis> rounds,
            Set<PlannedAction> neverBegun,
            Outcome.Status status) {
        this.analysis = analysis;
        this.situation = analysis.situation();
        this.inventory = situation.inventory();
        this.assignment = analysis.assignment();
        this.plan = analysis.plan();
        this.index = analysis.constraints();
        this.waits = new EndlessWaits(plan, neverBegun, index);
        this.rounds = rounds;
        this.status = status;
        for (ResourceChange change :
                new Summarizer(situation, assignment, plan).summarize().changes())
            changes.putIfAbsent(change.resource(), change);
        for (Resource resource : inventory.all()) {
            var activity = situation.of(resource);
            var pending = activity.pending().filter(it -> situation.of(it.node()).isClean());
            if (resource instanceof Primitive it
                    && pending.isPresent()
                    && !activity.monitorPending()) busy.add(it);
        }
    }

    DeferredActions deferred() {
        if (deferred == null) deferred = new DeferredActions(plan, analysis);
        return deferred;
    }

    /// Returns the plan of the last round before this hold was added, which shows what the hold prevents. Empty if the hold
    /// applied from the first round.
    Optional<DecidedPlan> without(FixedPlacement hold) {
        return rounds.stream()
                .takeWhile(round -> !round.assignment().holds().all().contains(hold))
                .reduce((_, later) -> later)
                .map(round -> earlier.computeIfAbsent(round, this::discardedPlan));
    }

    private DecidedPlan discardedPlan(ImpactAnalysis round) {
        return new DecidedPlan(round, rounds, round.stuckActions(), Outcome.Status.WOULD_HAPPEN);
    }

    /// Masks the CIB's secrets in a message, because an agent may quote its parameters when it fails.
    String withoutSecrets(String message) {
        return masked.computeIfAbsent(
                message, _ -> Secrets.of(inventory.cib().root()).maskedIn(message));
    }

    /// Returns the assigned node; empty also for a clone instance that may not run there, because an instance that it needs
    /// is missing.
    Optional<Node> place(Primitive primitive) {
        return plan.withheld().contains(primitive) ? Optional.empty() : assignment.node(primitive);
    }

    /// Whether the resource is assigned to this node. Unlike [#place], this includes an instance that may not run there.
    boolean isPlaced(Primitive primitive, Node node) {
        return assignment.isOn(primitive, node);
    }

    /// Returns why the resource stays, if the scores alone would move it.
    Optional<Reason.MerePreference> skippedMove(Primitive primitive) {
        return Optional.ofNullable(assignment.skippedMoves().get(primitive))
                .map(it ->
                        new Reason.MerePreference(
                                it.leader().top().id(),
                                it.target().name(),
                                it.spared().top().id(),
                                ScorePart.positiveConstraints(
                                        assignment.scores(it.leader()), it.target())));
    }

    /// Returns a reason if the priorities explain why the winner gets the place of the loser.
    Optional<Reason> higherPriority(Resource winner, Resource loser, Node node) {
        int high = winner.top().priority();
        int low = loser.top().priority();
        return high > low
                ? Optional.of(
                        new Reason.HigherPriority(
                                winner.plainName(), node.name(), loser.plainName(), high, low))
                : Optional.empty();
    }

    /// Whether the scheduler does not act on the resource, because it is unmanaged or in doubt.
    boolean isLeftAlone(Primitive primitive) {
        return !assignment.isManaged(primitive) || situation.of(primitive).isLocationUncertain();
    }

    /// Returns the nodes that an explanation should consider: the cluster nodes, and the remote and guest nodes that the
    /// resource may use. An instance inside a bundle has only its own nodes, and a connection can't run on the node that it
    /// connects to.
    List<Node> nodesFor(Primitive primitive) {
        var own = assignment.initialNodes(primitive);
        if (primitive.isBundled() && primitive.top() instanceof Clone && !own.isEmpty()) return own;
        return inventory.nodes().stream()
                .filter(it -> !it.connection().equals(Optional.of(primitive)))
                .filter(it -> it.isClusterNode() || (own.contains(it) && !it.isInsideBundle()))
                .toList();
    }

    Outcome outcome(Primitive primitive) {
        return outcomes.computeIfAbsent(primitive, this::findOutcome);
    }

    /// Derives the outcome from the actions that will really run. Fencing and stops remove nodes; a start or an arrival
    /// adds one.
    private Outcome findOutcome(Primitive primitive) {
        var activity = situation.of(primitive);
        var after = new LinkedHashSet<>(activity.active());
        after.removeAll(analysis.fenced());
        var done = new HashSet<TaskName>();
        for (PlannedAction action : analysis.chosen(primitive)) {
            // A pseudo start starts nothing. A pseudo stop does count, as when fencing implies it.
            if (waits.neverBegins(action) || (action.is(Task.START) && action.isPseudo())) continue;
            done.add(action.task());
            if (action.is(Task.STOP)) action.node().ifPresent(after::remove);
        }
        boolean arrives = done.contains(Task.START) || done.contains(Task.MIGRATE_FROM);
        if (arrives) assignment.node(primitive).ifPresent(after::add);
        boolean wasPromoted = assignment.currentRole(primitive) == Role.PROMOTED;
        Role role = primitive.top().options().promotable() ? Role.UNPROMOTED : Role.STARTED;
        boolean staysPromoted = wasPromoted && !done.contains(Task.DEMOTE) && !arrives;
        if (done.contains(Task.PROMOTE) || staysPromoted) role = Role.PROMOTED;
        // With `on-fail=demote` a demotion is the whole recovery, so it ends the failure.
        boolean keepsRunning =
                !after.isEmpty()
                        && !activity.blocked()
                        && (!activity.failed() || done.contains(Task.DEMOTE))
                        && after.stream().allMatch(node -> assignment.of(node).isClean());
        return new Outcome(
                primitive.id(),
                primitive.plainName(),
                primitive.isMigratable(),
                /* before= */ names(activity.active()),
                /* after= */ names(after),
                after.isEmpty() ? Role.STOPPED : role,
                /* healthy= */ arrives || keepsRunning,
                /* disturbed= */ analysis.interrupts(primitive) || done.contains(Task.DEMOTE),
                Optional.ofNullable(changes.get(primitive.id())),
                waits.affects(primitive) ? Outcome.Status.NEVER_BEGINS : status);
    }

    static List<NodeName> names(Collection<Node> nodes) {
        return nodes.stream().map(Node::name).toList();
    }
}
