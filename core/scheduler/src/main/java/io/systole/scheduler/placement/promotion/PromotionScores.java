package io.systole.scheduler.placement.promotion;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.Placements;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.Optional;

/// Reads promotion scores from node attributes. The resource agent sets them to say how suitable an instance is for the
/// promoted role on a node.
public record PromotionScores(Situation situation, Placements placements) {
    /// The attribute of a resource is `master-ID`, after the former name of the promoted role.
    private static final String PREFIX = "master-";

    /// Adds the positive promotion scores to the instances' node scores before placement, so that instances prefer nodes
    /// with a high promotion score. An instance's priority is raised to its best score, so that it is placed earlier.
    public void addTo(Clone clone, PromotionBuilder builder) {
        for (Resource instance : clone.children()) {
            NodeScores scores = builder.scores(instance);
            for (Node node : scores.nodes()) {
                if (!builder.isUsable(node)) continue;
                Score score = of(instance, node).orElse(Score.ZERO);
                if (score.points() <= 0) continue;
                scores.add(node, score, Cause.PROMOTION, /* detail= */ "");
                if (score.points() > builder.priority(instance))
                    builder.changePriority(instance, score.points());
            }
        }
    }

    /// Whether the agent of an anonymous instance has set a score above 0 on the node.
    public static boolean isPositive(Primitive instance, Node node) {
        return node.attribute(PREFIX + instance.id())
                .or(() -> node.attribute(PREFIX + instance.baseId()))
                .flatMap(Score::parse)
                .filter(it -> it.points() > 0)
                .isPresent();
    }

    /// Returns the instance's promotion score on the node, which for a group is the sum over its members; empty if no
    /// attribute has one, or the instance may not run on the node.
    Optional<Score> of(Resource instance, Node node) {
        if (!(instance instanceof Group group)) return ofPrimitive((Primitive) instance, node);
        Optional<Score> sum = Optional.empty();
        for (Primitive member : group.members()) {
            var own = ofPrimitive(member, node);
            if (own.isPresent())
                sum =
                        Optional.of(
                                Score.of(
                                        sum.orElse(Score.ZERO).points()
                                                + (long) own.get().points()));
        }
        return sum;
    }

    private Optional<Score> ofPrimitive(Primitive primitive, Node node) {
        if (!ownsAttribute(primitive, node)) return Optional.empty();
        NodeScores scores = placements.scores(primitive);
        if (!scores.has(node) || scores.of(node).isNegative()) return Optional.empty();
        String name = situation.of(primitive).historyId().orElse(primitive.id());
        var text = attribute(primitive, node, PREFIX + name);
        // The attribute of an anonymous clone may lack the instance number.
        if (text.isEmpty() && !primitive.isUnique())
            text = attribute(primitive, node, PREFIX + primitive.baseId());
        return text.map(value -> Score.parse(value).orElse(Score.ZERO));
    }

    /// Whether the node's attribute is about this instance, and not about another one of the clone. An instance is *known*
    /// on a node that has a result for it.
    ///
    /// Anonymous instances share the attribute: it belongs to the instance that is active on the node or, if none is active
    /// but one is known there, to all of them. An instance that is known nowhere yet takes the attribute of any node.
    private boolean ownsAttribute(Primitive primitive, Node node) {
        var activity = situation.of(primitive);
        if (!primitive.isUnique()) {
            var active = peerActiveOn(primitive, node);
            if (active.isPresent() && active.get() == primitive) return true;
            if (active.isEmpty() && somePeerIsKnownOn(primitive, node)) return true;
        }
        if (!activity.isActive() && activity.knownOn().isEmpty()) return true;
        return activity.knownOn().contains(node) || activity.active().contains(node);
    }

    private Optional<Primitive> peerActiveOn(Primitive primitive, Node node) {
        for (Resource instance : placements.children(primitive.top())) {
            var peer = peer(instance, primitive);
            if (peer.isPresent() && situation.isActiveOn(peer.get(), node)) return peer;
        }
        return Optional.empty();
    }

    private boolean somePeerIsKnownOn(Primitive primitive, Node node) {
        for (Resource instance : primitive.top().children()) {
            var peer = peer(instance, primitive);
            if (peer.isPresent() && situation.of(peer.get()).knownOn().contains(node)) return true;
        }
        return false;
    }

    /// Returns the primitive's *peer* in an instance of its clone: the instance itself, or the same member of a cloned
    /// group.
    private static Optional<Primitive> peer(Resource instance, Primitive primitive) {
        if (instance instanceof Primitive own) return Optional.of(own);
        for (Resource member : instance.children())
            if (member.baseId().equals(primitive.baseId())) return Optional.of((Primitive) member);
        return Optional.empty();
    }

    /// Reads the node's attribute. With `container-attribute-target=host`, a guest node uses the attribute of its host.
    private Optional<String> attribute(Primitive primitive, Node node, String attribute) {
        boolean ofHost = node.isGuest() && primitive.usesHostAttributes();
        if (!ofHost) return node.attribute(attribute);
        return node.launcher()
                .flatMap(launcher -> hostOf(launcher, primitive))
                .flatMap(host -> host.attribute(attribute));
    }

    /// Returns the launcher's assigned host once the resource inside has been placed, and its current host before that.
    private Optional<Node> hostOf(Primitive launcher, Primitive inside) {
        if (!placements.isUnassigned(inside)) return placements.node(launcher);
        return situation.of(launcher).active().stream().findFirst();
    }
}
