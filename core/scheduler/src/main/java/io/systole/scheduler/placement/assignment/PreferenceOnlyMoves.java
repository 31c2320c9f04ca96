package io.systole.scheduler.placement.assignment;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import io.systole.scheduler.placement.decision.SkippedMove;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Keeps a resource on its node if a move would stop a healthy service and only a preference calls for it: an emptier node, or a
/// [plain location][Location#isStanding] of any score. Applies under `continuity`, unless `on-preference=relocate` is set.
///
/// A preference is any part of a score except colocations with primaries, holds, failures, and locations that come from
/// requests, time, health or node attributes. The *spared* service is the one that a skipped move would have stopped.
///
/// No score is changed, and only *open* nodes are chosen: usable ones without a negative score. So every ban keeps
/// its effect.
final class PreferenceOnlyMoves {
    private final AssignmentContext context;
    private final AssignmentBuilder builder;
    private final Situation situation;
    private final boolean applies;

    PreferenceOnlyMoves(AssignmentContext context) {
        this.context = context;
        this.builder = context.builder;
        this.situation = context.situation;
        this.applies = context.inventory.policy().has(Behavior.IGNORE_MERE_PREFERENCES);
    }

    /// Returns the node to take, given that the scores alone would choose `best`. That is the current node (`home`) if
    /// moving would stop a service, and no better node is called for by more than a preference. The skipped move is then
    /// recorded, so that operators can be told of it.
    Node choose(Primitive primitive, Node best) {
        var activity = situation.of(primitive);
        if (!applies
                || activity.active().contains(best)
                || activity.failed()
                || !isOutsideClonesAndBundles(primitive)
                || mayRelocate(primitive)) return best;
        Set<Primitive> together = withFollowers(primitive);
        NodeScores scores = builder.scores(primitive);
        // Until its probes are back, the resource is assumed to be where its dependents are.
        Node home =
                together.stream()
                        .flatMap(it -> situation.currentNode(it).stream())
                        .findFirst()
                        .orElse(best);
        if (home == best || !isPresumedOn(primitive, home) || !builder.isOpen(home, scores))
            return best;
        var spared =
                together.stream()
                        .filter(it -> mustKeepRunning(it, home))
                        .findFirst()
                        .or(() -> serviceDrawnAlong(together, home))
                        .or(() -> serviceDrivenAway(together, best));
        if (spared.isEmpty()) return best;
        Predicate<Node> mustMoveTo =
                node ->
                        hasForcingLocation(together, home, node)
                                || nonPreferencePoints(scores, node)
                                        > nonPreferencePoints(scores, home);
        if (mustMoveTo.test(best)) return best;
        // Only a preference speaks for the best node, but the resource may have to move to another.
        for (Node node : builder.order().sorted(scores, Optional.of(home)))
            if (builder.isOpen(node, scores)
                    && scores.of(node).compareTo(scores.of(home)) > 0
                    && mustMoveTo.test(node)) return node;
        recordSkipped(together, home, new SkippedMove(primitive, best, spared.get()));
        return home;
    }

    /// Whether the promoted instance keeps its role although the rival instance has a higher score. It does so to avoid the
    /// stop of a service that must run with the promoted role. If so, this also records the skipped move.
    boolean keepsRole(Resource promoted, Resource rival) {
        Node home = builder.location(promoted).orElseThrow();
        Node target = builder.location(rival).orElseThrow();
        if (!applies
                || promoted.isBundled()
                || mayRelocate(promoted)
                || !promoted.primitives().stream().allMatch(it -> isPresumedOn(it, home)))
            return false;
        // A promoted role that is itself colocated with something follows its colocation.
        if (context.partners.thisWith(promoted).stream()
                .anyMatch(it -> it.dependentRole() == Role.PROMOTED)) return false;
        // Collect the resources that would have to follow the promoted role.
        var together = new LinkedHashSet<Primitive>();
        for (Colocation colocation : context.constraints.withThis(promoted.top()))
            if (colocation.primaryRole() == Role.PROMOTED && colocation.score().isInfinity())
                together.addAll(withFollowers(colocation.dependent()));
        // Resources that are already placed on another node move anyway.
        together.removeIf(it -> builder.node(it).filter(node -> node != home).isPresent());
        var spared = together.stream().filter(it -> mustKeepRunning(it, home)).findFirst();
        together.addAll(promoted.primitives());
        if (spared.isEmpty()) return false;
        boolean isForcedAway =
                context.inventory.nodes().stream()
                        .anyMatch(node ->
                                builder.isUsable(node) && hasForcingLocation(together, home, node));
        if (isForcedAway) return false;
        recordSkipped(together, home, new SkippedMove(spared.get(), target, spared.get()));
        return true;
    }

