package io.systole.scheduler.placement.assignment;

import io.systole.cib.config.RequestedLocation;
import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.placement.capacity.CapacityFilter;
import io.systole.scheduler.placement.capacity.CapacityNeed;
import io.systole.scheduler.placement.colocation.ColocatedSet;
import io.systole.scheduler.placement.colocation.ColocationScores;
import io.systole.scheduler.placement.colocation.PreferencePropagation.IfNoNodeLeft;
import io.systole.scheduler.placement.colocation.PreferencePropagation.Negative;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import io.systole.scheduler.placement.decision.ScoreLine;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Places one primitive: applies its colocations, then takes the best node.
///
/// Mandatory colocations come before optional ones. Within each kind, colocations with the resource's primaries come before those
/// with its dependents. A primary that is not placed yet is placed on demand, so a resource may be placed before its turn in the
/// list of resources.
final class PrimitiveAssigner {
    private final AssignmentContext context;
    private final AssignmentBuilder builder;

    PrimitiveAssigner(AssignmentContext context) {
        this.context = context;
        this.builder = context.builder;
    }

    /// Places the primitive unless it is placed already, and returns its node.
    ///
    /// @param wanted a node that is taken if its score is as high as the best
    /// @param mode   `FINAL` if a resource without a node is to be stopped; `TENTATIVE` for an attempt that may be undone
    Optional<Node> assign(Primitive primitive, Optional<Node> wanted, AssignmentMode mode) {
        Collective parent = primitive.parent().orElse(null);
        // A member or instance is placed as a part of its parent, which usually places it, too.
        if (parent != null && !builder.isInAssignment(parent)) context.assign(parent, wanted, mode);
        if (!builder.isUnassigned(primitive)) return builder.node(primitive);
        // A cycle of colocations has led back to this resource.
        if (builder.isInAssignment(primitive)) return Optional.empty();
        builder.begin(primitive);
        applyColocations(primitive);
        limitRole(primitive);
        builder.noteScores(ScoreLine.Stage.PRIMITIVE, primitive);
        // As in Pacemaker, no resource is managed while fencing is enabled but has no device.
        boolean cantFence =
                context.inventory.options().fencingEnabled() && !context.inventory.hasFenceDevice();
        if (cantFence) builder.markUnmanaged(primitive);
        decideNode(primitive, wanted, mode);
        builder.end(primitive);
        // A remote node can be used only if its connection has a node and will be up.
        Node remote = primitive.remoteNode().orElse(null);
        if (primitive.isConnection() && remote != null)
            builder.loads()
                    .connectionPlaced(remote, builder.node(primitive), builder.nextRole(primitive));
        return builder.node(primitive);
    }

    private void applyColocations(Primitive primitive) {
        List<Colocation> asDependent = context.partners.thisWith(primitive);
        List<Colocation> asPrimary = context.partners.withThis(primitive);
        for (Colocation colocation : asDependent)
            if (colocation.score().isMandatory()) applyColocation(primitive, colocation);
        for (Colocation colocation : asPrimary)
            if (colocation.score().isMandatory()) addPreferences(primitive, colocation);
        for (Colocation colocation :
                new OptionalColocations(context, primitive).inOrder(asDependent))
            applyColocation(primitive, colocation);
        for (Colocation colocation : asPrimary)
            if (!colocation.score().isMandatory()) addPreferences(primitive, colocation);
    }

    /// Applies a colocation to its dependent, after placing the primary if necessary. As in Pacemaker, two kinds are undone
    /// if they would leave no node: one that concerns only the dependent's promoted role, and an optional negative one.
    private void applyColocation(Primitive primitive, Colocation colocation) {
        boolean mayBeIgnored =
                colocation.dependentRole() == Role.PROMOTED
                        || (colocation.score().isNegative() && !colocation.score().isMandatory());
        NodeScores before = builder.scores(primitive);
        if (builder.isUnassigned(colocation.primary()))
            context.assign(
                    colocation.primary(), /* wanted= */ Optional.empty(), AssignmentMode.FINAL);
        ColocationScores.Effect effect = context.colocationScores.apply(colocation, primitive);
        builder.changePriority(primitive, effect.priority());
        builder.changeScores(primitive, effect.scores());
        // `evict` leaves the resource without a node, whatever the mode.
        if (effect.unplaceable()) builder.evict(primitive);
        if (mayBeIgnored && !builder.hasOpenNode(builder.scores(primitive)))
            builder.changeScores(primitive, before);
    }

    private boolean countsRoom() {
        return context.inventory.policy().has(Behavior.BALANCE_CALMLY)
                && context.inventory.options().countsCapacity();
    }

