package io.systole.scheduler.candidate;

import io.systole.model.Role;
import io.systole.scheduler.constraint.Colocation;
import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.PlanCost;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.placement.ScoreContribution.Cause;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Turns the placement that the policy `pacemaker` would choose into fixed placements. `continuity` makes alternative plans with
/// them, so that it can avoid the losses that Pacemaker would avoid. A *loss* is a resource that a plan interrupts or
/// leaves down.
///
/// Only the choice of nodes is taken over. Facts, actions and orders always come from `continuity`, for two reasons: Pacemaker's
/// graph restarts a VM after a failed migration, and lacks the notes for the next plan that `continuity` stores in step numbers.
public final class PacemakerPlacement {
    private static final int MANY_RESOURCES = 50;

    private final Situation situation;
    private final ConstraintIndex constraints;

    /// The first placement of `continuity`.
    private final Assignment own;

    /// Pacemaker's node, if any, for each resource that is free to be placed.
    private final Map<Primitive, Optional<Node>> nodes = new LinkedHashMap<>();

    /// @param pacemakers the assignment under Pacemaker's policy. It has its own resource and node objects, because each policy
    ///     reads the CIB anew
    /// @param first      the first plan of `continuity`, which was made with only the [StandingHolds]
    public PacemakerPlacement(Assignment pacemakers, ImpactAnalysis first) {
        this.situation = first.situation();
        this.constraints = first.constraints();
        this.own = first.assignment();
        // Collect Pacemaker's nodes by the name of the resource, without its instance number.
        var byName = new HashMap<String, List<Node>>();
        for (Resource top : pacemakers.topLevel())
            for (Primitive it : top.primitives()) {
                var named = byName.computeIfAbsent(it.plainName(), _ -> new ArrayList<>(1));
                pacemakers
                        .node(it)
                        .flatMap(node -> situation.inventory().node(node.name().value()))
                        .ifPresent(named::add);
            }
        for (Resource top : own.topLevel())
            if (top instanceof Clone clone && !clone.isUnique()) readInstances(clone, byName);
            else
                top.forEachPrimitive(
                        it -> adoptIfAllowed(it, nodesOf(it, byName).stream().findFirst()));
        nodes.replaceAll((resource, node) -> node.filter(it -> !losesMemberOn(it, resource)));
    }

    /// Whether Pacemaker stops a member of a cloned group beneath a resource that must run with it. It lets the first member
    /// stand for the whole group, but here the resource has to give way, too.
    private boolean losesMemberOn(Node node, Primitive resource) {
        return situation.isActiveOn(resource, node)
                && constraints.primaries(resource).stream()
                        .filter(it -> it.score().isInfinity() && it.primary() instanceof Clone)
                        .flatMap(it -> it.primary().primitives().stream())
                        .anyMatch(it ->
                                nodes.containsKey(it)
                                        && pacemakersNode(it).isEmpty()
                                        && (isUpNow(it) || isUpNow(resource))
                                        && situation.isActiveOn(it, node));
    }

    private static List<Node> nodesOf(Primitive resource, Map<String, List<Node>> byName) {
        return byName.getOrDefault(resource.plainName(), List.of());
    }

    /// Distributes Pacemaker's nodes for an anonymous clone among its instances, which the two policies may number differently.
    /// An instance that already runs on one of these nodes keeps its node.
    private void readInstances(Clone clone, Map<String, List<Node>> byName) {
        var left = new LinkedHashSet<Node>();
        clone.forEachPrimitive(it -> left.addAll(nodesOf(it, byName)));
        var kept = new HashMap<Resource, Node>();
        for (Resource instance : clone.children())
            situation
                    .currentNode(instance)
                    .filter(left::remove)
                    .ifPresent(node -> kept.put(instance, node));
        // A further node goes to an instance that is down, if there is one: another may have to
        // stay. An instance beyond `clone-max` gets none, because the next plan would stop it.
        for (Resource instance :
                clone.children().stream()
                        .filter(it -> !it.isRemoved())
                        .sorted(Comparator.comparing(it -> situation.of(it).isActive()))
                        .toList()) {
            Optional<Node> node =
                    kept.containsKey(instance) || left.isEmpty()
                            ? Optional.ofNullable(kept.get(instance))
                            : Optional.of(left.removeFirst());
            instance.forEachPrimitive(
                    it -> adoptIfAllowed(it, node.filter(nodesOf(it, byName)::contains)));
        }
    }

