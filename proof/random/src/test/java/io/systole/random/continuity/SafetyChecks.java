package io.systole.random.continuity;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.random.promise.Promise;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.ClusterOptions.PlacementStrategy;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.transition.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Checks separation and capacity while a plan is carried out, in any order that the graph allows.
final class SafetyChecks {
    private final DocumentFacts facts;
    private final PlannedChanges changes;
    private final Consumer<Breach> found;
    private boolean endsBadly;

    SafetyChecks(DocumentFacts facts, PlannedChanges changes, Consumer<Breach> found) {
        this.facts = facts;
        this.changes = changes;
        this.found = found;
    }

    void check() {

        for (Primitive resource : facts.primitives())
            for (Colocation colocation : facts.constraints().withThis(resource))
                checkSeparation(colocation);
        if (facts.situation().inventory().options().placement() != PlacementStrategy.DEFAULT) {
            for (Node node : facts.situation().inventory().nodes()) checkCapacity(node);
        }
    }

    /// After [#check]: whether a node gains load and ends up with more than its capacity, or with resources that must be apart.
    boolean endsBadly() {
        return endsBadly;
    }

    /// The steps by which it arrives on the node: from the first one on it needs capacity there and may meet others.
    private List<Step> arrivals(Primitive resource, Node node) {
        var starts = new ArrayList<Step>();
        changes.find(resource, Task.START, node).ifPresent(starts::add);
        for (Step to : changes.all(resource, Task.MIGRATE_TO))
            if (to.meta("migrate_target").filter(node.name().value()::equals).isPresent())
                starts.add(to);
        return starts;
    }

    /// The steps after which it has left the node for good: stopped, or arrived elsewhere.
    private List<Step> goneFrom(Primitive resource, Node node) {
        var ends = new ArrayList<Step>();
        changes.find(resource, Task.STOP, node).ifPresent(ends::add);
        if (changes.includes(resource, Task.MIGRATE_TO, node))
            ends.addAll(changes.all(resource, Task.MIGRATE_FROM));
        changes.fencing(node).ifPresent(ends::add);
        return ends;
    }

    // ---- Apart.

    private final Set<String> reportedMeetings = new HashSet<>();

    private void checkSeparation(Colocation rule) {
        boolean always =
                rule.score().equals(Score.MINUS_INFINITY)
                        && rule.attribute().equals("#uname")
                        && rule.dependentRole() == Role.UNKNOWN
                        && rule.primaryRole() == Role.UNKNOWN;
        if (!always) return;
        for (Primitive one : primitives(rule.dependent()))
            for (Primitive other : primitives(rule.primary())) {
                if (one == other) continue;
                meets(one, other, rule);
                meets(other, one, rule);
            }
    }

    private static List<Primitive> primitives(Resource resource) {
        var all = new ArrayList<Primitive>();
        resource.forEachPrimitive(all::add);
        return all;
    }

    private void meets(Primitive newcomer, Primitive resident, Colocation rule) {
        for (Node node : facts.of(resident).active()) {
            if (facts.of(newcomer).active().contains(node)) {
                endsBadly |=
                        goneFrom(resident, node).isEmpty()
                                && changes.includes(newcomer, Task.START, node);
                continue;
            }
            if (goneFrom(resident, node).isEmpty()) {
                // It stays there: the placement decided so.
                endsBadly |= !arrivals(newcomer, node).isEmpty();
                continue;
            }
            for (Step arrival : arrivals(newcomer, node)) {
                if (goneFrom(resident, node).stream().anyMatch(it -> changes.isBefore(it, arrival)))
                    continue;
                if (reportedMeetings.add(newcomer.id() + " " + resident.id() + " " + node))
                    found.accept(
                            new Breach(
                                    Promise.APART,
                                    newcomer.id(),
                                    "may come to %s (%s) before %s has left it, against '%s'"
                                            .formatted(
                                                    node,
                                                    arrival.operation(),
                                                    resident.id(),
                                                    rule.id())));
            }
        }
    }

    // ---- Capacity.

    private record Arrival(Primitive resource, Step step) {}

    /// Checks only the way to the final placement, which may itself exceed the capacity (for unmanaged resources, say).
    ///
    /// Assumes the worst moment: a resource has just arrived, all others that may have arrived by then have done so, and only those
    /// that must have left are gone.
    private void checkCapacity(Node node) {
        if (node.utilization().isEmpty() || !facts.isReachable(node)) return;
        var residents = new ArrayList<Primitive>();
        var arrivals = new ArrayList<Arrival>();
        for (Primitive resource : facts.primitives()) {
            if (facts.of(resource).active().contains(node)) residents.add(resource);
            else
                arrivals(resource, node).stream()
                        .findFirst()
                        .ifPresent(step -> arrivals.add(new Arrival(resource, step)));
        }
        for (String kind : node.utilization().keySet()) {
            int capacity = amount(node.utilization(), kind);
            int now = residents.stream().mapToInt(it -> amount(it.utilization(), kind)).sum();
            int end = now;
            for (Primitive resident : residents)
                if (!goneFrom(resident, node).isEmpty())
                    end -= amount(resident.utilization(), kind);
            for (Arrival arrival : arrivals) end += amount(arrival.resource().utilization(), kind);
            var restarted =
                    residents.stream()
                            .filter(it ->
                                    changes.includes(it, Task.START, node)
                                            && !goneFrom(it, node).isEmpty())
                            .toList();
            int back = restarted.stream().mapToInt(it -> amount(it.utilization(), kind)).sum();
            int recovered =
                    restarted.stream()
                            .filter(it -> facts.of(it).failed())
                            .mapToInt(it -> amount(it.utilization(), kind))
                            .sum();
            boolean gains =
                    arrivals.stream().anyMatch(it -> amount(it.resource().utilization(), kind) > 0);
            endsBadly |= end + back > Math.max(capacity, gains || recovered > 0 ? 0 : now);
            for (Arrival last : arrivals) {
                if (amount(last.resource().utilization(), kind) == 0) continue;
                int load = now;
                for (Primitive resident : residents) {
                    boolean gone =
                            goneFrom(resident, node).stream()
                                    .anyMatch(it ->
                                            changes.isBefore(it, last.step())
                                                    || awaitsUrgent(last, it));
                    if (gone) load -= amount(resident.utilization(), kind);
                }
                for (Arrival other : arrivals) {
                    boolean there =
                            other.equals(last) || !changes.isBefore(last.step(), other.step());
                    if (there) load += amount(other.resource().utilization(), kind);
                }
                if (load > Math.max(capacity, Math.max(now, end)))
                    found.accept(
                            new Breach(
                                    Promise.CAPACITY,
                                    last.resource().id(),
                                    "comes to %s, which may then have to hold %s %d of %d"
                                            .formatted(node, kind, load, capacity)));
            }
        }
    }

    /// The departure can come only after a VM has left a host that shuts down or is evacuated. `docs/reference/limits.md` names this.
    private boolean awaitsUrgent(Arrival arrival, Step departure) {
        return changes.isBefore(arrival.step(), departure)
                && arrival.step().operation().equals(Task.MIGRATE_TO)
                && facts.home(arrival.resource())
                        .map(facts.situation()::of)
                        .filter(it -> it.shuttingDown() || it.isBeingEvacuated())
                        .isPresent();
    }

    static int amount(Map<String, String> amounts, String kind) {
        return io.systole.model.LenientParser.atLeast(amounts.getOrDefault(kind, "0"), 0);
    }
}