    /// Adds the preferences of the colocation's dependent to the scores of its primary, unless they would leave no fit node.
    private void addPreferences(Primitive primitive, Colocation colocation) {
        if (!context.influence.affectsPrimary(colocation)) return;
        NodeScores before = builder.scores(primitive);
        NodeScores after =
                context.preferences.addDependent(
                        colocation, primitive, before, Negative.KEEP, IfNoNodeLeft.ROLL_BACK);
        boolean takesLastFitHost =
                context.hasUnfitHosts
                        && !hasFitHost(primitive, after)
                        && hasFitHost(primitive, before);
        if (!takesLastFitHost) builder.changeScores(primitive, after);
    }

    private boolean hasFitHost(Primitive primitive, NodeScores scores) {
        var unfit = context.situation.of(primitive).unfit();
        return scores.nodes().stream()
                .anyMatch(it -> builder.isOpen(it, scores) && !unfit.include(it));
    }

    /// Bans a resource that should be stopped from all nodes, and keeps its role from rising while a lost quorum freezes
    /// it.
    private void limitRole(Primitive primitive) {
        Role next = builder.nextRole(primitive);
        if (next == Role.STOPPED) builder.banFromAllNodes(primitive, Cause.ROLE, "target-role");
        else if (context.isFrozen(builder.currentRole(primitive), next))
            builder.decideRole(primitive, builder.currentRole(primitive));
    }

    /// Gives the resource its node. An unmanaged resource stays where it is, `stop-all-resources` leaves it no node, and
    /// an unfinished migration may dictate the node (`requiredNode`). Otherwise the scores decide.
    private void decideNode(Primitive primitive, Optional<Node> wanted, AssignmentMode mode) {
        if (!builder.isManaged(primitive)) {
            builder.decideRole(primitive, builder.currentRole(primitive));
            context.situation
                    .currentNode(primitive)
                    .ifPresentOrElse(
                            node -> builder.leaveOn(node, primitive),
                            () -> builder.placeNowhere(primitive, mode));
        } else if (context.inventory.options().stopAll()) {
            builder.placeNowhere(primitive, mode);
        } else {
            var stay = builder.requiredNode(primitive);
            if (stay.isPresent()) builder.leaveOn(stay.get(), primitive);
            else chooseByScores(primitive, wanted, mode);
        }
    }

    /// Takes the best node that has enough capacity.
    private void chooseByScores(Primitive primitive, Optional<Node> wanted, AssignmentMode mode) {
        CapacityFilter capacity = checkCapacity(primitive);
        for (Node node : capacity.tooSmall())
            builder.scores(primitive).ban(node, Cause.CAPACITY, /* detail= */ "");
        // A colocation may already have decided that the resource gets no node.
        if (!builder.isUnassigned(primitive)) return;
        var target = wanted.or(capacity::recommended);
        bestNode(primitive, builder.scores(primitive), target)
                .map(node -> preferFinished(primitive, node))
                .map(node -> preferRoom(primitive, node))
                .map(node -> preferFit(primitive, node))
                .map(node -> avoidAbandoned(primitive, node))
                .filter(node -> isAcceptable(primitive, node))
                .map(node -> context.preferenceOnlyMoves.choose(primitive, node))
                .map(node -> preferMemory(primitive, node))
                .ifPresentOrElse(
                        node -> builder.place(primitive, node),
                        () -> placeWithoutCandidate(primitive, mode));
    }

    /// Handles a resource for which the scores leave no node. It gets none, except in the two cases tested here.
    private void placeWithoutCandidate(Primitive primitive, AssignmentMode mode) {
        if (awaitsEndOfBackoff(primitive))
            context.situation
                    .currentNode(primitive)
                    .ifPresent(node -> builder.leaveOn(node, primitive));
        else
            hostOfVm(primitive)
                    .ifPresentOrElse(
                            node -> builder.leaveOn(node, primitive),
                            () -> builder.placeNowhere(primitive, mode));
    }

    /// Returns the node for a guest node's connection that got none by its scores: the node on which the guest's VM stays. The VM
    /// needs the connection even if nothing new may start on that node.
    private Optional<Node> hostOfVm(Primitive connection) {
        boolean mayBeOpened =
                context.inventory.policy().has(Behavior.KEEP_GUEST_NODES)
                        && connection.isConnection()
                        && builder.nextRole(connection) != Role.STOPPED;
        if (!mayBeOpened) return Optional.empty();
        Primitive vm = connection.launcher().orElse(null);
        if (vm == null || context.situation.of(vm).failed()) return Optional.empty();
        Node current = context.situation.currentNode(vm).orElse(null);
        return builder.node(vm).filter(node -> node == current && builder.of(node).isClean());
    }

