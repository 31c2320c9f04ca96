package io.systole.scheduler.result.explain;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.actions.plan.PlannedInput;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.situation.UncertainVmFinder;
import io.systole.scheduler.facts.transfer.AvoidedTarget;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.explain.ResourceChange.Verb;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Builds the tree of [Cause]s for what a plan does to a resource, or leaves undone, by following the causes from resource to
/// resource. This is the core of `systole why` and `why-not`.
///
/// Each step of the search is a query about one resource, such as why it is kept off a node. No query runs twice, so the tree has
/// no cycle. Use a new instance for each answer.
final class CauseSearch {
    /// The maximum length of a chain of causes. The last link names the resource to ask about next.
    private static final int MAX_DEPTH = 60;

    /// What a query asks: why a resource has its outcome, is kept off a node, has its role, or has a fixed placement.
    private enum Topic {
        OUTCOME,
        PLACE,
        ROLE,
        HOLD
    }

    private record Query(Topic topic, Primitive resource, Optional<Node> node) {}

    private final DecidedPlan decided;
    private final Situation situation;
    private final Assignment assignment;

    /// Finds the causes that lie in a resource or node itself, such as settings and failures.
    private final OwnCauses own;

    /// Finds why a resource stays on its node.
    private final StayCauses stays;

    private final int maxDepth;
    private final Set<Query> seenQueries = new HashSet<>();

    /// The queries that are being answered, the outermost first.
    private final List<Query> path = new ArrayList<>();

    CauseSearch(DecidedPlan decided) {
        this(decided, MAX_DEPTH);
    }

    CauseSearch(DecidedPlan decided, int maxDepth) {
        this.decided = decided;
        this.situation = decided.situation;
        this.assignment = decided.assignment;
        this.own = new OwnCauses(decided);
        this.stays = new StayCauses(this, decided);
        this.maxDepth = maxDepth;
    }

    /// Returns the causes that `answer` finds; empty if the query has run before, or the chain is too long.
    private List<Cause> runQuery(
            Topic topic, Primitive resource, Optional<Node> node, Supplier<List<Cause>> answer) {
        var query = new Query(topic, resource, node);
        if (path.size() >= maxDepth || !seenQueries.add(query)) return List.of();
        path.add(query);
        List<Cause> causes = List.copyOf(new LinkedHashSet<>(answer.get()));
        path.removeLast();
        return causes;
    }

    /// Whether an earlier link of the chain is about this resource on this node.
    boolean isOnPath(Resource resource, Node node) {
        return path.stream()
                .anyMatch(it ->
                        it.node().equals(Optional.of(node))
                                && it.resource().lineage().contains(resource));
    }

    /// Whether the current query is nested in another one.
    boolean isNested() {
        return path.size() > 1;
    }

    /// Whether the current query is the outermost one, about the resource that the user has asked about.
    private boolean isAskedAbout() {
        return path.size() == 1;
    }

    /// Returns the causes of the resource's outcome. If there are none, a start is explained by the resource being meant to
    /// run, and an unchanged resource by what keeps it on its node.
    List<Cause> of(Primitive primitive) {
        var found = new ArrayList<>(outcomeCauses(primitive));
        Outcome outcome = decided.outcome(primitive);
        if (outcome.is(Verb.START)) found.addAll(0, own.unfenced(primitive));
        if (found.isEmpty() && outcome.is(Verb.START) && !outcome.isStuck())
            found.add(new Reason.ShallRun(outcome.name()).asLeaf());
        if (found.isEmpty() && outcome.change().isEmpty())
            assignment.node(primitive).ifPresent(node -> found.addAll(stays.of(primitive, node)));
        return found;
    }

