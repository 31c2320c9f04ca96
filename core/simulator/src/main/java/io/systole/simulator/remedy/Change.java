package io.systole.simulator.remedy;

import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.simulator.Modification;
import java.time.Instant;
import java.util.List;

/// What a remedy changes in a copy of the cluster. [ChangedDocument] applies it.
public sealed interface Change {
    record Meta(String resource, String name, String value) implements Change {}

    record ResourceDefault(String name, String value) implements Change {}

    record Option(String name, String value) implements Change {}

    record WithoutConstraints(List<String> ids) implements Change {}

    record OptionalOrder(String id) implements Change {}

    /// Replaces a constraint with the same id.
    record Location(String id, String resource, NodeName node, Score score, Role role)
            implements Change {}

    /// A preference that is removed again when the resource has arrived.
    record Move(String resource, NodeName node, boolean isLive) implements Change {}

    /// Forgets failures. What has failed last is taken to be stopped.
    record CleanUp(String resource, NodeName node) implements Change {}

    record Attribute(NodeName node, String name, String value) implements Change {}

    record Capacity(NodeName node, String name, long amount) implements Change {}

    record FenceDevice() implements Change {
        static final String ID = "new-fence-device";
    }

    record Events(List<Modification> events) implements Change {}

    record Later(Instant time) implements Change {}

    record Continuity() implements Change {}
}