    /// Whether the resource has no node only because a target is in backoff after a failed migration. Then the resource stays
    /// where it is until that target may be tried again.
    private boolean awaitsEndOfBackoff(Primitive primitive) {
        var activity = context.situation.of(primitive);
        return !activity.migrations().avoided().isEmpty()
                && !activity.failed()
                && activity.active().size() == 1
                && builder.nextRole(primitive) != Role.STOPPED
                && activity.migrations().avoided().stream()
                        .anyMatch(it -> builder.isUsable(it.target()))
                && builder.of(activity.active().getFirst()).isClean()
                && hasRoomToStay(primitive, activity.active().getFirst());
    }

    /// If others have taken its room, a hold gets it back. Nothing takes that of a node which is being emptied.
    private boolean hasRoomToStay(Primitive primitive, Node node) {
        return !builder.isOutrankedOn(node, primitive)
                && (!countsRoom()
                        || !builder.isUsable(node)
                        || builder.free(node).suffices(primitive.need()));
    }

    private CapacityFilter checkCapacity(Primitive primitive) {
        if (!context.inventory.options().countsCapacity()) return CapacityFilter.NO_LIMIT;
        return CapacityFilter.of(
                primitive,
                primitive.need(),
                needOfAll(primitive),
                builder::free,
                builder,
                context.inventory.policy());
    }

    /// Returns the capacity that the resource needs together with those that must run with it.
    private Utilization needOfAll(Primitive primitive) {
        var together = ColocatedSet.of(primitive, context.partners, builder);
        return CapacityNeed.of(together, builder);
    }

    /// Whether the resource may be placed on the node. As in Pacemaker, a guest node is accepted whatever its state.
    private boolean isAcceptable(Primitive primitive, Node node) {
        return !builder.scores(primitive).of(node).isNegative()
                && (builder.isUsable(node) || node.isGuest());
    }

    /// Returns `best`, or a better choice if the resource would push others off `best`: a node with room beside its
    /// residents, for which the locations speak as much. Making room takes migrations, after each of which the next plan
    /// may choose differently.
    private Node preferRoom(Primitive primitive, Node best) {
        if (!countsRoom()
                || !primitive.isUnique()
                || context.situation.isActiveOn(primitive, best)
                || fitsBesideResidents(primitive, best)
                || !needOfAll(primitive).equals(primitive.need())) return best;
        NodeScores located = builder.initialScores(primitive);
        return bestAmong(
                        primitive,
                        node ->
                                located.of(node).compareTo(located.of(best)) >= 0
                                        && fitsBesideResidents(primitive, node))
                .orElse(best);
    }

    /// Whether the node has room for the resource, and for those that run there and are not placed yet.
    private boolean fitsBesideResidents(Primitive primitive, Node node) {
        Utilization free = builder.free(node);
        for (Primitive resident : context.situation.runningOn(node))
            if (resident != primitive && builder.isUnassigned(resident))
                free = free.minus(resident.need());
        return free.suffices(primitive.need());
    }

    /// Returns `best`, or a better choice if `best` is unfit. A host is unfit if it has reported that it can't run the resource,
    /// or a VM that must run with the resource. An unfit host is kept if there is no other, or if the resource already runs on
    /// it.
    private Node preferFit(Primitive primitive, Node best) {
        if (!context.hasUnfitHosts || !primitive.isUnique()) return best;
        var activity = context.situation.of(primitive);
        if (activity.active().contains(best) && !activity.failed()) return best;
        Set<Node> unfit = unfitHosts(primitive);
        if (!unfit.contains(best)) return best;
        // For a mere suspicion, no other resource loses its room.
        boolean needsRoom = countsRoom() && activity.unfit().isLastChoice(best);
        return bestAmong(
                        primitive,
                        node ->
                                !unfit.contains(node)
                                        && (!needsRoom || fitsBesideResidents(primitive, node)))
                .orElse(best);
    }

    /// Returns another node than the one on which the VM was cut off, if that is fit and has room. A pin prevents that, and a
    /// request brings the VM back.
    private Node avoidAbandoned(Primitive vm, Node best) {
        var activity = context.situation.of(vm);
        if (activity.unfit().abandoned().filter(it -> it.host() == best).isEmpty()) return best;
        Node home = activity.active().getFirst();
        boolean isRequested =
                vm.lineage().stream()
                        .flatMap(it -> context.constraints.locations(it).stream())
                        .filter(it -> it.id().startsWith(RequestedLocation.PREFER))
                        .flatMap(it -> it.nodeScores().stream())
                        .anyMatch(it ->
                                it.node() == best
                                        && (best == home
                                                ? it.score().isInfinity()
                                                : it.score().points() > 0));
        if (isRequested) return best;
        if (best != home) return isAcceptable(vm, home) ? home : best;
        Set<Node> unfit = unfitHosts(vm);
        return bestAmong(
                        vm,
                        it ->
                                it != home
                                        && !unfit.contains(it)
                                        && context.memory.fits(List.of(vm), it)
                                        && (!countsRoom() || fitsBesideResidents(vm, it)))
                .orElse(home);
    }

