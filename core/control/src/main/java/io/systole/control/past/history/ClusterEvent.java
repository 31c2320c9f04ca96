package io.systole.control.past.history;

import io.systole.cib.status.FailedCheck;
import io.systole.control.past.trace.HostEvent;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.util.List;

/// An event that is shown to the operator as it happens, such as a drain, a migration or a failure. [ClusterEventFinder] finds them.
public sealed interface ClusterEvent {
    /// An event of one resource. The `reason` of a failure is empty if the agent has given none.
    sealed interface OfResource extends ClusterEvent {
        String resource();

        /// Returns the hosts on which the resource starts, stops or changes its role, or between which it migrates.
        default List<NodeName> hosts() {
            return switch (this) {
                case MigrationBegan it -> List.of(it.source(), it.target());
                case MigrationFailed it -> List.of(it.source(), it.target());
                case Arrived it -> List.of(it.host());
                case FoundRunning it -> List.of(it.host());
                case Started it -> List.of(it.host());
                case Stopped it -> List.of(it.host());
                case Promoted it -> List.of(it.host());
                case Demoted it -> List.of(it.host());
                case CopyRemoved it -> List.of(it.host());
                case ArrivalFailed it -> List.of(it.host());
                case OperationFailed it -> List.of(it.host());
                case MonitorFailed it -> List.of(it.host());
                case AlarmRefuted it -> List.of(it.host());
                case CheckFailed it -> List.of(it.check().host());
                case MigrationExplained _, ReportEnded _ -> List.of();
            };
        }
    }

    record DrainBegan(NodeName host) implements ClusterEvent {}

    record DrainEnded(NodeName host) implements ClusterEvent {}

    record MembershipChanged(NodeName host, HostEvent.Kind what) implements ClusterEvent {}

    /// Resources have gone down with their host, which was lost or fenced.
    ///
    /// @param awaitsFencing whether their recovery can begin only after the host is fenced
    record WentDown(NodeName host, List<String> resources, boolean awaitsFencing)
            implements ClusterEvent {}

    record MigrationBegan(String resource, NodeName source, NodeName target)
            implements OfResource {}

    record Arrived(String resource, NodeName host) implements OfResource {}

    /// A probe has found the resource on the target of a migration.
    record FoundRunning(String resource, NodeName host) implements OfResource {}

    record Started(String resource, NodeName host) implements OfResource {}

    record Stopped(String resource, NodeName host) implements OfResource {}

    /// The incomplete domain on the target of a failed migration has been stopped.
    record CopyRemoved(String resource, NodeName host) implements OfResource {}

    record Promoted(String resource, NodeName host) implements OfResource {}

    record Demoted(String resource, NodeName host) implements OfResource {}

    record MigrationFailed(String resource, NodeName source, NodeName target, String reason)
            implements OfResource {}

    /// The hypervisor's error, which comes after the failure.
    record MigrationExplained(String resource, String error) implements OfResource {}

    /// The second half of a migration, `migrate_from`, has failed on the target.
    record ArrivalFailed(String resource, NodeName host, String reason) implements OfResource {}

    /// @param task a start, stop, promote or demote
    record OperationFailed(String resource, NodeName host, Task task, String reason)
            implements OfResource {}

    record MonitorFailed(String resource, NodeName host, String reason) implements OfResource {}

    /// The repetition of a failed monitor has succeeded, so the failure was a false alarm.
    record AlarmRefuted(String resource, NodeName host) implements OfResource {}

    /// The service in a VM has failed its service check.
    record CheckFailed(FailedCheck check) implements OfResource {
        @Override
        public String resource() {
            return check.resource();
        }
    }

    /// A VM is no longer unhealthy: its service check has passed, the VM starts again, or an operator has dismissed the failure.
    record ReportEnded(String resource) implements OfResource {}

    default String message() {
        return switch (this) {
            case DrainBegan(var host) -> host + " is being drained.";
            case DrainEnded(var host) -> host + " is back in service.";
            case MembershipChanged(var host, var what) -> host + describe(what);
            case WentDown(var host, var resources, var awaitsFencing) ->
                    "%s went down with %s.".formatted(String.join(", ", resources), host)
                            + (awaitsFencing
                                    ? " The recovery waits until it is fenced: `systole fence status`."
                                    : "");
            case MigrationBegan(var resource, var source, var target) ->
                    "%s migrates from %s to %s.".formatted(resource, source, target);
            case Arrived(var resource, var host) ->
                    "%s has arrived on %s.".formatted(resource, host);
            case FoundRunning(var resource, var host) ->
                    "%s was found running on %s.".formatted(resource, host);
            case Started(var resource, var host) ->
                    "%s is started on %s.".formatted(resource, host);
            case Stopped(var resource, var host) ->
                    "%s is stopped on %s.".formatted(resource, host);
            case CopyRemoved(var resource, var host) ->
                    "The incomplete copy of %s on %s is removed.".formatted(resource, host);
            case Promoted(var resource, var host) ->
                    "%s is promoted on %s.".formatted(resource, host);
            case Demoted(var resource, var host) ->
                    "%s is demoted on %s.".formatted(resource, host);
            case MigrationFailed(var resource, var source, var target, var reason) ->
                    "%s could not migrate from %s to %s%s."
                            .formatted(resource, source, target, cause(reason));
            case MigrationExplained(var resource, var error) ->
                    "The hypervisor reports about %s: %s.".formatted(resource, error);
            case ArrivalFailed(var resource, var host, var reason) ->
                    "%s could not finish its migration to %s%s."
                            .formatted(resource, host, cause(reason));
            case OperationFailed(var resource, var host, var task, var reason) ->
                    "%s could not %s on %s%s.".formatted(resource, task, host, cause(reason));
            case MonitorFailed(var resource, var host, var reason) ->
                    "%s is reported as failed on %s%s.".formatted(resource, host, cause(reason));
            case CheckFailed(var check) -> check.describe() + ".";
            case ReportEnded(var resource) -> resource + " is no longer reported as unhealthy.";
            case AlarmRefuted(var resource, var host) ->
                    "%s runs on %s after all: it was a false alarm.".formatted(resource, host);
        };
    }

    private static String cause(String reason) {
        return reason.isEmpty() ? "" : ": " + reason;
    }

    private static String describe(HostEvent.Kind what) {
        return switch (what) {
            case JOINED -> " is online.";
            case LOST -> " is lost.";
            case FENCED, CONFIRMED_OFF -> " has been fenced.";
            case FENCING_FAILED -> " could not be fenced.";
            case LEFT -> " has left the cluster.";
        };
    }
}