    /// Whether the resource is held or left down because the search found no room for it.
    boolean lacksRoom(Primitive primitive, List<Cause> causes) {
        boolean isHeld =
                assignment
                        .holds()
                        .holdOf(primitive)
                        .filter(it -> it.reason() instanceof HoldReason.LacksRoom)
                        .isPresent();
        return primitive.isUnique()
                && Cause.reasons(causes).stream().noneMatch(Reason.NoCapacity.class::isInstance)
                && situation.follows(Behavior.HOLD_WITHOUT_CONSENT)
                && (isHeld
                        || (assignment.node(primitive).isEmpty()
                                && causes.stream()
                                        .anyMatch(it ->
                                                it.reason() instanceof Reason.NoRoom room
                                                        && room.resource()
                                                                .equals(primitive.plainName()))));
    }

    /// Returns what the resource's change has to wait for: a VM or host that boots, or else fencings and running operations. A
    /// change that is stuck, or a resource that is not healthy afterwards or is busy itself, gets only the first kind.
    List<Cause> delays(Primitive primitive) {
        Outcome outcome = decided.outcome(primitive);
        String name = outcome.name();
        var service = situation.of(primitive).health().serviceWait().orElse(null);
        if (service == null) service = decided.deferred().serviceWaits().get(primitive.baseId());
        if (service != null)
            return List.of(
                    new Reason.WaitsForService(name, service.resource(), service.until()).asLeaf());
        var hosts = situation.hostWait().orElse(null);
        if (hosts != null && outcome.is(Verb.START))
            return List.of(new Reason.WaitsForHosts(name, hosts.hosts(), hosts.until()).asLeaf());
        var boot = decided.deferred().bootWaits().get(primitive.baseId());
        if (boot != null)
            return List.of(new Reason.WaitsForBoots(name, boot.booting(), boot.limit()).asLeaf());
        boolean hasUnconfirmedFailure =
                situation.unconfirmedFailures().stream()
                        .anyMatch(it -> it.isOpen() && it.resource() == primitive);
        if ((outcome.change().isEmpty() && !hasUnconfirmedFailure)
                || outcome.isStuck()
                || !outcome.healthy()
                || decided.busy.contains(primitive)) return List.of();
        var found = new ArrayList<Cause>();
        var awaited =
                decided.analysis.chosen(primitive).stream()
                        .filter(it -> !outcome.is(Verb.MIGRATE) || it.is(Task.MIGRATE_TO))
                        .flatMap(it -> decided.plan.inputs(it).stream())
                        .map(PlannedInput::action)
                        .filter(it -> it.is(Task.FENCE) && !it.isUnfencing())
                        .flatMap(it -> it.node().stream());
        for (Node node : awaited.distinct().filter(decided.analysis.fenced()::contains).toList())
            found.add(new Reason.WaitsForFencing(name, node.name()).causedBy(unfit(node)));
        // The change also waits for each operation in progress, other than a monitor, of any
        // resource.
        for (Primitive other : decided.busy) {
            var pending = situation.of(other).pending().orElseThrow();
            var node = pending.node().name();
            var task = pending.task();
            found.add(new Reason.WaitsForOperation(name, other.plainName(), task, node).asLeaf());
        }
        return List.copyOf(found);
    }

    /// Returns the causes that keep the resource off the node.
    List<Cause> against(Primitive primitive, Node node) {
        var obstacles = new NodeObstacles(this, decided);
        return runQuery(
                Topic.PLACE, primitive, Optional.of(node), () -> obstacles.of(primitive, node));
    }

    /// Explains the role of an instance; empty unless it is promotable and has a node.
    List<Cause> role(Primitive instance) {
        var node = assignment.node(instance);
        if (!(instance.top() instanceof Clone clone) || !clone.isPromotable() || node.isEmpty())
            return List.of();
        var roles = new RoleCauses(this, decided);
        return runQuery(Topic.ROLE, instance, node, () -> roles.of(instance, clone, node.get()));
    }

    /// Explains why the node can't run resources. For a remote node that is down, the causes are those of its connection
    /// resource.
    List<Cause> unfit(Node node) {
        var condition = assignment.of(node);
        var connection =
                node.connection().filter(_ -> !condition.isClean() || condition.shuttingDown());
        List<Cause> failures = connection.map(own::problems).orElse(List.of());
        return own.unfit(
                node,
                failures.isEmpty()
                        ? connection.map(this::outcomeCauses).orElse(List.of())
                        : failures);
    }

