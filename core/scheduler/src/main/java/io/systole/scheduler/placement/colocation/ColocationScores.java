package io.systole.scheduler.placement.colocation;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.Placements;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Applies a colocation constraint to its dependent resource.
///
/// It changes the dependent's scores for nodes or, if the dependent is placed already, its priority for promotion.
/// The rule depends on the kind of the primary, and is the same as in Pacemaker in each case.
public final class ColocationScores {
    private final Placements placements;
    private final SamePlace places;
    private final MatchingInstances matchingInstances;

    private final Situation situation;

    public ColocationScores(Placements placements, SamePlace places, Situation situation) {
        this.situation = situation;
        this.placements = placements;
        this.places = places;
        this.matchingInstances = new MatchingInstances(placements, places);
    }

    /// The dependent's values after the colocation is applied.
    ///
    /// @param scores its scores for the nodes
    /// @param priority its priority for promotion, including `gained`
    /// @param gained what this colocation has added to that priority
    /// @param unplaceable no matching instance exists for a mandatory colocation: the dependent gets no node, even if it
    ///     had one
    public record Effect(NodeScores scores, int priority, int gained, boolean unplaceable) {}

    public Effect apply(Colocation colocation, Primitive dependent) {
        var calculation = new Calculation(colocation, dependent);
        return calculation.effect(calculation.towards(colocation.primary()));
    }

    /// As [#apply], but treats a collective primary like a primitive without a node.
    public Effect applyAsPrimitive(Colocation colocation, Primitive dependent) {
        var calculation = new Calculation(colocation, dependent);
        return calculation.effect(calculation.towardsOne(colocation.primary()));
    }

    /// One application of a colocation. Each `towards…` method handles one kind of primary. It updates the fields, and
    /// returns what the colocation adds to the dependent's priority for promotion, which is zero if only the node scores
    /// change.
    private final class Calculation {
        private final Colocation colocation;
        private final Primitive dependent;
        private final Score score;
        private NodeScores scores;
        private Score priority;
        private boolean unplaceable;

        Calculation(Colocation colocation, Primitive dependent) {
            this.colocation = colocation;
            this.dependent = dependent;
            this.score = colocation.score();
            this.scores = placements.scores(dependent);
            this.priority = Score.of(placements.priority(dependent));
        }

        Effect effect(Score gained) {
            return new Effect(scores, priority.points(), gained.points(), unplaceable);
        }

        Score towards(Resource primary) {
            return switch (primary) {
                case Primitive primitive -> towardsOne(primitive);
                case Group group -> towardsGroup(group);
                case Clone clone -> towardsClone(clone);
                case Bundle bundle -> towardsBundle(bundle);
            };
        }

        /// Applies the colocation with a single primary. [ColocationEffect] says what it can still decide at this point of
        /// the placement: the dependent's node, its role, or nothing.
        ///
        /// @param primary a primitive, or a collective that is treated like a primitive without a node
        Score towardsOne(Resource primary) {
            Optional<Node> primaryNode =
                    primary instanceof Primitive primitive
                            ? placements.node(primitive)
                            : Optional.empty();
            return switch (ColocationEffect.of(colocation, dependent, primary, placements)) {
                case NOTHING -> Score.ZERO;
                case LOCATION -> {
                    primaryNode.ifPresentOrElse(
                            node -> addOrBan(primary, node), this::subtractFromAll);
                    yield Score.ZERO;
                }
                case ROLE -> adjustPromotionPriority(primary, primaryNode);
            };
        }

        /// Lets one member stand for the group. For a score of INFINITY that is the last member, which runs only if the
        /// whole group does. Such a colocation is ignored if the members need not share a node.
        private Score towardsGroup(Group group) {
            if (placements.isUnassigned(group) || group.children().isEmpty()) return Score.ZERO;
            if (group.isCollocated())
                return towardsOne(score.isInfinity() ? group.last() : group.first());
            return score.isInfinity() ? Score.ZERO : towardsEach(group.children());
        }

        private Score towardsEach(Iterable<? extends Resource> primaries) {
            Score total = Score.ZERO;
            for (Resource primary : primaries) total = total.plus(towards(primary));
            return total;
        }