    /// Records Pacemaker's choice for a resource, if `continuity` allows that node and is free to place the resource. It is
    /// not free if the resource is bundled, unmanaged, to be stopped, or bound to a node by its migration.
    private void adoptIfAllowed(Primitive resource, Optional<Node> node) {
        var activity = situation.of(resource);
        boolean isFree =
                !resource.isBundled()
                        && own.isManaged(resource)
                        && activity.requestedRole() != Role.STOPPED
                        && activity.requiredNode().isEmpty();
        if (isFree && node.stream().allMatch(it -> isAllowed(resource, it)))
            nodes.put(resource, node);
    }

    /// Whether `continuity` allows the node; unlike `pacemaker`, it considers unfit hosts and `on-drain`. For a VM that is down,
    /// a ban after a failed migration is ignored.
    private boolean isAllowed(Primitive resource, Node node) {
        var scores = own.initialScores(resource);
        return own.of(node).isUsable()
                && scores.has(node)
                && !situation.of(resource).unfit().exclude(node)
                && (!scores.of(node).isNegative()
                        || (!isUpNow(resource) && isBannedOnlyByMigration(resource, node)));
    }

    private boolean isBannedOnlyByMigration(Primitive resource, Node node) {
        return own.initialScores(resource).contributions(node).stream()
                .allMatch(it -> !it.amount().isNegative() || it.cause() == Cause.MIGRATION);
    }

    /// The losses of a plan that Pacemaker's placement avoids, the greatest first.
    public List<Primitive> spared(ImpactAnalysis plan, PlanCost cost) {
        return cost.avoidableLosses().stream()
                .filter(it ->
                        staysDown(it, plan)
                                ? pacemakersNode(it).isPresent()
                                : pacemakerKeepsRunning(it))
                .toList();
    }

    /// Returns up to three sets of fixed placements, each larger than the last; empty if Pacemaker's placement avoids no loss:
    ///
    /// - the resources whose loss Pacemaker avoids, with their primaries
    /// - all resources that Pacemaker keeps running
    /// - Pacemaker's whole placement
    public List<Holds> candidates(ImpactAnalysis best, PlanCost cost) {
        List<Primitive> spared = spared(best, cost);
        if (spared.isEmpty() || isSurelyWorse(best, spared)) return List.of();
        // The explanation of every directed move names the greatest loss.
        var purpose =
                new DirectedMove.Spares(spared.getFirst(), staysDown(spared.getFirst(), best));
        Holds forSpared = withDirectedMoves(own.holds(), withPrimaries(spared).stream(), purpose);
        Holds running =
                withDirectedMoves(
                        forSpared,
                        nodes.keySet().stream().filter(this::pacemakerKeepsRunning),
                        purpose);
        Holds all =
                withDirectedMoves(
                                running.without(unplacedWithChangeInDoubt()),
                                nodes.keySet().stream(),
                                purpose)
                        .withBans(bansForUnplaced(purpose));
        // The sets start from the holds of the first plan, without those that `best` has added.
        // Only the smallest set takes over the holds of `best` on nodes on standby: a drain is no
        // emergency, so those resources may stay.
        var drainHolds =
                best.assignment().holds().inPlace().stream()
                        .filter(it -> situation.of(it.node()).standby())
                        .toList();
        return Stream.of(forSpared.with(drainHolds), running, all).distinct().toList();
    }

