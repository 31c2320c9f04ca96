package io.systole.control.history;

import io.systole.cib.status.FailedCheck;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/// The decisions that have moved something, found in one pass over past documents by the operations that hosts have recorded.
///
/// @param decisions the oldest first
/// @param hosts     how hosts went and came, the oldest first
/// @param gaps      when this host did not listen, though something happened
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

    public static ClusterHistory of(PastCibs past, Instant from, Instant until) throws IOException {
        var pass = new HistoryBuilder();
        past.between(from, until, pass);
        return pass.history();
    }

    public static ClusterHistory of(List<JournalEntry> entries) {
        var pass = new HistoryBuilder();
        entries.forEach(pass);
        return pass.history();
    }
}