    /// Explains the resource's fixed placement; empty if it has none.
    List<Cause> kept(Primitive primitive) {
        FixedPlacement hold = assignment.holds().of(primitive).orElse(null);
        if (hold == null) return List.of();
        List<Cause> swap =
                hold instanceof Hold it && it.reason() == HoldReason.Plain.DEADLOCK
                        ? swapCauses(it)
                        : List.of();
        if (!swap.isEmpty()) return swap;
        var why =
                runQuery(
                        Topic.HOLD,
                        primitive,
                        Optional.empty(),
                        () -> causesOfFixedPlacement(hold));
        return List.of(kept(hold, why));
    }

    /// Explains how the state of the resource's migration decides its node; empty if that state decides nothing.
    List<Cause> required(Primitive primitive) {
        var activity = situation.of(primitive);
        var reason = new HoldReason.Migration(activity.migration());
        return activity.requiredNode().stream()
                .map(node ->
                        kept(
                                new Hold(primitive, node, Hold.Strength.KEEP_NODE, reason),
                                /* why= */ List.of()))
                .toList();
    }

    private Cause kept(FixedPlacement hold, List<Cause> why) {
        String name = hold.resource().plainName();
        return new Reason.Kept(
                        name,
                        hold.node().name(),
                        List.of(hold.because()),
                        /* sent= */ hold instanceof DirectedMove
                                && !situation
                                        .currentNode(hold.resource())
                                        .equals(Optional.of(hold.node())))
                .causedBy(why);
    }

    /// Returns the causes beneath a fixed placement. If it prevents an interruption, these come from the earlier planning
    /// round in which that interruption happened. Some holds, such as that of a cancelled migration, need no further cause.
    private List<Cause> causesOfFixedPlacement(FixedPlacement hold) {
        // An alternative plan with fewer outages has sent the resource to this node. The causes are
        // the resources of a lower priority that it displaces there.
        if (hold instanceof DirectedMove(var winner, var node, DirectedMove.Spares _))
            return situation.runningOn(node).stream()
                    .filter(it -> decided.analysis.displacing(it).contains(winner))
                    .flatMap(it -> decided.higherPriority(winner, it, node).stream())
                    .map(Reason::asLeaf)
                    .toList();
        Primitive related = hold.relatedResource().orElse(hold.resource());
        if (hold instanceof Hold it && it.reason() == HoldReason.Plain.DRAIN_STAY)
            return OwnCauses.setting(related, "on-drain");
        if (hold instanceof Hold it
                && (it.reason() == HoldReason.Plain.CANCELLED
                        || it.reason() instanceof HoldReason.GivesWay
                        || it.reason() instanceof HoldReason.AwaitsJob
                        || it.reason() instanceof HoldReason.AwaitsStorage
                        || it.reason() instanceof HoldReason.LastCopy
                        || it.reason() instanceof HoldReason.UsedByGuest
                        || it.reason() instanceof HoldReason.LacksMemory
                        || it.reason() instanceof HoldReason.NoFitHost)) return List.of();
        boolean spares = hold instanceof Hold it && it.reason() instanceof HoldReason.Spares;
        // The resource is held because of the state of another one, so explain that one's outcome.
        if (related != hold.resource() && !spares) return outcomeCauses(related);
        // Otherwise explain what would have happened in the last round without this hold.
        DecidedPlan earlier = decided.without(hold).orElse(null);
        if (earlier == null) return List.of();
        var why = new CauseSearch(earlier, maxDepth - path.size()).outcomeCauses(related);
        return List.of(new Reason.Spared(earlier.outcome(related)).causedBy(why));
    }

