package io.systole.control.past.history;

import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.past.history.ClusterHistory.Gap;
import io.systole.control.past.trace.HostEvent;
import java.util.List;

/// The decisions of a period with their reasons, and its other events, as `systole history` shows them.
///
/// @param decisions the oldest first
/// @param hosts     how hosts have left and joined, the oldest first
/// @param followedDisks the changes of a guest's disk images that Systole has copied into its definition
/// @param gaps      the periods in which `systoled` has missed changes
public record ExplainedHistory(
        List<ExplainedDecision> decisions,
        List<HostEvent> hosts,
        List<FalseAlarm> alarms,
        List<FailedCheck> failedChecks,
        List<FollowedDisks> followedDisks,
        List<Gap> gaps,
        List<ServiceOutage> serviceOutages) {
    public ExplainedHistory {
        decisions = List.copyOf(decisions);
        hosts = List.copyOf(hosts);
        alarms = List.copyOf(alarms);
        failedChecks = List.copyOf(failedChecks);
        followedDisks = List.copyOf(followedDisks);
        gaps = List.copyOf(gaps);
        serviceOutages = List.copyOf(serviceOutages);
    }
}
