package io.systole.scheduler.placement.assignment;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.ClusterOptions;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Requires;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.NodeOrder;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ResourcePlacement;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import io.systole.scheduler.placement.decision.ScoreLine;
import io.systole.scheduler.placement.decision.ScoreTables;
import io.systole.scheduler.placement.decision.SkippedMove;
import io.systole.scheduler.placement.decision.UtilizationLine;
import io.systole.scheduler.placement.promotion.PromotionBuilder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The mutable state of the placement stage, which becomes the [Assignment]. Resources may be placed, taken off their node, and
/// placed again.
///
/// All arrays are by resource index.
final class AssignmentBuilder implements PromotionBuilder {
    private final Inventory inventory;
    private final Situation situation;
    private final ScoreTables initialScores;
    private final NodeLoads loads;
    private final NodeOrder order;
    private final NodeScores[] scores;

    /// The resources whose placement is decided, even if the decision is that they get no node.
    private final BitSet assigned = new BitSet();

    /// The resources that are being placed, between [#begin] and [#end]. This breaks loops of colocations.
    private final BitSet inAssignment = new BitSet();

    private final BitSet managed = new BitSet();
    private final BitSet blocked = new BitSet();
    private final @Nullable Node[] nodes;

    /// The node on which capacity is reserved for a resource that is not placed yet. See [#reserve].
    private final @Nullable Node[] reservations;

    /// The score that the chosen node had when the resource was placed. The resource's scores may change afterwards.
    private final Score[] scoresWhenPlaced;

    private final Role[] currentRoles;
    private final Role[] nextRoles;
    private final int[] priorities;

    /// The children of each resource. The promotion stage sorts the instances of a promotable clone ([#reorder]).
    private final List<List<Resource>> children = new ArrayList<>();

    // What is recorded for the explanation of the plan.
    private final List<ScoreLine> scoreLines = new ArrayList<>();
    private final List<UtilizationLine> utilizationLines = new ArrayList<>();
    private final Map<Primitive, SkippedMove> skippedMoves = new LinkedHashMap<>();

    AssignmentBuilder(
            Inventory inventory,
            Situation situation,
            Constraints constraints,
            ScoreTables initialScores) {
        this.inventory = inventory;
        this.situation = situation;
        this.initialScores = initialScores;
        this.loads = new NodeLoads(inventory, situation, constraints);
        this.order = new NodeOrder(inventory.options().placement(), loads);
        int count = inventory.all().size();
        scores = new NodeScores[count];
        nodes = new Node[count];
        reservations = new Node[count];
        scoresWhenPlaced = new Score[count];
        currentRoles = new Role[count];
        nextRoles = new Role[count];
        priorities = new int[count];
        for (Resource resource : inventory.all()) {
            int index = resource.index();
            var activity = situation.of(resource);
            // Nothing may be done to a resource that a lost ticket freezes, or that is in doubt.
            boolean frozen = constraints.isFrozen(resource) || activity.isLocationUncertain();
            scores[index] = initialScores.of(resource).copy();
            scoresWhenPlaced[index] = Score.ZERO;
            currentRoles[index] = activity.role();
            nextRoles[index] = activity.requestedRole();
            priorities[index] = resource.priority();
            managed.set(index, activity.managed() && !frozen);
            blocked.set(index, activity.blocked() || frozen);
            children.add(new ArrayList<>(resource.children()));
        }
    }

    @Override
    public boolean isUnassigned(Resource resource) {
        return !assigned.get(resource.index());
    }

    @Override
    public Optional<Node> node(Primitive resource) {
        return Optional.ofNullable(nodes[resource.index()]);
    }

    @Override
    public Score scoreWhenPlaced(Primitive resource) {
        return scoresWhenPlaced[resource.index()];
    }

    @Override
    public NodeScores scores(Resource resource) {
        return scores[resource.index()];
    }

    @Override
    public List<Resource> children(Resource resource) {
        return children.get(resource.index());
    }

    @Override
    public Role currentRole(Resource resource) {
        return highest(resource, currentRoles);
    }

    @Override
    public Role nextRole(Resource resource) {
        return highest(resource, nextRoles);
    }

    /// Returns the role of a primitive, or the highest role within a group or clone. As in Pacemaker, a bundle has no role.
    private static Role highest(Resource resource, Role[] roles) {
        return switch (resource) {
            case Primitive primitive -> roles[primitive.index()];
            case Bundle _ -> Role.UNKNOWN;
            case Collective collective -> {
                Role highest = Role.UNKNOWN;
                for (Resource child : collective.children())
                    highest = highest.orHigher(highest(child, roles));
                yield highest;
            }
        };
    }

    @Override
    public boolean isManaged(Resource resource) {
        return managed.get(resource.index());
    }