    /// Explains a hold on a resource that would have to swap hosts with others for lack of room; empty for any other.
    /// The round before the hold shows the resource's target, and which resources would have had to leave it but now stay.
    private List<Cause> swapCauses(Hold hold) {
        Primitive resource = hold.resource();
        DecidedPlan earlier = decided.without(hold).orElse(null);
        if (earlier == null || earlier.place(resource).isEmpty()) return List.of();
        Node target = earlier.place(resource).orElseThrow();
        var shortages = new RoomCauses(decided).shortages(resource, target);
        var leaving =
                situation.runningOn(target).stream()
                        .filter(it -> !earlier.isPlaced(it, target) && decided.isPlaced(it, target))
                        .map(Primitive::plainName)
                        .toList();
        if (shortages.isEmpty() || leaving.isEmpty()) return List.of();
        String name = resource.plainName();
        var noRoom = List.of(new Reason.NoRoom(name, target.name(), shortages).asLeaf());
        return List.of(new Reason.WaitsForRoom(name, target.name(), leaving).causedBy(noRoom));
    }

    private List<Cause> outcomeCauses(Primitive primitive) {
        return runQuery(
                Topic.OUTCOME, primitive, Optional.empty(), () -> findOutcomeCauses(primitive));
    }

    /// Collects the causes of an outcome in this order: the resource's own settings and failures, the state of its nodes,
    /// its placement, its role, its failed migrations, and what its actions depend on. A *disturbed* resource is stopped or
    /// demoted by the plan, a *stuck* change can't take place, and a resource that is *left alone* is unmanaged or in
    /// doubt.
    private List<Cause> findOutcomeCauses(Primitive primitive) {
        Outcome outcome = decided.outcome(primitive);
        var found = new ArrayList<>(own.of(primitive));
        // If the resource is disabled, blocked or unmanaged, for example, its scores explain
        // nothing.
        boolean isDecidedByOwnState = !found.isEmpty() || decided.isLeftAlone(primitive);
        // The cause of a blocked migration already includes the failures.
        if (UncertainVmFinder.blockedMigration(situation, primitive).isEmpty())
            found.addAll(own.problems(primitive));
        // A VM or container may be stopped because a resource inside it has failed.
        if (outcome.disturbed())
            for (Primitive inside : primitive.launched())
                if (situation.of(inside).failed()) {
                    found.addAll(own.failures(inside));
                    // Not for the connection to a guest node, which no administrator has put there.
                    if (!inside.agent().type().equals("remote"))
                        found.add(new Reason.Contains(outcome.name(), inside.plainName()).asLeaf());
                }
        if (decided.isLeftAlone(primitive) && outcome.before().isEmpty())
            found.addAll(own.failures(primitive));
        if (situation.of(primitive).startPending())
            found.add(new Reason.Starting(outcome.name()).asLeaf());
        for (Node node : situation.of(primitive).active())
            if (!assignment.of(node).isClean()
                    || (decided.isLeftAlone(primitive) && assignment.of(node).isDrained()))
                found.addAll(unfit(node));
        if (!isDecidedByOwnState) {
            boolean isExplained = !found.isEmpty() && outcome.disturbed();
            // A hold is no reason for the very interruption that it was to prevent.
            placementCauses(primitive, outcome).stream()
                    .filter(it -> !isExplained || !spares(it, outcome))
                    .forEach(found::add);
        }
        // That an instance stays promoted is explained only if the user has asked about it.
        if (!isDecidedByOwnState
                && (isAskedAbout() || outcome.role() != Role.PROMOTED || outcome.is(Verb.PROMOTE)))
            found.addAll(role(primitive));
        if (!outcome.before().isEmpty())
            found.addAll(own.failedMigrations(primitive, it -> explainsOutcome(it, outcome)));
        return outcome.change().isEmpty() || (isDecidedByOwnState && !outcome.isStuck())
                ? found
                : putDecisiveFirst(addActionCauses(primitive, outcome, found), outcome);
    }

