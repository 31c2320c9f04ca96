package io.systole.control.request.change;

import io.systole.control.assessment.why.Answers;
import io.systole.control.cluster.quorum.ShutdownSafety;
import io.systole.control.cluster.view.HostState;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.storage.Replication;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The reason why a [Request] would not work, or would do harm. `RefusalText` words it.
public sealed interface RequestRefusal {
    /// A reason that is no more than its sentences.
    record Stated(String text) implements RequestRefusal {}

    /// The scheduler would decide otherwise than requested.
    record Explained(Answers answers) implements RequestRefusal {}

    /// @param hosts searches the remedies, so call it only to show them
    record HostsBlocked(Supplier<Map<NodeName, HostState.Blocked>> hosts)
            implements RequestRefusal {}

    /// The drained hosts have the last current copy of some storage.
    record LastCopy(Replication copy) implements RequestRefusal {}

    /// The quorum needs the host, or may need it.
    record HostNeeded(NodeName host, ShutdownSafety shutdown) implements RequestRefusal {}

    record Both(RequestRefusal first, RequestRefusal second) implements RequestRefusal {}

    static Optional<RequestRefusal> of(String text) {
        return Optional.of(new Stated(text));
    }

    default RequestRefusal followedBy(String text) {
        return new Both(this, new Stated(text));
    }
}
