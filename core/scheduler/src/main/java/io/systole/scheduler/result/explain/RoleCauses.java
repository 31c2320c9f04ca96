package io.systole.scheduler.result.explain;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.ScoreLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Explains why a clone instance is promoted on its node, or isn't. A part of [CauseSearch].
final class RoleCauses {
    private final CauseSearch search;
    private final DecidedPlan decided;
    private final Assignment assignment;
    private final OwnCauses own;

    RoleCauses(CauseSearch search, DecidedPlan decided) {
        this.search = search;
        this.decided = decided;
        this.assignment = decided.assignment;
        this.own = new OwnCauses(decided);
    }

    /// Returns the causes of the instance's role. For an unpromoted instance these are the settings or obstacles that rule
    /// out a promotion. If there are none, another instance had the higher score.
    List<Cause> of(Primitive instance, Clone clone, Node node) {
        // An unmanaged instance, or one in doubt, keeps whatever role it has.
        if (decided.isLeftAlone(instance)) return own.of(instance);
        if (assignment.nextRole(instance) == Role.PROMOTED) return scoreCauses(instance, node);
        if (instance.targetRole() == Role.UNPROMOTED)
            return OwnCauses.setting(instance, "target-role");
        if (clone.copies().promotedMax() == 0)
            return List.of(
                    new Reason.Setting(Optional.of(clone.configuredId()), "promoted-max", "0")
                            .asLeaf());
        // The scores alone would move the promoted role here, but `continuity` interrupts nothing
        // for a mere preference.
        var skipped =
                clone.primitives().stream()
                        .flatMap(it -> decided.skippedMove(it).stream())
                        .filter(it -> it.node().equals(node.name()))
                        .findFirst();
        if (skipped.isPresent()) return List.of(skipped.get().asLeaf());
        List<Cause> obstacles = promotionObstacles(instance, clone, node);
        if (!obstacles.isEmpty()) return obstacles;
        var rival =
                clone.primitives().stream()
                        .filter(it ->
                                assignment.nextRole(it) == Role.PROMOTED
                                        && assignment.node(it).isPresent())
                        .findFirst();
        return rival.map(it -> List.of(outranked(instance, clone, node, it)))
                .orElseGet(() -> scoreCauses(instance, node));
    }

    /// Returns what rules out the promotion: the quorum, the node's state, a failure, a ticket, a colocation or a negative
    /// score.
    private List<Cause> promotionObstacles(Primitive instance, Clone clone, Node node) {
        var found = new ArrayList<>(own.quorum());
        found.addAll(search.unfit(node));
        found.addAll(own.problems(instance));
        decided.index
                .all()
                .missingPromotionTicket(clone)
                .ifPresent(ticket -> found.add(own.ticket(clone, ticket)));
        var obstacles = new NodeObstacles(search, decided);
        // A primary that is already part of this chain of causes is skipped, to avoid a circle.
        for (Colocation colocation : decided.index.primaries(instance))
            if (colocation.dependentRole() == Role.PROMOTED
                    && colocation.score().isMandatory()
                    && !search.isOnPath(colocation.primary(), node))
                found.addAll(obstacles.primary(clone, node, colocation));
        if (finalScore(instance).isNegative()) {
            scoreCauses(instance, node).stream()
                    .filter(it -> speaksAgainst(it.reason()))
                    .forEach(found::add);
            if (found.isEmpty()) found.addAll(obstacles.bans(clone, node));
            // A location rules out this node, and no instance is promoted at all. So the answer
            // also says why other nodes are out of service.
            if (found.stream().anyMatch(it -> it.reason() instanceof Reason.PromotionLocation)
                    && assignment.nextRole(clone) != Role.PROMOTED)
                for (Node other : decided.nodesFor(instance)) found.addAll(search.unfit(other));
        }
        return found;
    }

    /// Whether the reason is a negative score for the promotion, or a promotion score that the agent has not set.
    private static boolean speaksAgainst(Reason reason) {
        return reason instanceof Reason.PromotionScore it
                ? it.score().map(Score::isNegative).orElse(true)
                : reason instanceof Reason.PromotionLocation location
                        && location.by().points().isNegative();
    }

    /// Explains that the rival was promoted instead of the instance, with the scores of both.
    private Cause outranked(Primitive instance, Clone clone, Node node, Primitive rival) {
        Node other = assignment.node(rival).orElseThrow();
        var why = new ArrayList<>(search.kept(rival));
        why.addAll(scoreCauses(rival, other));
        why.addAll(scoreCauses(instance, node));
        var favouringRival = ScorePart.positiveConstraints(assignment.scores(clone), other);
        if (!favouringRival.isEmpty())
            why.add(
                    new Reason.Stays(
                                    clone.baseId(),
                                    other.name(),
                                    favouringRival,
                                    /* hasChoice= */ true)
                            .causedBy(new LocationOrigins(decided).of(favouringRival, other)));
        String name = clone.configuredId();
        int most = clone.copies().promotedMax();
        Score best = finalScore(rival);
        return new Reason.Outranked(
                        name, node.name(), other.name(), finalScore(instance), best, most)
                .causedBy(why);
    }

    /// Returns the agent's promotion scores and the locations for the promoted role. In a cloned group the scores of all
    /// members count. If no score is set, the instance's missing score is the cause.
    private List<Cause> scoreCauses(Primitive instance, Node node) {
        var found = new ArrayList<Cause>();
        Resource whole = instance.parent().orElse(null) instanceof Group group ? group : instance;
        var reported =
                whole.primitives().stream()
                        .map(it -> score(decided, it, node))
                        .filter(it -> it.score().isPresent())
                        .toList();
        for (var score : reported.isEmpty() ? List.of(score(decided, instance, node)) : reported)
            found.add(score.asLeaf());
        for (Location location : decided.index.locations(instance))
            for (Location.NodeScore nodeScore : location.nodeScores()) {
                if (location.role() != Role.PROMOTED || nodeScore.node() != node) continue;
                var part = new ScorePart(ScorePart.Kind.LOCATION, location.id(), nodeScore.score());
                found.add(
                        new Reason.PromotionLocation(
                                        instance.top().configuredId(), node.name(), part)
                                .causedBy(new LocationOrigins(decided).of(part, node)));
            }
        return found;
    }

    /// Reads the promotion score that the agent has set, in the node attribute `master-NAME`. The name under which the
    /// history knows the instance is tried first. With `container-attribute-target=host` the attribute is on the
    /// container's host.
    static Reason.PromotionScore score(DecidedPlan decided, Primitive instance, Node node) {
        boolean usesHostAttribute = instance.usesHostAttributes();
        Node where =
                node.launcher()
                        .filter(_ -> usesHostAttribute)
                        .flatMap(decided.assignment::node)
                        .orElse(node);
        String numbered =
                "master-" + decided.situation.of(instance).historyId().orElse(instance.id());
        String name =
                where.attribute(numbered).isPresent() ? numbered : "master-" + instance.plainName();
        return new Reason.PromotionScore(
                instance.plainName(),
                where.name(),
                name,
                where.attribute(name).flatMap(Score::parse));
    }

    /// Returns the final promotion score, by which the instances were sorted.
    private Score finalScore(Primitive instance) {
        for (ScoreLine line : assignment.scoreLines().reversed())
            if (line instanceof ScoreLine.Promotion it
                    && instance.lineage().contains(it.instance())) return it.score();
        return Score.ZERO;
    }
}