    /// Puts the causes that decide an interruption first. The choice of the next node is removed if the resource is active twice,
    /// and a failed migration goes last if another resource is responsible.
    private static List<Cause> putDecisiveFirst(List<Cause> causes, Outcome outcome) {
        if (!outcome.disturbed()) return causes;
        if (causes.stream()
                .anyMatch(it ->
                        it.reason() instanceof Reason.ActiveTwice
                                || it.reason() instanceof Reason.ActiveOnBothEnds))
            causes.removeIf(it ->
                    NodeObstacles.isPreference(it.reason())
                            || it.reason() instanceof Reason.NotLive);
        if (causes.stream().anyMatch(it -> it.reason() instanceof Reason.Follows))
            causes.sort(Comparator.comparing(it -> it.reason() instanceof Reason.MigrationFailed));
        return causes;
    }

    /// Whether a failed migration helps to explain the outcome. Once the backoff is over, the failure explains only the next
    /// attempt.
    private static boolean explainsOutcome(AvoidedTarget failed, Outcome outcome) {
        return !outcome.before().contains(failed.target().name())
                && !failed.hasMigratedSince()
                && (!failed.isOver()
                        || outcome.after().contains(failed.target().name())
                        || (outcome.change().isPresent() && failed.lastFailure().isPresent()));
    }

    /// Adds why the resource's actions are necessary, or impossible.
    private List<Cause> addActionCauses(Primitive primitive, Outcome outcome, List<Cause> found) {
        if (decided.analysis.isRedefined(primitive) || outcome.is(Verb.RELOAD))
            found.add(new Reason.DefinitionChanged(outcome.name()).asLeaf());
        if (!outcome.healthy()) found.addAll(own.quorum());
        var culprits =
                decided.plan.of(primitive).stream()
                        .flatMap(it -> decided.plan.culprit(it).stream());
        if (outcome.disturbed() && culprits.anyMatch(PlannedAction::isUnfencing))
            found.add(new Reason.Unfencing(outcome.name()).asLeaf());
        // `waits` knows the actions that would wait forever.
        if (decided.waits.affects(primitive)) {
            found.addAll(decided.waits.causes(primitive));
            found.addAll(own.unmanaged(primitive));
        } else if (outcome.isStuck()
                || outcome.disturbed()
                || (found.isEmpty() && !outcome.is(Verb.START))) {
            // Look for another resource that is responsible, and widely if nothing explains the
            // outcome.
            boolean isUnexplained =
                    found.isEmpty()
                            || outcome.isStuck()
                            || (!outcome.healthy() && assignment.node(primitive).isPresent());
            // If the resource has no node, placementCauses() has already named the resources that
            // it must run with or after.
            for (Cause other : responsibleResource(primitive, isUnexplained))
                if (isUnexplained
                        || outcome.healthy()
                        || !(other.reason() instanceof Reason.Follows it
                                && (it.tie() == Reason.Tie.WITH || it.tie() == Reason.Tie.AFTER)))
                    found.add(other);
        }
        if (outcome.isStuck()) addStuckCauses(primitive, outcome, found);
        else if (outcome.is(Verb.MOVE)) found.addAll(notLive(primitive));
        return found;
    }

    /// Adds why a planned change can't take place: the state of its node, or too few instances of a clone. If nothing else
    /// explains it, the cause is any unclean or joining node, or at last an ordering of the resource after itself.
    private void addStuckCauses(Primitive primitive, Outcome outcome, List<Cause> found) {
        assignment.node(primitive).ifPresent(node -> found.addAll(unfit(node)));
        if (found.isEmpty())
            for (Node node : decided.inventory.nodes())
                if (assignment.of(node).unclean() || assignment.of(node).pending())
                    found.addAll(unfit(node));
        found.addAll(own.tooFewInstances(primitive));
        var selfOrdering = ResourceLink.order(primitive, primitive, decided.index);
        if (found.isEmpty() && selfOrdering.isPresent())
            found.add(
                    new Reason.WaitsInVain(outcome.name(), outcome.name(), selfOrdering).asLeaf());
    }