    private Set<Node> unfitHosts(Primitive primitive) {
        var unfit = new LinkedHashSet<Node>();
        if (context.hasUnfitHosts)
            for (Resource partner : ColocatedSet.of(primitive, context.partners, builder))
                unfit.addAll(context.situation.of(partner).unfit().defects().keySet());
        return unfit;
    }

    /// Returns `best`, or an equally good host that a maintenance run has finished. That spares the resource a second move, and a
    /// migration from a newer hypervisor to an older one.
    private Node preferFinished(Primitive primitive, Node best) {
        if (context.finishedHosts.isEmpty()
                || !primitive.isUnique()
                || context.situation
                        .currentNode(primitive)
                        .filter(it -> builder.of(it).isDrained())
                        .isEmpty()) return best;
        NodeScores scores = builder.scores(primitive);
        return bestAmong(
                        primitive,
                        it ->
                                context.finishedHosts.contains(it)
                                        && scores.of(it).equals(scores.of(best)))
                .orElse(best);
    }

    private Node preferMemory(Primitive primitive, Node best) {
        return context.memory.choose(
                primitive,
                best,
                () -> alternatives(primitive, best),
                test -> bestAmong(primitive, test));
    }

    /// Returns `best`, and then the other nodes that the resource may use, except for unfit ones.
    private List<Node> alternatives(Primitive primitive, Node best) {
        Set<Node> unfit = unfitHosts(primitive);
        unfit.removeIf(context.situation.of(primitive).unfit()::isLastChoice);
        var nodes = new ArrayList<>(List.of(best));
        for (Node node :
                builder.order()
                        .sorted(
                                builder.scores(primitive),
                                context.situation.currentNode(primitive)))
            if (node != best && isAcceptable(primitive, node) && !unfit.contains(node))
                nodes.add(node);
        return nodes;
    }

    /// Returns the best acceptable node that passes the test.
    private Optional<Node> bestAmong(Primitive primitive, Predicate<Node> test) {
        NodeScores scores = builder.scores(primitive).copy();
        for (Node node : scores.nodes())
            if (!test.test(node)) scores.ban(node, Cause.CAPACITY, /* detail= */ "");
        return bestNode(primitive, scores, /* wanted= */ Optional.empty())
                .filter(node -> !scores.of(node).isNegative() && isAcceptable(primitive, node));
    }

    /// Returns the node with the highest score. On a tie the wanted node wins, and then the current node if [#mayStay]
    /// allows it.
    private Optional<Node> bestNode(Primitive primitive, NodeScores scores, Optional<Node> wanted) {
        var current = context.situation.currentNode(primitive);
        List<Node> sorted = builder.order().sorted(scores, current);
        if (sorted.isEmpty()) return Optional.empty();
        Node best = sorted.getFirst();
        Score highest = scores.of(best);
        if (wanted.isPresent()
                && builder.isOpen(wanted.get(), scores)
                && scores.of(wanted.get()).compareTo(highest) >= 0) return wanted;
        if (current.isPresent() && mayStay(primitive, best, highest, current.get())) {
            for (Node node : sorted) {
                if (!scores.of(node).equals(highest)) break;
                if (node == current.get()) return current;
            }
        }
        return Optional.of(best);
    }

    /// Whether the current node wins against equally good ones. In Pacemaker it does only with a positive score, and never
    /// for an instance of a unique clone; otherwise the emptier node wins. Under `continuity` it also wins if [Rebalancing]
    /// finds the move not worthwhile.
    private boolean mayStay(Primitive primitive, Node best, Score highest, Node current) {
        boolean inUniqueClone =
                primitive.parent().orElse(null) instanceof Clone clone && clone.isUnique();
        var condition = builder.of(current);
        // `recordScore` is a score of the node itself, not of a resource for it. It is negative if
        // the node can't run anything.
        return !inUniqueClone
                && (highest.points() > 0
                        || (context.finishedHosts.contains(current)
                                && !context.finishedHosts.contains(best))
                        || !context.rebalancing.isWorthwhile(primitive, current, best))
                && builder.isUsable(best)
                && condition.isUsable()
                && !condition.recordScore().isNegative();
    }
}
