package io.systole.scheduler.placement.promotion;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.ColocationPartners;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.colocation.ColocationScores;
import io.systole.scheduler.placement.colocation.DependentPreferences;
import io.systole.scheduler.placement.colocation.Influence;
import io.systole.scheduler.placement.decision.MergeSort;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import io.systole.scheduler.placement.decision.ScoreLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// Chooses the roles of a promotable clone's instances after they have been placed.
///
/// The instances with the highest priorities are promoted, as many as are allowed. A priority is computed in two steps:
///
/// 1. The *summed* priority adds up the instance's promotion score, and the locations and colocations for the role.
/// 2. The *final* priority is the clone's score for the instance's node, after the summed priorities and the preferences
///    of resources colocated with the promoted role have been added to that score. A negative sum stays as it is.
///
/// The *ranking* priority is no third value: it holds the result of the latest step.
///
/// The steps and their order are Pacemaker's, so that the scores are the same. `continuity` adds two exceptions: a held
/// instance keeps its role, and so does one whose demotion would stop a service for a mere preference.
public final class RoleChoice {
    /// Whether instances may only keep their roles, because quorum is lost.
    public enum Quorum {
        MAY_PROMOTE,
        FROZEN
    }

    private final Clone clone;
    private final PromotionBuilder builder;
    private final Constraints constraints;
    private final ColocationPartners partners;

    /// The priority by which each instance is ranked. An instance with a negative one is not promoted. [#prioritize] copies
    /// it from the [#summedPriority], or sets it to infinity if the promotion is decided already. [#sort] replaces it by
    /// the [#finalPriority].
    private final Map<Resource, Score> rankingPriorities = new HashMap<>();

    private RoleChoice(
            Clone clone,
            PromotionBuilder builder,
            Constraints constraints,
            ColocationPartners partners) {
        this.clone = clone;
        this.builder = builder;
        this.constraints = constraints;
        this.partners = partners;
    }

    /// The calculations that the choice shares with the placement.
    ///
    /// @param scores reads the promotion scores that the agents have set
    /// @param colocationScores applies the instance's own colocations
    /// @param preferences adds the preferences of the resources that are colocated with the clone
    /// @param influence decides which of those resources count
    /// @param placementOrder decides between instances that are otherwise equal
    /// @param keepsRole tests whether the promoted instance keeps its role against another instance whose promotion score is no
    ///     higher
    public record Helpers(
            PromotionScores scores,
            ColocationScores colocationScores,
            DependentPreferences preferences,
            Influence influence,
            Comparator<Resource> placementOrder,
            BiPredicate<Resource, Resource> keepsRole) {}

    /// Decides the next role of each instance, and records it in `builder`.
    ///
    /// @param beforeSorting called between the two steps of the class comment. The caller then makes `partners` apply the
    ///      colocations of the clone's bundle, if it has one, to the clone itself, so that they count in the second step
    public static void choose(
            Clone clone,
            PromotionBuilder builder,
            Constraints constraints,
            ColocationPartners partners,
            Helpers helpers,
            Quorum quorum,
            Runnable beforeSorting) {
        var choice = new RoleChoice(clone, builder, constraints, partners);
        // From here on, the counter of a node is the number of instances that are promoted there.
        builder.scores(clone).resetCounters();
        for (Resource instance : builder.children(clone)) choice.prioritize(instance, helpers);
        beforeSorting.run();
        choice.addToCloneScores(helpers);
        choice.sort(helpers);
        choice.decide(quorum);
    }

    /// Computes the instance's priority from its promotion score, and from the locations and colocations for the promoted
    /// role. Without a promotion score it is −1, so that the instance is promoted only if a constraint favours it.
    private void prioritize(Resource instance, Helpers helpers) {
        // In a promotable clone, "started" means unpromoted.
        if (builder.currentRole(instance) == Role.STARTED)
            instance.forEachPrimitive(primitive -> {
                if (builder.currentRole(primitive) == Role.STARTED)
                    builder.correctRole(primitive, Role.UNPROMOTED);
            });
        var location = builder.location(instance);
        if (location.isEmpty()) return;
        // The next role may be decided already, for example by `target-role` or a hold.
        Role next = builder.nextRole(instance);
        switch (next) {
            case UNKNOWN, STARTED ->
                    setSummedPriority(
                            instance,
                            helpers.scores().of(instance, location.get()).orElse(new Score(-1)));
            case UNPROMOTED, STOPPED -> setSummedPriority(instance, Score.MINUS_INFINITY);
            case PROMOTED -> {}
        }
        for (Location constraint : constraints.locations(instance))
            addLocationScore(instance, constraint, location.get());
        for (Location constraint : locationsOfClone())
            addLocationScore(instance, constraint, location.get());
        for (Colocation colocation : partners.thisWith(instance))
            applyColocation(instance, colocation, helpers.colocationScores());
        rankingPriorities.put(
                instance, next == Role.PROMOTED ? Score.INFINITY : summedPriority(instance));
    }

