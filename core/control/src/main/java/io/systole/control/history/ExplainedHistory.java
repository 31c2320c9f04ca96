package io.systole.control.history;

import io.systole.cib.status.FailedCheck;
import io.systole.control.history.ClusterHistory.Gap;
import java.util.List;

/// The decisions of a time with their reasons.
///
/// @param decisions the oldest first
/// @param hosts     how hosts went and came, the oldest first
/// @param gaps      when systoled did not listen, though something happened
public record ExplainedHistory(
        List<ExplainedDecision> decisions,
        List<HostEvent> hosts,
        List<FalseAlarm> alarms,
        List<FailedCheck> failedChecks,
        List<FollowedDisks> followedDisks,
        List<Gap> gaps) {
    public ExplainedHistory {
        decisions = List.copyOf(decisions);
        hosts = List.copyOf(hosts);
        alarms = List.copyOf(alarms);
        failedChecks = List.copyOf(failedChecks);
        followedDisks = List.copyOf(followedDisks);
        gaps = List.copyOf(gaps);
    }
}