        /// Applies the first rule that fits: a colocation with one role considers only the instances in that role,
        /// interleaved clones are paired by node, INFINITY allows any node with an instance, and any other score is applied
        /// for each instance.
        private Score towardsClone(Clone clone) {
            if (placements.isUnassigned(clone)) return Score.ZERO;
            if (clone.isPromotable() && colocation.primaryRole() != Role.UNKNOWN) {
                if (placements.isUnassigned(dependent)) {
                    towardsRole(clone);
                    return Score.ZERO;
                }
                if (colocation.dependentRole() == Role.PROMOTED) return promoteWith(clone);
            }
            if (isInterleavedWith(clone))
                return towardsMatching(matchingInstances.of(dependent, clone));
            if (score.isInfinity()) {
                banAllBut(nodesOf(clone));
                return Score.ZERO;
            }
            return towardsEach(placements.children(clone));
        }

        /// Whether the dependent is an instance that is paired with one instance of the clone. That needs `interleave`, and
        /// the same number of instances per node on both sides.
        private boolean isInterleavedWith(Clone clone) {
            return switch (colocation.dependent()) {
                case Clone own ->
                        own.copies().interleave()
                                && own.copies().perNode() == clone.copies().perNode();
                case Bundle own ->
                        own.metaIsTrue("interleave") && own.perHost() == clone.copies().perNode();
                case Primitive _, Group _ -> false;
            };
        }

        /// Applies the colocation to the paired instance. Without one, a dependent that must run with the primary gets no
        /// node.
        private Score towardsMatching(Optional<? extends Resource> matching) {
            if (matching.isPresent()) return towards(matching.get());
            if (score.isInfinity()) unplaceable = true;
            return Score.ZERO;
        }

        private Set<Node> nodesOf(Clone clone) {
            var nodes = new LinkedHashSet<Node>();
            for (Resource instance : placements.children(clone))
                if (!placements.isBlockedWithin(instance))
                    placements.location(instance).ifPresent(nodes::add);
            return nodes;
        }

        /// Applies the first rule that fits: a clone or bundle is paired with a container, a score other than INFINITY is
        /// applied for each container, and INFINITY allows any host with a usable replica.
        private Score towardsBundle(Bundle bundle) {
            if (placements.isUnassigned(bundle)) return Score.ZERO;
            if (colocation.dependent() instanceof Clone || colocation.dependent() instanceof Bundle)
                return towardsMatching(matchingInstances.container(dependent, bundle));
            if (!score.isInfinity())
                return towardsEach(
                        bundle.replicas().stream().map(Bundle.Replica::container).toList());
            var hosts = new LinkedHashSet<Node>();
            for (Bundle.Replica replica : bundle.replicas())
                if (canServe(replica)) placements.node(replica.container()).ifPresent(hosts::add);
            banAllBut(hosts);
            return Score.ZERO;
        }

        /// Whether a dependent can run with this replica: it is not blocked, and will be promoted if the colocation asks
        /// for that.
        private boolean canServe(Bundle.Replica replica) {
            if (placements.isBlockedWithin(replica.container())) return false;
            return colocation.primaryRole() != Role.PROMOTED
                    || replica.instance()
                            .filter(instance -> placements.nextRole(instance) == Role.PROMOTED)
                            .isPresent();
        }

        /// Applies the colocation with a primary that has the node `home`. INFINITY bans the dependent from all other
        /// places. Any other score is added in the primary's place.
        private void addOrBan(Resource primary, Node home) {
            var changed = scores.copy();
            for (Node node : changed.nodes()) {
                boolean same =
                        places.isSame(primary, home, dependent, node, colocation.attribute());
                if (same && !score.isInfinity())
                    changed.add(node, score, Cause.COLOCATION, colocation.id());
                else if (!same && score.isInfinity())
                    changed.ban(node, Cause.COLOCATION, colocation.id());
            }
            adoptIfFeasible(changed);
        }

        /// Applies the colocation with a primary that has no node: every node loses the score, so that INFINITY stops the
        /// dependent. A negative colocation is met anyway.
        private void subtractFromAll() {
            if (score.isNegative()) return;
            var changed = scores.copy();
            for (Node node : changed.nodes())
                changed.add(node, score.negated(), Cause.COLOCATION, colocation.id());
            adoptIfFeasible(changed);
        }