    @Override
    public boolean isBlocked(Resource resource) {
        return blocked.get(resource.index());
    }

    @Override
    public int priority(Resource resource) {
        return priorities[resource.index()];
    }

    /// Whether the resource, or a part of it, has a fixed placement: a hold or a directed move.
    @Override
    public boolean isHeld(Resource resource) {
        return initialScores.holds().affects(resource);
    }

    /// Returns the node that the state of a migration dictates in this plan.
    Optional<Node> requiredNode(Primitive resource) {
        var activity = situation.of(resource);
        return activity.requiredNode()
                .filter(it ->
                        nextRole(resource) != Role.STOPPED
                                && (activity.isBoundToNode() || !isOutrankedOn(it, resource)));
    }

    /// Whether a resource of a higher priority is directed to the node, so that this one may have to give way.
    boolean isOutrankedOn(Node node, Primitive resource) {
        return initialScores.holds().all().stream()
                .anyMatch(it ->
                        it instanceof DirectedMove
                                && it.node() == node
                                && it.resource().top().priority() > resource.top().priority());
    }

    /// Whether the resource, or a part of it, has a hold. Unlike a directed move, a hold fixes the role as well as the
    /// node.
    @Override
    public boolean keepsRole(Resource resource) {
        return isHeld(resource)
                && resource.primitives().stream()
                        .flatMap(it -> initialScores.holds().holdOf(it).stream())
                        .anyMatch(Hold::keepsRole);
    }

    /// Fixes a held resource on its node and in its role before anything else is placed, so that colocated resources
    /// follow it and its capacity is taken. Only a [Hold] keeps a promoted role; a directed move does not. A stop that was
    /// requested for the resource is withdrawn: the next role becomes `UNKNOWN`, which means not decided yet.
    void hold(FixedPlacement hold) {
        Primitive resource = hold.resource();
        leaveOn(hold.node(), resource);
        Role role = situation.of(resource).role();
        if (role == Role.PROMOTED && hold instanceof Hold it && it.keepsRole())
            decideRole(resource, role);
        else if (nextRole(resource) == Role.STOPPED) decideRole(resource, Role.UNKNOWN);
        initialScores.holds().role(resource).ifPresent(it -> decideRole(resource, it));
        // If the resource is the connection to a remote node, that node counts as connected.
        resource.remoteNode()
                .ifPresent(remote ->
                        loads.connectionPlaced(remote, Optional.of(hold.node()), Role.STARTED));
    }

    /// Reserves capacity for a resource that will certainly be placed on this node later.
    void reserve(Primitive resource, Node node) {
        if (!isUnassigned(resource)) return;
        reservations[resource.index()] = node;
        loads.reserve(node, resource.need());
    }

    private void endReservation(Primitive resource) {
        Node reserved = reservations[resource.index()];
        if (reserved == null) return;
        reservations[resource.index()] = null;
        loads.release(reserved, resource.need());
    }

    @Override
    public boolean isActive(Resource resource) {
        return situation.of(resource).isActive();
    }

    @Override
    public boolean runsWithoutFailure(Resource resource) {
        var activity = situation.of(resource);
        return !activity.failed() && activity.active().size() == 1;
    }

    @Override
    public NodeCondition of(Node node) {
        return loads.of(node);
    }

    @Override
    public List<Node> unusable() {
        return loads.unusable();
    }

    @Override
    public NodeOrder order() {
        return order;
    }

    /// Returns the scores before any colocation was applied.
    NodeScores initialScores(Primitive resource) {
        return initialScores.of(resource);
    }

    NodeLoads loads() {
        return loads;
    }

    Utilization free(Node node) {
        return loads.free(node);
    }

    boolean isInAssignment(Resource resource) {
        return inAssignment.get(resource.index());
    }

    void begin(Resource resource) {
        inAssignment.set(resource.index());
    }

    void end(Resource resource) {
        inAssignment.clear(resource.index());
    }

    void markAssigned(Resource resource) {
        assigned.set(resource.index());
    }

    /// Marks the resource's placement as undecided again. Unlike [#unplace], this keeps its node and ignores its children.
    void markUnassigned(Resource resource) {
        assigned.clear(resource.index());
    }

    void markUnmanaged(Primitive resource) {
        managed.clear(resource.index());
    }

    @Override
    public void changePriority(Resource resource, int priority) {
        priorities[resource.index()] = priority;
    }

    @Override
    public void changeScores(Resource resource, NodeScores changed) {
        scores[resource.index()] = changed;
    }

    @Override
    public void correctRole(Primitive resource, Role current) {
        currentRoles[resource.index()] = current;
    }

    @Override
    public void decideRole(Primitive resource, Role next) {
        nextRoles[resource.index()] = next;
    }

    @Override
    public void reorder(Clone clone, List<Resource> instances) {
        children.set(clone.index(), instances);
    }

