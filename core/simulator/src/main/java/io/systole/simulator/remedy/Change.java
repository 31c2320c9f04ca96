package io.systole.simulator.remedy;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.simulator.Modification;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// The effect of a [Remedy] on a simulated copy of the cluster, mostly an edit of the CIB. [ChangeApplier] applies it.
public sealed interface Change {
    /// Returns the id of the configured constraint that this change deletes or modifies.
    default Optional<String> constraint() {
        return switch (this) {
            case WithoutConstraint it -> Optional.of(it.id());
            case OptionalOrder it -> Optional.of(it.id());
            case FiniteScore it -> Optional.of(it.id());
            case ConstraintEdit it -> Optional.of(it.id());
            case Meta _,
                    Parameter _,
                    OperationEdit _,
                    LastInGroup _,
                    NewConstraint _,
                    AmpleCapacity _,
                    WithoutOption _,
                    ResourceDefault _,
                    Option _,
                    Location _,
                    Move _,
                    CleanUp _,
                    Attribute _,
                    Capacity _,
                    FenceDevice _,
                    Events _,
                    Later _,
                    Continuity _ ->
                    Optional.empty();
        };
    }

    /// Sets a meta-attribute of a resource.
    record Meta(String resource, String name, String value) implements Change {}

    /// Sets a parameter of a resource's agent.
    record Parameter(String resource, String name, String value) implements Change {}

    /// Sets an attribute of an operation.
    ///
    /// @param id the id of the operation, which is created if there is none
    record OperationEdit(String resource, Task task, String id, String name, String value)
            implements Change {}

    /// Moves a member to the end of its group.
    record LastInGroup(String group, String member) implements Change {}

    /// Removes a cluster option.
    record WithoutOption(String name) implements Change {}

    record ResourceDefault(String name, String value) implements Change {}

    /// Sets a cluster option.
    record Option(String name, String value) implements Change {}

    record WithoutConstraint(String id) implements Change {}

    /// Gives a mandatory constraint a finite score.
    record FiniteScore(String id, Score score) implements Change {}

    /// Makes an ordering optional.
    record OptionalOrder(String id) implements Change {}

    /// Sets attributes of a constraint.
    record ConstraintEdit(String id, SortedMap<String, String> attributes) implements Change {}

    /// Adds a constraint, or replaces the one with its id.
    record NewConstraint(Element element) implements Change {}

    /// Adds a location constraint, or replaces the one with the same id.
    record Location(String id, String resource, NodeName node, Score score, Role role)
            implements Change {}

    /// Moves a resource to a node, by a preference that is removed again when the resource has arrived.
    ///
    /// @param isLive false if the resource is to move by stop and start
    record Move(String resource, NodeName node, boolean isLive) implements Change {}

    /// Clears failures. A resource whose last operation has failed is assumed to be stopped.
    record CleanUp(String resource, List<NodeName> nodes) implements Change {}

    /// Sets a node attribute.
    record Attribute(NodeName node, String name, String value) implements Change {}

    /// Sets a value of a node's utilization.
    record Capacity(NodeName node, String name, long amount) implements Change {}

    /// Gives the nodes unlimited capacity, in place of values that only the administrator knows.
    record AmpleCapacity(List<NodeName> nodes, List<String> names) implements Change {}

    /// Adds a placeholder for a fence device that the administrator has yet to configure.
    record FenceDevice() implements Change {
        static final String ID = "new-fence-device";
    }

    /// Applies simulated events, such as the return of a node.
    record Events(List<Modification> events) implements Change {}

    /// Advances the time of the simulation.
    record Later(Instant time) implements Change {}

    /// Switches to the policy `continuity`.
    record Continuity() implements Change {}
}