    /// Records the skipped move for each resource that stays on `home` because of it.
    private void recordSkipped(Set<Primitive> together, Node home, SkippedMove move) {
        for (Primitive member : together)
            if (isPresumedOn(member, home)) builder.note(member, move);
    }

    /// Returns the resource and all that must follow it by mandatory colocations.
    private Set<Primitive> withFollowers(Resource leader) {
        var together = new LinkedHashSet<Primitive>();
        var open = new ArrayDeque<>(leader.primitives());
        while (!open.isEmpty()) {
            Primitive next = open.poll();
            if (!together.add(next)) continue;
            for (Resource owner : next.lineage())
                for (Colocation colocation : context.constraints.withThis(owner))
                    if (colocation.score().isInfinity())
                        open.addAll(colocation.dependent().primitives());
        }
        return together;
    }

    /// Returns a service that would follow the resources `together` from their node, by a colocation that outweighs its stickiness.
    private Optional<Primitive> serviceDrawnAlong(Set<Primitive> together, Node home) {
        return colocationsWith(together)
                .flatMap(colocation ->
                        withFollowers(colocation.dependent()).stream()
                                .filter(it ->
                                        colocation.score().points()
                                                > Math.max(0, it.options().stickiness())))
                .filter(it -> wouldStay(it, home))
                .findFirst();
    }

    /// Returns the colocations in which one of the resources, or its group, is the primary.
    private Stream<Colocation> colocationsWith(Set<Primitive> primaries) {
        return primaries.stream()
                .flatMap(it -> it.lineage().stream())
                .flatMap(it -> context.constraints.withThis(it).stream());
    }

    /// Returns a service that a negative colocation would force off the node if the resources `together` moved there.
    private Optional<Primitive> serviceDrivenAway(Set<Primitive> together, Node node) {
        return colocationsWith(together)
                .filter(it -> it.score().isMinusInfinity())
                .flatMap(it -> it.dependent().primitives().stream())
                .filter(it -> wouldStay(it, node))
                .findFirst();
    }

    /// Whether the service [must keep running][#mustKeepRunning] on this node, and its own scores let it stay there.
    private boolean wouldStay(Primitive service, Node node) {
        return mustKeepRunning(service, node) && builder.isOpen(node, builder.scores(service));
    }

    /// Whether the locations that come from requests, time, health or node attributes favour the target.
    private boolean hasForcingLocation(Set<Primitive> together, Node home, Node target) {
        var nodeScores =
                together.stream()
                        .flatMap(it -> it.lineage().stream())
                        .distinct()
                        .flatMap(it -> context.constraints.locations(it).stream())
                        .filter(it -> !it.isStanding())
                        .flatMap(it -> it.nodeScores().stream())
                        .toList();
        return points(nodeScores, target) > points(nodeScores, home);
    }

    private static long points(List<Location.NodeScore> nodeScores, Node node) {
        return nodeScores.stream()
                .filter(it -> it.node() == node)
                .mapToLong(it -> it.score().points())
                .sum();
    }

    /// Returns the part of a node's score that comes from colocations with primaries, from holds and from failures. Finite
    /// colocations count, too: an IP address may follow a database by a finite score.
    private static long nonPreferencePoints(NodeScores scores, Node node) {
        return scores.contributions(node).stream()
                .filter(it ->
                        it.cause() == Cause.COLOCATION
                                || it.cause() == Cause.HOLD
                                || it.cause() == Cause.HISTORY)
                .mapToLong(it -> it.amount().points())
                .sum();
    }

    /// Whether this is a healthy service on the node that a move would stop, and that is protected from such a stop.
    /// Resources that can migrate, fence devices, connections and instances follow their scores.
    private boolean mustKeepRunning(Primitive service, Node node) {
        return isOutsideClonesAndBundles(service)
                && !service.isMigratable()
                && !service.isFenceDevice()
                && !service.isConnection()
                && !mayRelocate(service)
                && builder.nextRole(service) != Role.STOPPED
                && isPresumedOn(service, node);
    }

    /// Whether the resource runs on the node without failure, or has yet to be probed there, as after a clean-up.
    private boolean isPresumedOn(Primitive primitive, Node node) {
        var activity = situation.of(primitive);
        return !activity.failed()
                && (activity.isActive()
                        ? activity.active().equals(List.of(node))
                        : !activity.knownOn().contains(node));
    }

    /// Whether the primitive belongs to no clone and no bundle.
    private static boolean isOutsideClonesAndBundles(Primitive primitive) {
        return !(primitive.top() instanceof Clone) && !primitive.isBundled();
    }

    private static boolean mayRelocate(Resource resource) {
        return resource.meta("on-preference").filter("relocate"::equalsIgnoreCase).isPresent();
    }
}
