package io.systole.scheduler.placement.decision;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.ResourceActivity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// The result of the placement stage: the node of each primitive, if it gets one, and its role there. The later stages plan the
/// actions that lead to it.
public final class Assignment {
    private final List<ResourcePlacement> placements;
    private final List<NodeCondition> conditions;
    private final List<Resource> topLevel;
    private final NodeOrder order;
    private final ScoreTables initialScores;
    private final List<ScoreLine> scoreLines;
    private final List<UtilizationLine> utilizationLines;
    private final Map<Primitive, SkippedMove> skippedMoves;
    private final boolean allColocationsCounted;

    /// @param placements by resource index
    /// @param conditions by node index
    /// @param order      ranks nodes under the final load
    /// @param initialScores the scores before placement
    /// @param scoreLines the scores as they are printed
    /// @param utilizationLines the use of capacity as it is printed
    /// @param skippedMoves the moves that only a preference calls for, and that would stop a service
    /// @param allColocationsCounted whether all colocations were taken into account
    public Assignment(
            List<ResourcePlacement> placements,
            List<NodeCondition> conditions,
            List<Resource> topLevel,
            NodeOrder order,
            ScoreTables initialScores,
            List<ScoreLine> scoreLines,
            List<UtilizationLine> utilizationLines,
            Map<Primitive, SkippedMove> skippedMoves,
            boolean allColocationsCounted) {
        this.skippedMoves = Collections.unmodifiableMap(skippedMoves);
        this.placements = List.copyOf(placements);
        this.conditions = List.copyOf(conditions);
        this.topLevel = List.copyOf(topLevel);
        this.order = order;
        this.initialScores = initialScores;
        this.scoreLines = List.copyOf(scoreLines);
        this.utilizationLines = List.copyOf(utilizationLines);
        this.allColocationsCounted = allColocationsCounted;
    }

    /// Returns a copy in which the remote nodes that these fencing requests name count as lost.
    public Assignment withLostNodes(List<RecoveryNeed.FencingWanted> demands) {
        if (demands.isEmpty()) return this;
        var changed = new ArrayList<>(conditions);
        for (RecoveryNeed.FencingWanted demand : demands) {
            Node node = demand.node();
            // The connection is restarted to fence the node, unless it is unmanaged.
            boolean reset = node.connection().filter(it -> !isManaged(it)).isEmpty();
            var reason =
                    new NodeCondition.FencingDemand(
                            demand.reason(), demand.considerPriorityDelay());
            changed.set(node.index(), changed.get(node.index()).lost(reason, reset));
        }
        return with(placements, changed);
    }

    /// Returns a copy with the changes that the planning of probes has made: some clones have their instances sorted by
    /// number, and some lose the nodes on which they must not be probed.
    public Assignment withDiscoveryLimits(DiscoveryLimits limits) {
        if (limits.numbered().isEmpty() && limits.excludedNodes().isEmpty()) return this;
        var changed = new ArrayList<>(placements);
        for (Clone clone : limits.numbered())
            changed.set(clone.index(), changed.get(clone.index()).numbered());
        for (var excluded : limits.excludedNodes().entrySet()) {
            int index = excluded.getKey().index();
            changed.set(index, changed.get(index).without(excluded.getValue()));
        }
        return with(changed, conditions);
    }

    private Assignment with(
            List<ResourcePlacement> newPlacements, List<NodeCondition> newConditions) {
        return new Assignment(
                newPlacements,
                newConditions,
                topLevel,
                order,
                initialScores,
                scoreLines,
                utilizationLines,
                skippedMoves,
                allColocationsCounted);
    }

    /// Returns the moves that were skipped to keep a service running, by each resource that would have taken part.
    public Map<Primitive, SkippedMove> skippedMoves() {
        return skippedMoves;
    }

    /// Whether all colocations were taken into account. If many resources are colocated with each other, that can take
    /// too long.
    public boolean allColocationsCounted() {
        return allColocationsCounted;
    }

    private ResourcePlacement placementOf(Resource resource) {
        return placements.get(resource.index());
    }

    public Optional<Node> node(Primitive resource) {
        return placementOf(resource).node();
    }

    public boolean isOn(Primitive resource, Predicate<Node> which) {
        return node(resource).filter(which).isPresent();
    }

    public boolean isOn(Primitive resource, Node node) {
        return node(resource).orElse(null) == node;
    }