    /// Whether the placement stops as many running VMs as the best plan and restarts more, none of them less important than
    /// what it spares. Among a few VMs a part of it may help all the same, and trying costs little.
    private boolean isSurelyWorse(ImpactAnalysis best, List<Primitive> spared) {
        if (nodes.size() < MANY_RESOURCES) return false;
        int priority = spared.getFirst().top().priority();
        var vms =
                nodes.keySet().stream()
                        .filter(it -> it.isVm() && isUpNow(it) && it.top().priority() >= priority)
                        .toList();
        return vms.stream().filter(it -> pacemakersNode(it).isEmpty()).count()
                        >= vms.stream().filter(best::interrupts).count()
                && vms.stream().filter(it -> !pacemakerKeepsRunning(it)).count()
                        > vms.stream().filter(best::interrupts).count();
    }

    /// Returns the VMs without a node that are held only to spare them a restart with doubtful parameters. They give way as
    /// any other VM does.
    private List<Primitive> unplacedWithChangeInDoubt() {
        return own.holds().inPlace().stream()
                .filter(it -> it.reason() == HoldReason.Plain.CHANGE_IN_DOUBT)
                .map(Hold::resource)
                .filter(it -> pacemakersNode(it).isEmpty())
                .toList();
    }

    /// Whether the plan has no node for the resource, or no start although it is down.
    private boolean staysDown(Primitive resource, ImpactAnalysis best) {
        return best.assignment().node(resource).isEmpty()
                || (!isUpNow(resource) && !best.starts(resource));
    }

    /// Whether the resource runs healthy on an online node before the plan.
    private boolean isUpNow(Primitive resource) {
        var activity = situation.of(resource);
        return !activity.failed()
                && activity.active().stream().anyMatch(it -> situation.of(it).online());
    }

    private Optional<Node> pacemakersNode(Primitive resource) {
        return nodes.getOrDefault(resource, Optional.empty());
    }

    /// Whether Pacemaker's placement lets the resource run on: it stays on its node, or can migrate to the new one.
    private boolean pacemakerKeepsRunning(Primitive resource) {
        var activity = situation.of(resource);
        return isUpNow(resource)
                && pacemakersNode(resource)
                        .filter(it -> activity.migratable() || activity.active().contains(it))
                        .isPresent();
    }

    /// Returns the resources together with the primaries of their mandatory colocations, negative ones included. If a resource
    /// must run with a clone, only the instance on the same node is added.
    private Set<Primitive> withPrimaries(List<Primitive> resources) {
        var found = new LinkedHashSet<Primitive>();
        var open = new ArrayDeque<>(resources);
        while (!open.isEmpty()) {
            Primitive next = open.poll();
            if (!found.add(next)) continue;
            for (Colocation colocation : constraints.primaries(next))
                if (colocation.score().isMandatory())
                    colocation.primary().primitives().stream()
                            .filter(it ->
                                    colocation.score().isNegative()
                                            || pacemakersNode(it).equals(pacemakersNode(next)))
                            .forEach(open::add);
        }
        return found;
    }

    private Holds withDirectedMoves(
            Holds holds, Stream<Primitive> resources, DirectedMove.Purpose purpose) {
        var moves =
                resources.flatMap(it ->
                        pacemakersNode(it)
                                .map(node -> new DirectedMove(it, node, purpose))
                                .stream());
        return holds.with(moves.toList());
    }

    /// Returns bans for the resources to which Pacemaker gives no node. A running resource is banned only from its current node,
    /// so that it may still find another. A resource that is down is banned from all nodes.
    private List<Holds.Ban> bansForUnplaced(DirectedMove.Spares purpose) {
        var bans = new ArrayList<Holds.Ban>();
        for (Primitive resource : nodes.keySet())
            if (pacemakersNode(resource).isEmpty())
                for (Node node :
                        isUpNow(resource) ? situation.of(resource).active() : situation.nodes())
                    bans.add(new Holds.Ban(resource, node, new BanReason.Displaced(purpose)));
        return bans;
    }
}
