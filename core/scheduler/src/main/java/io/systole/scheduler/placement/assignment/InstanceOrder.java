package io.systole.scheduler.placement.assignment;

import io.systole.model.LenientParser;
import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.colocation.PreferencePropagation.IfNoNodeLeft;
import io.systole.scheduler.placement.colocation.PreferencePropagation.Negative;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Decides which instance of a clone (or container of a bundle) is placed first: the one that has most reason to stay
/// where it is.
///
/// The criteria and their sequence are Pacemaker's. Of two active instances, the one on fewer nodes comes first. Next
/// an instance comes first if it is not banned from its node, has a higher priority, or is active at all. [#compareActive]
/// decides the remaining ties.
///
/// This order is not transitive: the number of nodes, for example, counts only between two active instances. A library sort
/// may reject such an order, and the result depends on the algorithm, so sort with `MergeSort` only.
final class InstanceOrder implements Comparator<Resource> {
    private final AssignmentContext context;
    private final Map<Resource, Score> colocationScores = new HashMap<>();

    InstanceOrder(AssignmentContext context) {
        this.context = context;
    }

    @Override
    public int compare(Resource a, Resource b) {
        var situation = context.situation;
        int activeA = situation.of(a).active().size();
        int activeB = situation.of(b).active().size();
        if (activeA > 0 && activeB > 0 && activeA != activeB)
            return Integer.compare(activeA, activeB);

        boolean bannedA = isOnBannedNode(a);
        boolean bannedB = isOnBannedNode(b);
        if (bannedA != bannedB) return Boolean.compare(bannedA, bannedB);
        int byPriority = Integer.compare(context.builder.priority(b), context.builder.priority(a));
        if (byPriority != 0) return byPriority;

        var nodeA = bannedA ? Optional.<Node>empty() : situation.currentNode(a);
        var nodeB = bannedB ? Optional.<Node>empty() : situation.currentNode(b);
        if (nodeA.isEmpty() || nodeB.isEmpty())
            return Boolean.compare(nodeB.isPresent(), nodeA.isPresent());
        return compareActive(
                new ActiveInstance(a, nodeA.get()), new ActiveInstance(b, nodeB.get()));
    }

    private record ActiveInstance(Resource instance, Node node) {}

    /// Prefers, in this sequence: a usable node, a node that the parent has a score for, a node with fewer instances so
    /// far, an instance that has not failed, a higher score from colocations, and a lower instance number.
    private int compareActive(ActiveInstance a, ActiveInstance b) {
        int byUsability =
                Boolean.compare(
                        context.builder.isUsable(b.node()), context.builder.isUsable(a.node()));
        if (byUsability != 0) return byUsability;
        var parentScoresA = parentScores(a);
        var parentScoresB = parentScores(b);
        boolean knownA = parentScoresA.isPresent() && parentScoresA.get().has(a.node());
        boolean knownB = parentScoresB.isPresent() && parentScoresB.get().has(b.node());
        if (!knownA && !knownB) return 0;
        if (knownA != knownB) return Boolean.compare(knownB, knownA);
        // The parent's counter is the number of its instances that the node has been given so far.
        int byCount =
                Integer.compare(
                        parentScoresA.get().counter(a.node()),
                        parentScoresB.get().counter(b.node()));
        if (byCount != 0) return byCount;
        int byFailure = Boolean.compare(hasFailed(a.instance()), hasFailed(b.instance()));
        if (byFailure != 0) return byFailure;
        int byPartners = colocationScore(b).compareTo(colocationScore(a));
        if (byPartners != 0) return byPartners;
        return Long.compare(number(a.instance()), number(b.instance()));
    }

    private Optional<NodeScores> parentScores(ActiveInstance active) {
        return active.instance().parent().map(context.builder::scores);
    }

    private boolean isOnBannedNode(Resource instance) {
        var node = context.situation.currentNode(instance);
        if (node.isEmpty()) return false;
        NodeScores scores = context.builder.scores(instance);
        return !scores.has(node.get()) || scores.of(node.get()).isNegative();
    }

    private boolean hasFailed(Resource resource) {
        if (context.situation.of(resource).failed()) return true;
        for (Resource child : resource.children()) if (hasFailed(child)) return true;
        return false;
    }

    /// The score that colocated resources give the instance on its current node. Cached, because it doesn't change
    /// during the sorting.
    private Score colocationScore(ActiveInstance active) {
        return colocationScores.computeIfAbsent(
                active.instance(), _ -> calculateColocationScore(active));
    }

    /// Starts from the node's own score, and adds the preferences of the instance's primaries, then of its dependents.
    private Score calculateColocationScore(ActiveInstance active) {
        var scores = new NodeScores(context.inventory.nodes());
        scores.set(
                active.node(),
                context.builder.of(active.node()).recordScore(),
                Cause.NODE,
                /* detail= */ "");
        for (Colocation colocation : context.partners.thisWith(active.instance()))
            scores = context.preferences.addPrimary(colocation, active.instance(), scores);
        for (Colocation colocation : context.partners.withThis(active.instance())) {
            if (!context.influence.affectsPrimary(colocation, active.instance())) continue;
            scores =
                    context.preferences.addDependent(
                            colocation,
                            active.instance(),
                            scores,
                            Negative.AVOID,
                            IfNoNodeLeft.KEEP);
        }
        return scores.of(active.node());
    }

    /// Returns the number at the end of an instance (`db:2`) or of a container (`web-podman-2`).
    static long number(Resource instance) {
        String id = instance.id();
        int colon = id.lastIndexOf(':');
        int at = (colon >= 0 ? colon : id.lastIndexOf('-')) + 1;
        return LenientParser.integer(id.substring(at)).orElse(0);
    }
}
