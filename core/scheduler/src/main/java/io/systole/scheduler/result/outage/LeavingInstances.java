package io.systole.scheduler.result.outage;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the clone instances and bundle replicas that stop on a drained node while others keep running. These are not reported as
/// outages.
///
/// The stop remains an outage if it interrupts another resource, or if the instance is promoted and no other instance is
/// promoted already.
record LeavingInstances(Situation situation, Assignment assignment, PlanEffects effects) {

    /// Returns the interrupted resources that only leave a drained node.
    Set<Primitive> among(List<Interruption> interruptions) {
        Map<Primitive, Interruption> candidates = new LinkedHashMap<>();
        for (Interruption interruption : interruptions)
            if (isCandidate(interruption)) candidates.put(interruption.resource(), interruption);
        // A candidate that causes an outage is removed. Its own stop is then an outage, too, which
        // may remove further candidates. So repeat until nothing changes.
        while (candidates
                .keySet()
                .removeAll(causingOtherInterruptions(candidates, interruptions))) {}
        return new LinkedHashSet<>(candidates.keySet());
    }

    /// Returns all resources in the chains of causes of the outages, which are the interruptions of all but the candidates.
    private static Set<Primitive> causingOtherInterruptions(
            Map<Primitive, Interruption> candidates, List<Interruption> interruptions) {
        var causes = new LinkedHashSet<Primitive>();
        for (Interruption interruption : interruptions)
            if (!candidates.containsKey(interruption.resource()))
                causes.addAll(interruption.cause().chain());
        return causes;
    }

    /// Whether the interruption is a candidate: a redundant instance stops on a healthy host that is being emptied, and
    /// neither a failure nor a request for its stop is the cause.
    private boolean isCandidate(Interruption interruption) {
        Primitive resource = interruption.resource();
        // For a resource inside a bundle, the host of its container counts.
        Node host =
                interruption
                        .from()
                        .launcher()
                        .filter(_ -> interruption.from().isInsideBundle())
                        .flatMap(situation::currentNode)
                        .orElse(interruption.from());
        var hostCondition = situation.of(host);
        boolean emptied = hostCondition.standby() || hostCondition.shuttingDown();
        return emptied
                && hostCondition.online()
                && !effects.isFenced(host)
                && !interruption.cause().kind().isForced()
                && !interruption.cause().kind().isRequested()
                && isRedundant(resource);
    }

    /// Whether another instance of the anonymous clone, or another replica of the bundle, keeps running.
    private boolean isRedundant(Primitive resource) {
        if (resource.top() instanceof Clone clone)
            return !clone.isUnique() && othersKeepRunning(resource, clone);
        return resource.topIncludingBundle() instanceof Bundle bundle
                && bundle.replicas().stream()
                        .map(Bundle.Replica::container)
                        .anyMatch(it ->
                                situation.of(it).isActive() && effects.interruption(it).isEmpty());
    }

    private boolean othersKeepRunning(Primitive resource, Clone clone) {
        boolean needsPromoted = assignment.currentRole(resource) == Role.PROMOTED;
        return clone.primitives().stream()
                .filter(it -> it != resource && it.baseId().equals(resource.baseId()))
                .filter(it -> situation.of(it).isActive() && !situation.of(it).failed())
                .filter(it -> !needsPromoted || assignment.currentRole(it) == Role.PROMOTED)
                .filter(it -> !needsPromoted || assignment.nextRole(it) == Role.PROMOTED)
                .anyMatch(it -> effects.interruption(it).isEmpty());
    }
}
