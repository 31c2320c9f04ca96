package io.systole.random.continuity;

import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a running resource depends on, by mandatory symmetric orderings and by its position in a group.
///
/// Of a clone it needs the instance on its own node or, if there is none, any that runs. Of a set with `require-all=false` it needs
/// enough members.
final class ResourceDependencies {
    /// At least so many of these resources must be up.
    record Need(String by, List<Primitive> of, int atLeast) {
        Need {
            of = List.copyOf(of);
        }
    }

    private final DocumentFacts facts;

    ResourceDependencies(DocumentFacts facts) {
        this.facts = facts;
    }

    List<Need> of(Primitive resource) {
        var needs = new ArrayList<Need>();
        for (Ordering ordering : facts.constraints().orderings()) {
            switch (ordering) {
                case Ordering.Pair(var id, var first, var then, var force) -> {
                    if (force == Force.MANDATORY
                            && isStartOrPromote(first)
                            && concerns(then, resource))
                        needs.addAll(needsFrom(id, first, resource));
                }
                case Ordering.AtLeast(var id, _, var minimum, var firsts, var thens, var force) -> {
                    if (force != Force.MANDATORY) continue;
                    if (thens.stream().anyMatch(then -> concerns(then, resource)))
                        needs.add(new Need(id, all(firsts), minimum));
                }
            }
        }
        for (Resource at = resource; at.parent().isPresent(); at = at.parent().get()) {
            if (at instanceof Primitive member
                    && at.parent().get() instanceof Group group
                    && group.isOrdered()) {
                for (Primitive earlier : group.members()) {
                    if (earlier == member) break;
                    needs.add(new Need(group.id(), List.of(earlier), 1));
                }
            }
        }
        return needs;
    }

    boolean isMinimum(Need need) {
        return facts.constraints().orderings().stream()
                .anyMatch(it ->
                        it instanceof Ordering.AtLeast && it.constraintId().equals(need.by()));
    }

    /// The clones of which it needs a promoted instance.
    List<Resource> promotedFor(Primitive resource) {
        var clones = new ArrayList<Resource>();
        for (Ordering ordering : facts.constraints().orderings())
            if (ordering instanceof Ordering.Pair(_, var first, var then, var force)
                    && force == Force.MANDATORY
                    && first.task().equals(Task.PROMOTE)
                    && concerns(then, resource)) clones.add(first.resource());
        return clones;
    }

    private static boolean isStartOrPromote(Event event) {
        return event.task().equals(Task.START) || event.task().equals(Task.PROMOTE);
    }

    private static boolean concerns(Event then, Primitive resource) {
        return isStartOrPromote(then)
                && (then.resource() == resource || then.resource().isAncestorOf(resource));
    }

    private List<Primitive> all(List<Event> firsts) {
        var all = new ArrayList<Primitive>();
        for (Event event : firsts) {
            var members = new ArrayList<Primitive>();
            event.resource().forEachPrimitive(members::add);
            if (!members.isEmpty()) all.add(members.getLast());
        }
        return all;
    }

    private List<Need> needsFrom(String id, Event first, Primitive resource) {
        return switch (first.resource()) {
            case Primitive primitive -> List.of(new Need(id, List.of(primitive), 1));
            case Group group ->
                    group.members().stream()
                            .map(member -> new Need(id, List.of(member), 1))
                            .toList();
            case Clone clone -> needsFromClone(id, clone, resource);
            case Bundle bundle -> {
                var containers = bundle.replicas().stream().map(Bundle.Replica::container).toList();
                yield containers.isEmpty()
                        ? List.of()
                        : List.of(new Need(id, running(containers), 1));
            }
        };
    }

    /// During a migration it needs instances on both nodes.
    private List<Need> needsFromClone(String id, Clone clone, Primitive resource) {
        var needs = new ArrayList<>(needsFromClone(id, clone, facts.home(resource)));
        facts.of(resource)
                .halfDone()
                .ifPresent(move ->
                        needs.addAll(needsFromClone(id, clone, Optional.of(move.target()))));
        return needs;
    }

    private List<Need> needsFromClone(String id, Clone clone, Optional<Node> home) {
        for (Resource instance : clone.children()) {
            var members = new ArrayList<Primitive>();
            instance.forEachPrimitive(members::add);
            boolean beside =
                    home.isPresent()
                            && !members.isEmpty()
                            && members.stream().allMatch(member -> isOn(member, home.get()));
            // It uses what there is of an incomplete instance on its node.
            for (Primitive member : members)
                if (!beside
                        && facts.of(member).failed()
                        && home.filter(it -> isOn(member, it)).isPresent())
                    return List.of(new Need(id, List.of(member), 1));
            if (beside) return members.stream().map(it -> new Need(id, List.of(it), 1)).toList();
        }
        // An instance of a group serves only if its last member runs.
        var all = new ArrayList<Primitive>();
        for (Resource instance : clone.children()) {
            var members = new ArrayList<Primitive>();
            instance.forEachPrimitive(members::add);
            if (!members.isEmpty()) all.add(members.getLast());
        }
        var running = running(all);
        if (all.isEmpty()) return List.of();
        return List.of(new Need(id, running.isEmpty() ? all : running, 1));
    }

    private boolean isOn(Primitive member, Node node) {
        return facts.of(member).active().contains(node);
    }

    private List<Primitive> running(List<Primitive> all) {
        return all.stream().filter(facts::runs).toList();
    }
}