        /// An optional colocation is ignored if it would leave no node at all.
        private void adoptIfFeasible(NodeScores changed) {
            if (score.isMandatory() || placements.hasOpenNode(changed)) scores = changed;
        }

        private void banAllBut(Set<Node> nodes) {
            scores = scores.copy();
            for (Node node : scores.nodes())
                if (!nodes.contains(node)) scores.ban(node, Cause.COLOCATION, colocation.id());
        }

        /// Changes the priority for promotion of a dependent that is already placed. In the primary's place it gains the
        /// score, or loses it if the colocation is for the unpromoted role. Elsewhere it loses INFINITY if it may only be
        /// promoted with the primary.
        private Score adjustPromotionPriority(Resource primary, Optional<Node> primaryNode) {
            var own = placements.node(dependent);
            if (own.isEmpty()) return Score.ZERO;
            boolean wrongRole =
                    colocation.primaryRole() != Role.UNKNOWN
                            && primaryNode.isPresent()
                            && placements.nextRole(ColocationEffect.insideOf(primary))
                                    != colocation.primaryRole();
            if (wrongRole) return Score.ZERO;
            var ownPlace = places.value(dependent, own.get(), colocation.attribute());
            var primaryPlace =
                    primaryNode.flatMap(
                            node -> places.value(primary, node, colocation.attribute()));
            boolean promoted = colocation.dependentRole() == Role.PROMOTED;
            Score gained;
            if (SamePlace.isEqual(ownPlace, primaryPlace)) {
                gained = colocation.dependentRole() == Role.UNPROMOTED ? score.negated() : score;
            } else if (score.isInfinity() && promoted) {
                gained = score.negated();
            } else {
                return Score.ZERO;
            }
            priority = priority.plus(gained);
            return gained;
        }

        /// Applies a colocation with one role of a promotable clone; only the instances with that role count. If the colocation
        /// is mandatory, the dependent gets, for the node of each such instance, the score that the instance had there.
        private void towardsRole(Clone clone) {
            Map<Node, Score> homes = new LinkedHashMap<>();
            scores = scores.copy();
            for (Resource instance : placements.children(clone)) {
                var home = placements.location(instance);
                if (home.isEmpty() || placements.nextRole(instance) != colocation.primaryRole())
                    continue;
                homes.put(home.get(), scoreWhenPlaced(instance));
                if (score.isInfinity()) continue;
                for (Node node : scores.nodes())
                    if (places.isSame(
                            instance, home.get(), dependent, node, colocation.attribute()))
                        scores.add(node, score, Cause.COLOCATION, colocation.id());
            }
            boolean bothPromoted =
                    colocation.dependentRole() == Role.PROMOTED
                            && colocation.primaryRole() == Role.PROMOTED;
            // A colocation of two promoted roles restricts only the promotion, and not where the
            // instances run.
            if (!score.isInfinity() || bothPromoted) return;
            // The score of an instance has the stickiness of its dependents. With two promoted
            // ones, all VMs would gather on one host.
            boolean isSettled =
                    situation.follows(Behavior.BALANCE_CALMLY)
                            && situation
                                    .currentNode(dependent)
                                    .filter(homes::containsKey)
                                    .isPresent();
            for (Node node : scores.nodes()) {
                Score there = homes.get(node);
                if (there == null) scores.ban(node, Cause.COLOCATION, colocation.id());
                else if (!isSettled || homes.size() == 1)
                    scores.add(node, there, Cause.COLOCATION, colocation.id());
            }
        }

        private Score scoreWhenPlaced(Resource instance) {
            return switch (instance) {
                case Primitive primitive -> placements.scoreWhenPlaced(primitive);
                case Collective collective -> scoreWhenPlaced(collective.children().getFirst());
            };
        }

        /// Adds the score to the dependent's priority for promotion, if an instance of the clone has the required role in
        /// the same place. If none has and the score is INFINITY, the dependent can't be promoted.
        private Score promoteWith(Clone clone) {
            if (matchingInstances
                    .of(dependent, clone, colocation.primaryRole(), colocation.attribute())
                    .isPresent()) {
                priority = priority.plus(score);
                return score;
            }
            if (!score.isInfinity()) return Score.ZERO;
            priority = Score.MINUS_INFINITY;
            return Score.MINUS_INFINITY;
        }
    }
}
