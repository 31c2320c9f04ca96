package io.systole.host.facts;

import java.time.Duration;
import java.time.Instant;

/// Decides when this host's domains or files are polled next: at once on request, often for 20 s after a call of [#alert],
/// otherwise every 30 s.
final class PollSchedule {
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);
    private static final Duration ALERT_DURATION = Duration.ofSeconds(20);

    /// The pause is at least this many times as long as the last poll, to spare a slow host.
    private static final int PAUSE_FACTOR = 4;

    private final Duration alertInterval;
    private Instant alertedAt = Instant.EPOCH;
    private Instant eventAt = Instant.EPOCH;
    private Instant lastPollEnd = Instant.EPOCH;
    private boolean isRequested;
    private Duration lastPollDuration = Duration.ZERO;

    /// @param alertInterval the time between two polls after a call of [#alert]
    PollSchedule(Duration alertInterval) {
        this.alertInterval = alertInterval;
    }

    void request() {
        isRequested = true;
    }

    /// Lets the next poll begin without the pause that spares a slow host.
    void skipPause() {
        lastPollDuration = Duration.ZERO;
    }

    /// Requests a poll after an event that others may follow.
    void expectChanges(Instant now) {
        eventAt = now;
        request();
    }

    /// Whether [#expectChanges] was called in the last 20 s.
    boolean expectsChanges(Instant now) {
        return isRecent(eventAt, now);
    }

    private static boolean isRecent(Instant event, Instant now) {
        return Duration.between(event, now).abs().compareTo(ALERT_DURATION) < 0;
    }

    /// Makes polls frequent for a while, because a change is likely.
    void alert(Instant now) {
        alertedAt = now;
    }

    /// Returns whether a poll is due, and if so consumes the request. A later request causes another poll.
    boolean takeTurn(Instant now) {
        // The clock may have been set back.
        Duration since = Duration.between(lastPollEnd, now).abs();
        boolean isAlert = isRecent(alertedAt, now);
        boolean isWanted = isRequested || (isAlert && since.compareTo(alertInterval) >= 0);
        boolean isDue =
                since.compareTo(IDLE_INTERVAL) >= 0
                        || (isWanted
                                && since.compareTo(lastPollDuration.multipliedBy(PAUSE_FACTOR))
                                        >= 0);
        if (isDue) isRequested = false;
        return isDue;
    }

    void polled(Instant began, Instant ended) {
        lastPollEnd = ended;
        lastPollDuration = Duration.between(began, ended);
    }
}