    /// Returns the bundle's locations in reverse order, then the clone's own. The order is Pacemaker's.
    private List<Location> locationsOfClone() {
        var locations = new ArrayList<Location>();
        if (clone.parent().orElse(null) instanceof Bundle bundle)
            for (Location location : constraints.locations(bundle)) locations.addFirst(location);
        locations.addAll(constraints.locations(clone));
        return locations;
    }

    private void addLocationScore(Resource instance, Location location, Node node) {
        if (location.role() != Role.PROMOTED) return;
        for (Location.NodeScore nodeScore : location.nodeScores()) {
            if (nodeScore.node() != node) continue;
            setSummedPriority(instance, summedPriority(instance).plus(nodeScore.score()));
            return;
        }
    }

    /// Adds the effect of a colocation to the instance's priority. A group whose members stay together is represented by
    /// its first member. In any other group each member counts, but only for a colocation that is not mandatory.
    private void applyColocation(
            Resource instance, Colocation colocation, ColocationScores colocationScores) {
        if (!(instance instanceof Group group)) {
            apply((Primitive) instance, colocationScores.apply(colocation, (Primitive) instance));
            return;
        }
        if (group.children().isEmpty()) return;
        Score total = Score.ZERO;
        if (group.isCollocated()) {
            total = apply(group.first(), colocationScores.apply(colocation, group.first()));
        } else if (!colocation.score().isInfinity()) {
            for (Primitive member : group.members())
                total =
                        total.plus(
                                apply(
                                        member,
                                        colocationScores.applyAsPrimitive(colocation, member)));
        }
        if (total.points() != 0) setSummedPriority(group, summedPriority(group).plus(total));
    }

    /// Records the effect of a colocation on a primitive, and returns what it adds to the priority for promotion.
    private Score apply(Primitive dependent, ColocationScores.Effect effect) {
        if (effect.unplaceable()) builder.evict(dependent);
        builder.changeScores(dependent, effect.scores());
        builder.changePriority(dependent, effect.priority());
        return Score.of(effect.gained());
    }

    /// Returns the sum of the promotion score, locations and colocations so far. The builder keeps it in the place of the
    /// resource's ordinary priority.
    private Score summedPriority(Resource resource) {
        return Score.of(builder.priority(resource));
    }

    private void setSummedPriority(Resource resource, Score priority) {
        builder.changePriority(resource, priority.points());
    }

    /// Adds the priorities to the clone's node scores, and then the preferences of resources colocated with the promoted
    /// role.
    private void addToCloneScores(Helpers helpers) {
        NodeScores scores = builder.scores(clone);
        for (Resource instance : builder.children(clone)) {
            var location = builder.location(instance);
            Score priority = rankingPriority(instance);
            if (location.isPresent() && !priority.isNegative() && scores.has(location.get()))
                scores.add(location.get(), priority, Cause.PROMOTION, instance.id());
        }
        for (Colocation colocation : partners.withThis(clone)) {
            if (colocation.primaryRole() != Role.PROMOTED
                    || !helpers.influence().affectsPrimary(colocation)) continue;
            builder.changeScores(
                    clone,
                    helpers.preferences()
                            .addDependentAvoidingTarget(clone, colocation, builder.scores(clone)));
        }
        if (constraints.missingPromotionTicket(clone).isPresent())
            clone.forEachDownwards(this::banForMissingTicket);
    }

    /// Sorts the instances by their final priorities, the best candidate first. An instance that [#staysPromoted] is put
    /// ahead.
    private void sort(Helpers helpers) {
        for (Resource instance : builder.children(clone))
            rankingPriorities.put(instance, finalPriority(instance));
        Comparator<Resource> order =
                Comparator.comparing(this::rankingPriority)
                        .thenComparing(builder::currentRole)
                        .reversed()
                        .thenComparing(helpers.placementOrder());
        // The tie-breaker `placementOrder` is not transitive, because some of its criteria apply
        // only to certain pairs, such as two active instances. So the result depends on the
        // algorithm of the sort, and a library sort might reject the order.
        var sorted = new ArrayList<Resource>(MergeSort.sorted(builder.children(clone), order));
        for (int i = 1; i < sorted.size(); i++)
            if (staysPromoted(sorted.get(i), sorted.getFirst(), helpers))
                sorted.addFirst(sorted.remove(i));
        builder.reorder(clone, sorted);
    }

