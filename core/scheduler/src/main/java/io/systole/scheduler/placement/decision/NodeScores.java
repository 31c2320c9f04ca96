package io.systole.scheduler.placement.decision;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The table of one resource's scores for the nodes, from which placement chooses the best node.
///
/// A resource can't run on a node without an entry. Each change records its cause, for `systole why`. Copies are cheap, and
/// anything tentative is tried on a copy.
public final class NodeScores {
    private final List<Node> nodes;
    private final @Nullable Score[] scores;
    private ResourceDiscovery @Nullable [] discovery;
    private int @Nullable [] counters;

    /// The head of the linked list of contributions. Copies share the earlier ones.
    private @Nullable ScoreContribution latest;

    /// The cached result of [#nodes()].
    private @Nullable List<Node> entered;

    private @Nullable List<Node> nonZeroNodes;

    /// @param nodes all nodes of the inventory, in natural name order
    public NodeScores(List<Node> nodes) {
        this.nodes = nodes;
        this.scores = new Score[nodes.size()];
    }

    private NodeScores(NodeScores other) {
        nodes = other.nodes;
        scores = other.scores.clone();
        discovery = other.discovery == null ? null : other.discovery.clone();
        counters = other.counters == null ? null : other.counters.clone();
        latest = other.latest;
        entered = other.entered;
        nonZeroNodes = other.nonZeroNodes;
    }

    public NodeScores copy() {
        return new NodeScores(this);
    }

    public boolean has(Node node) {
        return scores[node.index()] != null;
    }

    public Optional<Score> get(Node node) {
        return Optional.ofNullable(scores[node.index()]);
    }

    /// The score of a node with an entry; −INFINITY for any other.
    public Score of(Node node) {
        Score score = scores[node.index()];
        return score == null ? Score.MINUS_INFINITY : score;
    }

    /// Nodes with an entry, in natural name order.
    public List<Node> nodes() {
        if (entered == null) {
            var found = new ArrayList<Node>(nodes.size());
            for (Node node : nodes) if (has(node)) found.add(node);
            entered = List.copyOf(found);
        }
        return entered;
    }

    /// All nodes except those with a score of 0; usually few. In natural name order.
    public List<Node> nonZeroNodes() {
        if (nonZeroNodes == null) {
            var found = new ArrayList<Node>(4);
            for (Node node : nodes) {
                Score score = scores[node.index()];
                if (score == null || score.points() != 0) found.add(node);
            }
            nonZeroNodes = found;
        }
        return nonZeroNodes;
    }

    /// Returns the `resource-discovery` mode, which says whether the resource is probed on the node.
    public ResourceDiscovery discovery(Node node) {
        return discovery == null ? ResourceDiscovery.ALWAYS : discovery[node.index()];
    }

    public void set(Node node, Score score, Cause cause, String detail) {
        if (!has(node)) startEntry(node);
        scores[node.index()] = score;
        nonZeroNodes = null;
        latest = new ScoreContribution(node, cause, detail, score, Optional.ofNullable(latest));
    }

    /// Adds to the score of a node, and creates the node's entry if needed.
    ///
    /// @param ofNode the initial score of a new entry
    public void add(Node node, Score ofNode, Score amount, Cause cause, String detail) {
        Score score = scores[node.index()];
        if (score == null) startEntry(node);
        scores[node.index()] = (score == null ? ofNode : score).plus(amount);
        nonZeroNodes = null;
        if (amount.points() != 0)
            latest =
                    new ScoreContribution(node, cause, detail, amount, Optional.ofNullable(latest));
    }

    /// Resources are never probed on a bundle's own node.
    private void startEntry(Node node) {
        entered = null;
        if (node.isInsideBundle()) setDiscovery(node, ResourceDiscovery.NEVER);
    }

    /// Adds to a node that already has an entry.
    public void add(Node node, Score amount, Cause cause, String detail) {
        add(node, Score.ZERO, amount, cause, detail);
    }

    public void ban(Node node, Cause cause, String detail) {
        set(node, Score.MINUS_INFINITY, cause, detail);
    }

    public void setDiscovery(Node node, ResourceDiscovery mode) {
        if (discovery == null) {
            if (mode == ResourceDiscovery.ALWAYS) return;
            discovery = new ResourceDiscovery[scores.length];
            Arrays.fill(discovery, ResourceDiscovery.ALWAYS);
        }
        discovery[node.index()] = mode;
    }

    /// Removes the entry of a node, so that the resource can't run there.
    public void remove(Node node) {
        scores[node.index()] = null;
        entered = null;
        nonZeroNodes = null;
    }

    // Counters: how many instances were assigned to a node, or promoted there.

    public int counter(Node node) {
        return counters == null ? 0 : counters[node.index()];
    }

    public void incrementCounter(Node node) {
        if (counters == null) counters = new int[scores.length];
        counters[node.index()]++;
    }

    public void resetCounters() {
        counters = null;
    }

    /// Returns the contributions to the score of a node, the earliest first.
    public List<ScoreContribution> contributions(Node node) {
        var found = new ArrayList<ScoreContribution>();
        for (ScoreContribution at = latest; at != null; at = at.earlier().orElse(null))
            if (at.node() == node) found.add(at);
        return found.reversed();
    }
}