    /// Explains why the resource leaves its node and, if it gets no other node, why not.
    private List<Cause> placementCauses(Primitive primitive, Outcome outcome) {
        var home = situation.currentNode(primitive);
        if (assignment.holds().of(primitive).isPresent()) {
            List<Cause> kept = kept(primitive);
            // If the node is usable, only a preference could have moved the resource.
            return home.filter(it -> isAskedAbout() && assignment.of(it).isUsable()).stream()
                    .flatMap(it -> stays.preferredElsewhere(primitive, it).stream())
                    .findFirst()
                    .map(it -> List.of(it.causedBy(kept)))
                    .orElse(kept);
        }
        var place = assignment.node(primitive);
        List<Cause> required = required(primitive);
        boolean keepsPlace = home.equals(place);
        if (keepsPlace && !required.isEmpty()) return required;
        var rejectedNodes = new LinkedHashSet<Node>();

        var found = new ArrayList<Cause>();
        // An unchanged resource may be on an unfit node, too, which it was unable to leave.
        if (!keepsPlace || outcome.change().isEmpty())
            home.ifPresent(node -> found.addAll(unfit(node)));
        if (!keepsPlace) home.ifPresent(rejectedNodes::add);
        else if (outcome.change().isEmpty())
            decided.skippedMove(primitive).ifPresent(it -> found.add(it.asLeaf()));
        // For a running anonymous instance it is enough to explain why it loses its own node.
        if (place.isEmpty() && (home.isEmpty() || primitive.isUnique()))
            rejectedNodes.addAll(nodesToExplain(primitive));
        // The current node comes first, then the nodes with the fewest obstacles. Being unusable
        // counts as one more.
        rejectedNodes.stream()
                .map(node -> Map.entry(node, against(primitive, node)))
                .sorted(
                        Comparator.comparingInt(it ->
                                home.equals(Optional.of(it.getKey()))
                                        ? 0
                                        : it.getValue().size()
                                                + (assignment.of(it.getKey()).isUsable() ? 0 : 1)))
                .forEach(it -> found.addAll(it.getValue()));
        // Preferences are left out if there is a real obstacle.
        if (!found.stream().map(Cause::reason).allMatch(NodeObstacles::isPreference))
            found.removeIf(it -> NodeObstacles.isPreference(it.reason()));
        return found;
    }

    /// Returns the nodes on which the resource might have run. Those that get another instance of its clone need no
    /// explanation, unless there are no others.
    private List<Node> nodesToExplain(Primitive primitive) {
        var free = new ArrayList<>(decided.nodesFor(primitive));
        if (primitive.top() instanceof Clone clone)
            for (Primitive other : clone.primitives())
                if (other.baseId().equals(primitive.baseId()))
                    assignment.node(other).ifPresent(free::remove);
        return free.isEmpty() ? List.copyOf(decided.nodesFor(primitive)) : free;
    }

    /// Explains why the resource moves by stop and start instead of migrating. Empty if its node is lost, which says
    /// enough.
    private List<Cause> notLive(Primitive primitive) {
        if (situation
                .currentNode(primitive)
                .filter(node -> assignment.of(node).isClean())
                .isEmpty()) return List.of();
        String name = primitive.plainName();
        var found = new ArrayList<Cause>();
        if (decided.plan.moveOf(primitive) instanceof MoveKind.Cold cold) {
            boolean isUnset = cold.because() == MoveKind.Hindrance.NOT_CONFIGURED;
            String detail =
                    isUnset && primitive.agent().neverMigrates()
                            ? "it %s on one host at a time"
                                    .formatted(
                                            primitive.agent().type().equals("Filesystem")
                                                    ? "is mounted"
                                                    : "runs")
                            : cold.because().reason();
            found.add(
                    new Reason.NotLive(name, detail, /* unset= */ isUnset && primitive.isVm())
                            .asLeaf());
        }
        if (!primitive.isVm()) return List.copyOf(found);
        for (Colocation colocation : decided.index.primaries(primitive))
            if (colocation.score().isInfinity()
                    && colocation.primaryRole() == Role.PROMOTED
                    && colocation.primary() instanceof Clone clone
                    && clone.copies().promotedMax() == 1)
                found.add(
                        new Reason.PromotedOnce(name, clone.baseId(), ResourceLink.of(colocation))
                                .asLeaf());
        if (decided.inventory.policy().has(Behavior.HOLD_WITHOUT_CONSENT)
                && primitive.onDrain() == OnDrain.RELOCATE)
            found.add(new Reason.MayRelocate(name).asLeaf());
        return List.copyOf(found);
    }

