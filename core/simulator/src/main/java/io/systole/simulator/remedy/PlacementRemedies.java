package io.systole.simulator.remedy;

import static io.systole.simulator.remedy.RemedyFinder.provided;
import static io.systole.simulator.remedy.RemedyFinder.when;

import io.systole.model.NodeName;
import io.systole.model.Score;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.explain.NodeRating;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.scheduler.result.explain.Reason;
import io.systole.simulator.remedy.Remedy.Harm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.stream.Stream;

/// Proposes the remedies that bring a resource to a node, keep it there, or make room for it. Used by [RemedyFinder].
///
/// `when(condition, remedies)` proposes remedies only if the condition holds. `provided(text, remedies)` adds a condition
/// for the operator to check.
final class PlacementRemedies {
    /// The most targets or VMs for which a move is proposed, because each proposal costs a simulation.
    private static final int MOST_ALIKE = 2;

    private final ConfiguredIds configured;
    private final RemedyFactory remedies;
    private final Explanation plan;
    private final Goal goal;

    PlacementRemedies(ConfiguredIds configured, Explanation plan, Goal goal) {
        this.configured = configured;
        this.remedies = new RemedyFactory(configured);
        this.plan = plan;
        this.goal = goal;
    }

    /// Proposes remedies that make the resource prefer `node` to a rival node with the score `other`. If the resource runs
    /// on `node`, they are a stickiness 100 points above that score, or a pin if the goal names a node. Otherwise they are
    /// a move, or a pin.
    Stream<Remedy> prefer(String resource, NodeName node, Score other) {
        var currentNodes =
                plan.outcomes(resource).stream().flatMap(it -> it.before().stream()).toList();
        // A pin normally ranks as a concession. One to the present node ranks as a mere setting.
        if (currentNodes.contains(node))
            return Stream.concat(
                    when(
                            goal instanceof Goal.RunsOn,
                            remedies.pin(resource, node).map(it -> it.as(Harm.SETTING))),
                    remedies.meta(
                            resource,
                            "resource-stickiness",
                            Score.of(Math.max(0, other.points()) + 100L).toString(),
                            Harm.SETTING));
        return Stream.concat(
                when(!currentNodes.isEmpty(), move(resource, node)),
                withCaveatAfterFailure(resource, node, remedies.pin(resource, node)));
    }

    Stream<Remedy> move(String resource, NodeName node) {
        return withCaveatAfterFailure(
                resource, node, remedies.move(resource, node, canMigrate(resource)));
    }

    /// Adds a condition to the moves after a failed migration, because a simulation can't show whether it would fail again.
    /// The condition names the failure on this target or, if no migration has succeeded since, a failure on another target.
    private Stream<Remedy> withCaveatAfterFailure(
            String resource, NodeName node, Stream<Remedy> moves) {
        var failed =
                plan.observation().primitives().stream()
                        .filter(it -> it.id().equals(resource))
                        .flatMap(it -> it.failedMigrations().stream())
                        .filter(it -> it.to().equals(node) || !it.hasMigratedSince())
                        .max(Comparator.comparing(it -> it.to().equals(node)));
        if (failed.isEmpty()) return moves;
        String error = failed.get().error().orElse("see `systole history %s`".formatted(resource));
        return provided(
                "if the cause of its failed migration to %s no longer applies (%s)"
                        .formatted(failed.get().to(), error),
                moves);
    }

    /// Proposes to wait for the next migration attempt, or a move that is not live if the attempts are used up.
    ///
    /// @param recurs whether the next attempt is known to fail, too
    Stream<Remedy> afterFailure(Reason.MigrationFailed failed, boolean recurs) {
        boolean isHopeless =
                plan.observation().primitives().stream()
                        .anyMatch(
                                it -> it.id().equals(failed.resource()) && it.hasUsedUpAttempts());
        return isHopeless
                ? provided(
                        "if it can't be made to migrate live",
                        remedies.move(failed.resource(), failed.node(), /* isLive= */ false))
                : when(!recurs, RemedyFactory.waitUntil(failed.until()));
    }

    private boolean canMigrate(String resource) {
        return plan.outcomes(configured.resources().movableId(resource).orElse(resource)).stream()
                .allMatch(Outcome::canMigrate);
    }

    Stream<Remedy> moveAway(String resource, NodeName from) {
        return targets(resource, from).limit(MOST_ALIKE).flatMap(node -> move(resource, node));
    }

    /// Returns the other nodes on which the resource could run. A group or clone has one choice of node for each of its
    /// primitives, and only the first is used.
    private Stream<NodeName> targets(String resource, NodeName from) {
        return plan.choices(resource).stream()
                .limit(1)
                .flatMap(it -> it.standings().stream())
                .filter(it -> it.isPossible() && !it.node().equals(from))
                .map(NodeRating::node);
    }

    /// Proposes two ways to make room on the node. One is to move a VM to the host with the most room; the smallest VMs that free
    /// enough capacity are chosen. The other is to raise the node's capacity.
    Stream<Remedy> makeRoom(NodeName node, Reason.Shortage lack) {
        long missing = (long) lack.needed() - lack.free();
        var used = new HashMap<NodeName, Long>();
        var movableVms = new ArrayList<String>();
        for (Outcome it : plan.outcomes()) {
            long need = configured.need(it.name(), lack.what());
            for (NodeName host : it.after()) used.merge(host, need, Long::sum);
            if (need >= missing
                    && it.canMigrate()
                    && it.before().contains(node)
                    && it.after().contains(node)) movableVms.add(it.name());
        }
        Comparator<NodeName> byRoom =
                Comparator.comparingLong(host ->
                        configured.capacity(host, lack.what()) - used.getOrDefault(host, 0L));
        var moves =
                movableVms.stream()
                        .sorted(Comparator.comparingLong(it -> configured.need(it, lack.what())))
                        .limit(MOST_ALIKE)
                        .flatMap(it ->
                                targets(it, node).max(byRoom).stream()
                                        .flatMap(target -> move(it, target)));
        // A capacity that a resource agent sets would be overwritten, so raising it is not
        // proposed.
        return Stream.concat(
                moves,
                when(
                        !configured.isCapacityWritten(lack.what()),
                        remedies.capacity(node, lack.what(), missing)));
    }
}