    /// Whether the only promoted instance keeps its role against a better ranked rival, so that a service which runs with
    /// that role is not stopped for a mere preference. It never does if the agent gives the rival a higher promotion score.
    /// The last test also records the skipped move for `why`.
    private boolean staysPromoted(Resource instance, Resource rival, Helpers helpers) {
        Function<Resource, Score> byAgent =
                it ->
                        builder.location(it)
                                .flatMap(node -> helpers.scores().of(it, node))
                                .orElse(Score.ZERO);
        return clone.copies().promotedMax() == 1
                && builder.currentRole(instance) == Role.PROMOTED
                && builder.currentRole(rival) != Role.PROMOTED
                && !rankingPriority(instance).isNegative()
                && isPromotable(instance)
                && isPromotable(rival)
                && byAgent.apply(rival).compareTo(byAgent.apply(instance)) <= 0
                && helpers.keepsRole().test(instance, rival);
    }

    private void banForMissingTicket(Resource resource) {
        NodeScores scores = builder.scores(resource);
        for (Node node : scores.nodes()) scores.ban(node, Cause.TICKET, "");
    }

    private Score rankingPriority(Resource instance) {
        return rankingPriorities.getOrDefault(instance, Score.ZERO);
    }

    /// Returns the clone's score for the instance's node, unless the priority is negative. A promoted instance that is
    /// unmanaged or held comes first.
    private Score finalPriority(Resource instance) {
        if (!builder.isManaged(instance) && builder.nextRole(instance) == Role.PROMOTED)
            return Score.INFINITY;
        if (builder.keepsRole(instance) && builder.nextRole(instance) == Role.PROMOTED)
            return Score.INFINITY;
        var location = builder.location(instance);
        if (location.isEmpty()) return Score.MINUS_INFINITY;
        Score priority = rankingPriority(instance);
        if (priority.isNegative()) return priority;
        return builder.scores(clone).get(location.get()).orElse(Score.ZERO);
    }

    /// Promotes the instances in their sorted order, up to `promoted-max`. An unmanaged clone keeps all its promoted
    /// instances.
    private void decide(Quorum quorum) {
        int promoted = 0;
        for (Resource instance : builder.children(clone)) {
            var location = builder.location(instance);
            Score priority = rankingPriority(instance);
            builder.note(new ScoreLine.Promotion(instance, location, priority));
            boolean mayBeMore =
                    promoted < clone.copies().promotedMax() || !builder.isManaged(clone);
            boolean frozen =
                    quorum == Quorum.FROZEN && builder.currentRole(instance).below(Role.PROMOTED);
            if (priority.isNegative() || !mayBeMore || !isPromotable(instance) || frozen) {
                leaveUnpromoted(instance);
            } else {
                location.ifPresent(node -> builder.scores(clone).incrementCounter(node));
                promoted++;
                promote(instance);
            }
        }
    }

    /// Whether the instance can be promoted on its node. A held or unmanaged instance can only keep the role. The clone's
    /// counter for the node enforces `promoted-node-max`.
    private boolean isPromotable(Resource resource) {
        for (Resource member : resource.children()) if (!isPromotable(member)) return false;
        Optional<Node> location = builder.location(resource);
        if (location.isEmpty()) return false;
        Node node = location.get();
        NodeScores scores = builder.scores(clone);
        if (builder.keepsRole(resource)) return builder.nextRole(resource) == Role.PROMOTED;
        if (!builder.isManaged(resource))
            return builder.currentRole(resource) == Role.PROMOTED && scores.has(node);
        return !summedPriority(resource).isNegative()
                && builder.isUsable(node)
                && (!node.isGuest() || node.launcher().flatMap(builder::node).isPresent())
                && scores.has(node)
                && scores.counter(node) < clone.copies().promotedPerNode();
    }

    private void leaveUnpromoted(Resource instance) {
        instance.forEachPrimitive(primitive ->
                builder.decideRole(
                        primitive,
                        builder.node(primitive).isPresent() ? Role.UNPROMOTED : Role.STOPPED));
    }

    private void promote(Resource instance) {
        instance.forEachPrimitive(primitive -> {
            if (builder.nextRole(primitive) == Role.UNKNOWN)
                builder.decideRole(primitive, Role.PROMOTED);
        });
    }
}