    /// Returns a cause that names another resource as responsible for the outcome; empty if there is no such resource.
    ///
    /// @param isUnexplained whether to search more widely, beyond the resources named in the reasons of this resource's actions
    private List<Cause> responsibleResource(Primitive primitive, boolean isUnexplained) {
        var suspects = decided.analysis.possibleCauses(primitive, isUnexplained);
        var here = new ArrayList<>(situation.of(primitive).active());
        assignment.node(primitive).ifPresent(here::add);
        var candidates =
                suspects.filter(other -> path.stream().noneMatch(it -> it.resource() == other))
                        .filter(this::isPossibleCause)
                        .toList();
        if (candidates.isEmpty()) return List.of();
        // Among a clone's instances, the one on the same node is the likeliest cause.
        Primitive first = candidates.getFirst();
        Primitive other =
                candidates.stream()
                        .filter(it ->
                                it.baseId().equals(first.baseId())
                                        && !Collections.disjoint(situation.of(it).active(), here))
                        .findFirst()
                        .orElse(first);
        var why = new ArrayList<Cause>();
        if (primitive.top() instanceof Clone clone
                && other.top() instanceof Clone partner
                && clone != partner
                && !clone.copies().interleave())
            why.add(
                    new Reason.NotInterleaved(clone.configuredId(), partner.configuredId())
                            .asLeaf());
        why.addAll(outcomeCauses(other));
        return List.of(new Cause(follows(primitive, other), why));
    }

    /// Whether the resource can be responsible for another one's outcome: it changes, is down, unhealthy or unpromoted, or
    /// can't move.
    private boolean isPossibleCause(Primitive primitive) {
        Outcome outcome = decided.outcome(primitive);
        if (outcome.change().isPresent()) return true;
        if (outcome.before().isEmpty()) return !primitive.isRemoved();
        return !outcome.healthy()
                || outcome.role() == Role.UNPROMOTED
                || decided.isLeftAlone(primitive)
                || assignment.holds().of(primitive).isPresent();
    }

    /// Returns the reason that `primitive` depends on `other`, with the ordering or colocation that ties them.
    private Reason follows(Primitive primitive, Primitive other) {
        var after = ResourceLink.order(other, primitive, decided.index);
        var before = ResourceLink.order(primitive, other, decided.index);
        var with =
                decided.index.primaries(primitive).stream()
                        .filter(it ->
                                other.lineage().contains(it.primary()) && !it.score().isNegative())
                        .findFirst()
                        .map(ResourceLink::of);
        var tie = with.isPresent() ? Reason.Tie.WITH : Reason.Tie.OTHER;
        if (before.isPresent()) tie = Reason.Tie.BEFORE;
        if (after.isPresent())
            tie = with.isPresent() ? Reason.Tie.AFTER_AND_WITH : Reason.Tie.AFTER;
        return new Reason.Follows(
                primitive.plainName(),
                tie,
                after.or(() -> before).or(() -> with),
                decided.outcome(other));
    }

    private static boolean spares(Cause cause, Outcome interruption) {
        return Cause.reasons(List.of(cause)).stream()
                .anyMatch(it ->
                        it instanceof Reason.Spared(var other)
                                && other.resource().equals(interruption.resource())
                                && other.disturbed()
                                && other.after().equals(interruption.after()));
    }
}
