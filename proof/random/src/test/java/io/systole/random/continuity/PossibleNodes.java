package io.systole.random.continuity;

import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.ClusterOptions.HealthStrategy;
import io.systole.scheduler.facts.inventory.ClusterOptions.PlacementStrategy;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.facts.situation.ScoreChange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Whether another node can run a resource, decided from the document and independently of the scheduler.
///
/// Answers only for standalone resources that need not run with others. A node is possible if it is healthy, nothing speaks
/// against it, no resource that must be avoided is or arrives there, and there is enough capacity beside all that are or arrive
/// there.
final class PossibleNodes {
    private final DocumentFacts facts;
    private final PlannedChanges changes;

    PossibleNodes(DocumentFacts facts, PlannedChanges changes) {
        this.facts = facts;
        this.changes = changes;
    }

    List<Node> of(Primitive resource) {
        var options = facts.situation().inventory().options();
        boolean isStandalone =
                resource.parent().isEmpty()
                        && !resource.isBundled()
                        && resource.launcher().isEmpty()
                        && resource.launched().isEmpty()
                        && options.symmetric()
                        && options.health().strategy() == HealthStrategy.NONE;
        if (!isStandalone || rules(resource).stream().anyMatch(it -> !it.score().isMinusInfinity()))
            return List.of();
        return facts.situation().inventory().nodes().stream()
                .filter(Node::isClusterNode)
                .filter(node -> isPossible(resource, node))
                .toList();
    }

    private boolean isPossible(Primitive resource, Node node) {
        var condition = facts.situation().of(node);
        boolean isHealthy =
                condition.isUsable()
                        && condition.isClean()
                        && !condition.maintenance()
                        && facts.isReachable(node);
        return isHealthy
                && !facts.of(resource).unfit().isIncompatible(node)
                && !isDiscouraged(resource, node)
                && !meetsAvoidedResource(resource, node)
                && hasCapacity(resource, node);
    }

    private boolean isDiscouraged(Primitive resource, Node node) {
        int threshold = resource.options().migrationThreshold();
        if (threshold > 0 && facts.situation().failCount(resource, node) >= threshold) return true;
        if (facts.of(resource).migrations().avoided().stream().anyMatch(it -> it.target() == node))
            return true;
        for (ScoreChange change : facts.situation().scoreChanges())
            if (change.resource() == resource) return true;
        for (Location location : facts.constraints().locations(resource)) {
            for (var preference : location.nodeScores())
                if (preference.node() == node && preference.score().isNegative()) return true;
            boolean isExclusive = location.discovery() == ResourceDiscovery.EXCLUSIVE;
            if (isExclusive) return true;
        }
        return false;
    }

    private Set<Colocation> rules(Primitive resource) {
        var rules = new LinkedHashSet<Colocation>();
        rules.addAll(facts.constraints().withThis(resource));
        rules.addAll(facts.constraints().thisWith(resource));
        rules.removeIf(it -> it.score().equals(Score.ZERO));
        return rules;
    }

    private boolean meetsAvoidedResource(Primitive resource, Node node) {
        for (Colocation rule : rules(resource)) {
            Resource other = rule.primary() == resource ? rule.dependent() : rule.primary();
            var parts = new ArrayList<Primitive>();
            other.forEachPrimitive(parts::add);
            if (parts.stream().anyMatch(part -> isOrArrivesOn(part, node))) return true;
        }
        return false;
    }

    private boolean hasCapacity(Primitive resource, Node node) {
        if (facts.situation().inventory().options().placement() == PlacementStrategy.DEFAULT)
            return true;
        for (String kind : resource.utilization().keySet()) {
            int free = SafetyChecks.amount(node.utilization(), kind);
            for (Primitive other : facts.primitives())
                if (other != resource && isOrArrivesOn(other, node))
                    free -= SafetyChecks.amount(other.utilization(), kind);
            if (free < SafetyChecks.amount(resource.utilization(), kind)) return false;
        }
        return true;
    }

    private boolean isOrArrivesOn(Primitive resource, Node node) {
        if (facts.of(resource).active().contains(node)) return true;
        String name = node.name().value();
        return changes.includes(resource, Task.START, node)
                || changes.all(resource, Task.MIGRATE_TO).stream()
                        .anyMatch(step ->
                                step.meta("migrate_target").filter(name::equals).isPresent());
    }
}
