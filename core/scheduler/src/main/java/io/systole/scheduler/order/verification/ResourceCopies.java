package io.systole.scheduler.order.verification;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Indexes the *copies* of all resources for plan verification. A copy is a resource on one node where it runs or will run,
/// with the steps of the graph that start, stop or migrate it there.
final class ResourceCopies {
    /// One resource on one node. Instances of an anonymous clone differ only in their nodes.
    static final class Copy {
        final Primitive resource;
        final Node node;

        /// The role before the transition. A resource that may be on the node counts as started.
        private final Role role;

        private final Map<TaskName, Step> steps = new HashMap<>(4);
        private Optional<Step> arrival = Optional.empty();
        private Optional<Step> departure = Optional.empty();

        private Copy(Primitive resource, Node node, Role role) {
            this.resource = resource;
            this.node = node;
            this.role = role;
        }

        /// Whether the copy runs before the transition or, if `promoted`, is promoted.
        boolean isUp(boolean promoted) {
            return promoted ? role == Role.PROMOTED : role != Role.STOPPED;
        }

        /// Returns the step that starts the copy or, if `promoted`, promotes it.
        Optional<Step> up(boolean promoted) {
            return Optional.ofNullable(steps.get(promoted ? Task.PROMOTE : Task.START));
        }

        /// Returns the step that stops the copy or, if `promoted`, ends its promotion. The stop that cleans up after a
        /// migration doesn't count.
        Optional<Step> down(boolean promoted) {
            if (promoted && steps.containsKey(Task.DEMOTE))
                return Optional.of(steps.get(Task.DEMOTE));
            return Optional.ofNullable(steps.get(Task.STOP)).filter(_ -> departure.isEmpty());
        }

        /// Returns the `migrate_to` during which the resource begins to run here.
        Optional<Step> arrival() {
            return arrival;
        }

        /// Returns the `migrate_from` that confirms that the resource has left.
        Optional<Step> departure() {
            return departure;
        }
    }

    private record Place(String name, Node node) {}

    private final Map<String, Primitive> resources = new HashMap<>();
    private final Map<String, Node> nodes = new HashMap<>();
    private final Map<Place, Copy> copies = new LinkedHashMap<>();
    private final Map<String, List<Copy>> byConfiguredId = new HashMap<>();
    private final Map<String, Step> fencing = new HashMap<>();

    ResourceCopies(Situation situation, TransitionGraph graph) {
        for (Node node : situation.nodes()) nodes.put(node.name().value(), node);
        for (Primitive primitive : situation.primitives()) {
            resources.putIfAbsent(name(primitive), primitive);
            var activity = situation.of(primitive);
            for (Node node : activity.active()) obtainCopy(primitive, node, activity.role());
            for (Node node : activity.migration().possibleNodes())
                obtainCopy(primitive, node, Role.STARTED);
        }
        graph.steps().forEach(this::add);
    }

    private void add(Step step) {
        Optional<String> node = step.target().map(Step.Target::name);
        switch (step.operation()) {
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE ->
                    obtainCopy(step, node).ifPresent(it -> it.steps.put(step.operation(), step));
            case Task.MIGRATE_TO ->
                    obtainCopy(step, step.meta("migrate_target"))
                            .ifPresent(it -> it.arrival = Optional.of(step));
            case Task.MIGRATE_FROM ->
                    obtainCopy(step, step.meta("migrate_source"))
                            .ifPresent(it -> it.departure = Optional.of(step));
            default -> {
                if (step.isFencing() && !step.isUnfencing())
                    node.ifPresent(it -> fencing.put(it, step));
            }
        }
    }

    /// Returns the copy of the step's resource on the node. A copy that is first named by a step is stopped before the
    /// transition.
    private Optional<Copy> obtainCopy(Step step, Optional<String> node) {
        return resourceOf(step)
                .flatMap(resource ->
                        node.map(nodes::get).map(it -> obtainCopy(resource, it, Role.STOPPED)));
    }

    /// Returns the copy, and creates it with this role if it is new.
    private Copy obtainCopy(Primitive resource, Node node, Role role) {
        return copies.computeIfAbsent(
                new Place(name(resource), node),
                _ -> {
                    var copy = new Copy(resource, node, role);
                    byConfiguredId
                            .computeIfAbsent(Requirements.idOf(resource), _ -> new ArrayList<>(2))
                            .add(copy);
                    return copy;
                });
    }

    /// Returns the name that steps use for the resource.
    private static String name(Primitive resource) {
        return resource.isUnique() ? resource.id() : resource.baseId();
    }

    /// Returns the step's resource. For an anonymous clone that is the instance on the step's node, or else the first.
    Optional<Primitive> resourceOf(Step step) {
        if (step.resource().isEmpty()) return Optional.empty();
        String id = step.resource().orElseThrow().id();
        return step.target()
                .map(target -> nodes.get(target.name()))
                .map(node -> copies.get(new Place(id, node)))
                .map(copy -> copy.resource)
                .or(() -> Optional.ofNullable(resources.get(id)));
    }

    Collection<Copy> all() {
        return copies.values();
    }

    List<Copy> of(String configuredId) {
        return byConfiguredId.getOrDefault(configuredId, List.of());
    }

    Optional<Step> fencing(Node node) {
        return Optional.ofNullable(fencing.get(node.name().value()));
    }
}