    /// The node that all assigned primitives of the resource share; empty if there is none or more than one.
    public Optional<Node> location(Resource resource) {
        return CollectiveLocation.shared(resource, this::node);
    }

    /// Returns the resource's current role. An active instance of a promotable clone counts as unpromoted.
    public Role currentRole(Resource resource) {
        return highest(resource, ResourcePlacement::current);
    }

    /// Returns the role after the transition. UNKNOWN means started if the resource has a node, otherwise stopped. A
    /// group or clone has the highest role of its children, and a bundle is always UNKNOWN.
    public Role nextRole(Resource resource) {
        return highest(resource, ResourcePlacement::next);
    }

    /// Like [#nextRole], but never UNKNOWN: if no role was decided, it follows from whether the resource has a node.
    public Role effectiveNextRole(Primitive resource) {
        Role next = nextRole(resource);
        if (next != Role.UNKNOWN) return next;
        return node(resource).isPresent() ? Role.STARTED : Role.STOPPED;
    }

    private Role highest(Resource resource, Function<ResourcePlacement, Role> role) {
        if (resource instanceof Primitive) return role.apply(placementOf(resource));
        if (resource instanceof Bundle) return Role.UNKNOWN;
        Role highest = Role.UNKNOWN;
        for (Resource child : resource.children()) highest = highest.orHigher(highest(child, role));
        return highest;
    }

    /// Whether the cluster may act on the resource. Unlike the situation, this accounts for lost tickets and missing fence
    /// devices.
    public boolean isManaged(Resource resource) {
        return placementOf(resource).managed();
    }

    /// Whether nothing may be done to the resource, because it can't be recovered or a lost ticket has frozen it.
    public boolean isBlocked(Resource resource) {
        return placementOf(resource).blocked();
    }

    /// Returns the priority of the resource's actions. The choice of promoted instances may have raised it for members of a
    /// group.
    public int priority(Resource resource) {
        return placementOf(resource).priority();
    }

    /// Returns the node's condition after placement. A remote node's condition depends on where its connection is placed. A lost
    /// ticket can change a condition, too.
    public NodeCondition of(Node node) {
        return conditions.get(node.index());
    }

    /// The final scores with their contributions.
    public NodeScores scores(Resource resource) {
        return placementOf(resource).scores();
    }

    /// Nodes for which the resource has a score, in natural name order.
    public List<Node> allowedNodes(Resource resource) {
        return placementOf(resource).scores().nodes();
    }

    /// Returns the nodes for which the resource had a score before placement, in natural name order. Placement adds more: a
    /// resource that can't run anywhere is banned from all nodes.
    public List<Node> initialNodes(Resource resource) {
        return initialScores.of(resource).nodes();
    }

    /// Returns the scores before colocations and capacity were considered.
    public NodeScores initialScores(Resource resource) {
        return initialScores.of(resource);
    }

    /// Returns the [allowed nodes][#allowedNodes(Resource)], the most preferred first.
    public List<Node> preferredNodes(Resource resource) {
        return order.sorted(placementOf(resource).scores(), /* preferred= */ Optional.empty());
    }

    /// Whether the resource has a score for the node. The score may still be negative.
    public boolean isAllowed(Resource resource, Node node) {
        return placementOf(resource).scores().has(node);
    }

    public ResourceDiscovery discovery(Resource resource, Node node) {
        return placementOf(resource).scores().discovery(node);
    }

    /// Whether the resource, or a location of it, allows probes only on nodes named by a location.
    public boolean hasExclusiveDiscovery(Resource resource) {
        return placementOf(resource).exclusive();
    }

    /// Top-level resources in the order in which they were placed. Later phases use the same order.
    public List<Resource> topLevel() {
        return topLevel;
    }

    /// Instances in the order in which placement, or the choice of promoted instances, sorted them last.
    public List<Resource> instances(Clone clone) {
        return placementOf(clone).children();
    }

    /// Returns the fixed placements and bans under which this assignment was made.
    public Holds holds() {
        return initialScores.holds();
    }

    /// Active shutdown locks.
    public Map<Resource, ResourceActivity.Lock> locks() {
        return initialScores.locks();
    }

    /// Returns the histories that placement found obsolete. They are treated like the recovery needs of the situation.
    public List<RecoveryNeed> findings() {
        return initialScores.findings();
    }

    public List<ScoreLine> scoreLines() {
        return scoreLines;
    }

    public List<UtilizationLine> utilizationLines() {
        return utilizationLines;
    }
}
