package io.systole.http.feed;

import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.HostStatus.DrainStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.assessment.status.ServiceStatus;
import io.systole.control.cluster.load.HostLoad;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/// A change in the cluster, as `/v1/events` reports it.
public sealed interface Event {
    /// Returns the record that is written as JSON.
    default Object data() {
        return this;
    }

    /// Returns the type of [#data] for a class of events. An event with a component named `data` overrides that method by
    /// its accessor, so the component is written without a wrapper.
    static Class<?> dataType(Class<?> event) {
        RecordComponent first = event.getRecordComponents()[0];
        return first.getName().equals("data") ? first.getType() : event;
    }

    /// Returns the name that a class of events has in the stream.
    static String name(Class<?> event) {
        return event == Decided.class ? "decision" : event.getSimpleName().toLowerCase(Locale.ROOT);
    }

    /// The status without its hosts and resources. It is the last event for each version of the CIB.
    ///
    /// @param index the version of the CIB
    record State(
            String index,
            Instant at,
            String cluster,
            Optional<NodeName> dc,
            boolean quorum,
            boolean settled,
            Policy policy,
            Protection protection,
            List<HostLoad> loads,
            List<ServiceStatus> services,
            List<TaskFailure> failures)
            implements Event {
        static State of(ClusterStatus status) {
            return new State(
                    status.index(),
                    status.at(),
                    status.cluster(),
                    status.dc(),
                    status.quorum(),
                    status.settled(),
                    status.policy(),
                    status.protection(),
                    status.loads(),
                    status.services(),
                    status.failures());
        }
    }

    record Host(HostStatus data) implements Event {}

    record Resource(PlacedResource data) implements Event {}

    /// A host or a resource is no longer in the configuration.
    record Removed(Optional<NodeName> host, Optional<String> resource) implements Event {}

    record Drain(NodeName host, HostStatus.State state, Optional<DrainStatus> drain)
            implements Event {}

    /// @param changes line by line
    record Configuration(String index, List<String> changes) implements Event {}

    /// A decision has moved a resource, or further details of its moves are known.
    record Decided(Decision data) implements Event {}

    record Fencing(PastFencing data) implements Event {}

    /// A message for operators, as a sentence.
    record News(Instant at, String sentence) implements Event {}

    /// The progress of a live migration. This event is soon outdated, so it has no id from which a client could resume.
    ///
    /// @param share how much of the memory is copied, from 0 to 1
    /// @param rate in bytes per second
    /// @param left the estimated seconds to the end
    /// @param round QEMU's iteration, once the first pass over the memory is over
    /// @param throttle by how many percent the guest's CPUs are slowed down
    record Progress(
            String resource,
            Optional<Double> share,
            OptionalLong rate,
            OptionalLong left,
            OptionalLong round,
            OptionalLong throttle)
            implements Event {}
}