    /// Records a line of scores for the explanation.
    @Override
    public void note(ScoreLine line) {
        scoreLines.add(line);
    }

    /// Records a move that is left out, so that the resource stays where it is.
    void note(Primitive staying, SkippedMove move) {
        skippedMoves.putIfAbsent(staying, move);
    }

    void note(UtilizationLine line) {
        utilizationLines.add(line);
    }

    /// Records the current scores of a resource and everything below it.
    void noteScores(ScoreLine.Stage stage, Resource resource) {
        if (resource.isRemoved()) return;
        NodeScores table = scores(resource);
        for (Node node : table.nodes())
            note(new ScoreLine.Allocation(stage, resource, node, table.of(node)));
        for (Resource child : children(resource)) noteScores(stage, child);
    }

    /// Bans the resource and all its descendants from all nodes.
    void banFromAllNodes(Resource resource, Cause cause, String detail) {
        for (Resource child : resource.children()) banFromAllNodes(child, cause, detail);
        for (Node node : inventory.nodes()) scores(resource).ban(node, cause, detail);
    }

    void place(Primitive resource, Node node) {
        place(resource, node, scores(resource).of(node));
    }

    /// Places the resource regardless of its scores, because it has to stay on this node. Its [#scoreWhenPlaced] is then
    /// the score that the node has regardless of any resource (`recordScore`), which is negative if it can't run anything.
    void leaveOn(Node node, Primitive resource) {
        place(resource, node, loads.of(node).recordScore());
    }

    private void place(Primitive resource, Node node, Score score) {
        unplace(resource);
        markAssigned(resource);
        nodes[resource.index()] = node;
        scoresWhenPlaced[resource.index()] = score;
        Utilization need = resource.need();
        loads.take(node, need);
        utilizationLines.add(new UtilizationLine.Taken(resource, node, need));
    }

    /// Decides that the resource gets no node. A resource with a fixed placement keeps its node instead. A tentative
    /// placement may be taken back, so only a final one decides that the resource stops.
    void placeNowhere(Primitive resource, AssignmentMode mode) {
        if (isHeld(resource)) return;
        unplace(resource);
        markAssigned(resource);
        if (mode == AssignmentMode.FINAL) decideRole(resource, Role.STOPPED);
    }

    @Override
    public void evict(Primitive resource) {
        placeNowhere(resource, AssignmentMode.FINAL);
    }

    /// Removes a resource, and everything below it, from its node.
    void unplace(Resource resource) {
        markUnassigned(resource);
        if (resource instanceof Primitive primitive) {
            endReservation(primitive);
            node(primitive).ifPresent(node -> loads.giveBack(node, primitive.need()));
            nodes[resource.index()] = null;
        } else {
            for (Resource child : resource.children()) unplace(child);
        }
    }

    /// Returns the immutable result.
    ///
    /// @param preferencesComplete false if there were too many paths of colocations to follow them all
    Assignment freeze(List<Resource> topLevel, boolean preferencesComplete) {
        var placements = new ArrayList<ResourcePlacement>();
        for (Resource resource : inventory.all()) {
            int index = resource.index();
            placements.add(
                    new ResourcePlacement(
                            Optional.ofNullable(nodes[index]),
                            currentRoles[index],
                            finalRole(resource),
                            managed.get(index),
                            blocked.get(index),
                            finalPriority(resource),
                            scores[index],
                            initialScores.exclusive().get(index),
                            children.get(index)));
        }
        return new Assignment(
                placements,
                loads.conditions(),
                topLevel,
                order,
                initialScores,
                scoreLines,
                utilizationLines,
                skippedMoves,
                preferencesComplete);
    }

    /// Returns the next role for the result. With `no-quorum-policy=demote` and no quorum, a running instance is not
    /// promoted, unless it has `requires=nothing`.
    private Role finalRole(Resource resource) {
        Role next = nextRoles[resource.index()];
        boolean mustBeDemoted =
                next == Role.PROMOTED
                        && !situation.quorate()
                        && inventory.options().noQuorum() == ClusterOptions.NoQuorum.DEMOTE
                        && resource instanceof Primitive
                        && resource.options().requires() != Requires.NOTHING
                        && !currentRoles[resource.index()].below(Role.UNPROMOTED);
        return mustBeDemoted ? Role.UNPROMOTED : next;
    }

    /// Returns the priority for the result. The promotion stage has used the priorities of a promotable clone's instances
    /// to rank them for promotion, so they get the clone's priority again. The members of a cloned group keep their changed
    /// priorities.
    private int finalPriority(Resource resource) {
        return resource.parent().orElse(null) instanceof Clone clone && clone.isPromotable()
                ? clone.priority()
                : priority(resource);
    }
}
