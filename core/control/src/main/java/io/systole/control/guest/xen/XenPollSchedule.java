package io.systole.control.guest.xen;

import io.systole.cib.document.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Decides when Xen's domains are polled next: often after a failed migration and while the results change, otherwise seldom, and
/// never in a cluster without Xen.
public final class XenPollSchedule {
    /// How long polls are frequent after a failed migration or a changed result.
    private static final Duration ALERT_DURATION = Duration.ofMinutes(1);

    private static final Duration WHILE_ALERT = Duration.ofSeconds(1);

    /// The interval while any host reports a domain.
    private static final Duration WHILE_REPORTED = Duration.ofSeconds(10);

    private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

    /// The pause is at least this many times as long as the last poll, to spare a slow host.
    private static final int PAUSE_FACTOR = 3;

    private Element lastDocument = Element.of("cib");
    private boolean hasXen;
    private List<String> failures = List.of();
    private List<XenDomainReport> lastReports = List.of();
    private Instant alertUntil = Instant.EPOCH;
    private Instant polled = Instant.EPOCH;
    private Duration lastPollDuration = Duration.ZERO;

    /// Returns whether a poll is due. A newly failed migration in the CIB also begins a time of frequent polls.
    public boolean isDue(Element document, Instant now) {
        if (document != lastDocument) noticeFailedMigrations(document, now);
        if (isIdle()) return false;
        Duration since = Duration.between(polled, now);
        // The clock may have been set back.
        if (since.isNegative() || since.compareTo(IDLE_INTERVAL) >= 0) return true;
        if (since.compareTo(lastPollDuration.multipliedBy(PAUSE_FACTOR)) < 0) return false;
        if (now.isBefore(alertUntil)) return since.compareTo(WHILE_ALERT) >= 0;
        return !lastReports.isEmpty() && since.compareTo(WHILE_REPORTED) >= 0;
    }

    /// Returns whether there is nothing to poll for.
    public boolean isIdle() {
        return !hasXen && lastReports.isEmpty();
    }

    private void noticeFailedMigrations(Element document, Instant now) {
        lastDocument = document;
        hasXen = XenResources.areIn(document);
        List<String> present = hasXen ? XenResources.failedMigrations(document) : List.of();
        if (!failures.containsAll(present)) alertUntil = now.plus(ALERT_DURATION);
        failures = present;
    }

    /// Records a poll, with the reports of all hosts that it has found.
    public void polled(Instant began, Instant ended, List<XenDomainReport> found) {
        if (!found.equals(lastReports)) alertUntil = ended.plus(ALERT_DURATION);
        lastReports = found;
        polled = ended;
        lastPollDuration = Duration.between(began, ended);
    }
}
