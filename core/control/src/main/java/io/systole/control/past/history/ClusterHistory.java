package io.systole.control.past.history;

import io.systole.cib.status.FailedCheck;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.past.trace.HostEvent;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/// What has happened in a cluster over a period, derived from the operations recorded in past CIBs. [ExplainedHistory] adds
/// reasons.
///
/// @param decisions the decisions that have moved a resource, the oldest first
/// @param hosts     how hosts have left and joined, the oldest first
/// @param followedDisks the changes of a guest's disk images that Systole has copied into its definition
/// @param gaps      the periods in which this host has missed changes
/// @param timeline  the downtimes of resources, and the drains
public record ClusterHistory(
        List<PastDecision> decisions,
        List<HostEvent> hosts,
        List<FalseAlarm> alarms,
        List<FailedCheck> failedChecks,
        List<FollowedDisks> followedDisks,
        List<Gap> gaps,
        Timeline timeline) {
    public record Gap(Instant from, Instant until) {}

    public ClusterHistory {
        decisions = List.copyOf(decisions);
        hosts = List.copyOf(hosts);
        alarms = List.copyOf(alarms);
        failedChecks = List.copyOf(failedChecks);
        followedDisks = List.copyOf(followedDisks);
        gaps = List.copyOf(gaps);
    }

    public static ClusterHistory of(PastCibs cibs, Instant from, Instant until) throws IOException {
        var builder = new HistoryBuilder();
        cibs.between(from, until, builder);
        return builder.history();
    }

    public static ClusterHistory of(List<JournalEntry> entries) {
        var builder = new HistoryBuilder();
        entries.forEach(builder);
        return builder.history();
    }
}
