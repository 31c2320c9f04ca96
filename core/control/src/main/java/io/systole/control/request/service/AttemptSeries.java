package io.systole.control.request.service;

import io.systole.control.cluster.report.ArrivalWatch;
import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.report.ServiceObservation;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// The regular attempts of one check on this host. Not thread-safe.
final class AttemptSeries {
    /// The interval after a migration. These attempts overlap, because a lost network shows only by their timeouts.
    private static final Duration HURRIED = Duration.ofSeconds(2);

    private record Attempt(Instant began, ServiceHost.Pending<CheckResult> work) {}

    private final NodeName self;
    private final ServiceHost host;
    private final String vm;
    private final Deque<Attempt> running = new ArrayDeque<>();
    private Instant arrivedAt = Instant.EPOCH;
    private Optional<ServiceObservation> latest = Optional.empty();
    private Instant began = Instant.EPOCH;
    private Instant passedAt = Instant.EPOCH;
    private int inARow;
    private boolean hasReached;

    AttemptSeries(NodeName self, ServiceHost host, String vm) {
        this.self = self;
        this.host = host;
        this.vm = vm;
    }

    Optional<ServiceObservation> latest() {
        return latest;
    }

    static Duration longestAge(CheckSettings check) {
        return check.interval().orElseThrow().plus(ServiceCheck.LIMIT).plusSeconds(3);
    }

    /// Takes the result of an attempt, and begins the next one when it is due.
    ///
    /// @return when the attempt began, if one has ended
    Optional<Instant> advance(CheckSettings check, Instant now) {
        Optional<Instant> ended = Optional.empty();
        for (Attempt it : List.copyOf(running)) {
            Optional<CheckResult> result = it.work.result();
            if (result.isEmpty()) continue;
            // A pass makes the earlier attempts pointless.
            running.removeIf(other ->
                    other.equals(it)
                            || (result.get().hasPassed() && other.began.isBefore(it.began)));
            add(result.get(), it.began);
            ended = Optional.of(it.began);
        }
        // Other hosts rely on this limit to the age of a pass.
        if (Duration.between(passedAt, now).compareTo(longestAge(check)) > 0
                && latest.filter(ServiceObservation::passes).isPresent()) {
            latest = Optional.empty();
            ended = Optional.empty();
        }
        boolean isHurried =
                isWithinWatch(now)
                        && (inARow < ServiceObservation.CONFIRMATIONS
                                || latest.stream().allMatch(ServiceObservation::passes));
        Duration pause = Duration.between(began, now).abs();
        // The supervisor comes once a second, and so is half a second late on average.
        if (isHurried
                ? pause.compareTo(HURRIED) >= 0
                : running.isEmpty()
                        && pause.plusMillis(500).compareTo(check.interval().orElseThrow()) >= 0) {
            began = now;
            running.add(new Attempt(now, host.attempt(vm, check.spec())));
        }
        return ended;
    }

    /// Begins anew, with frequent attempts.
    void watchArrival(Instant now) {
        end();
        arrivedAt = now;
    }

    void endWatch() {
        arrivedAt = Instant.EPOCH;
    }

    boolean isWithinWatch(Instant now) {
        return !hasPassedWatch()
                && Duration.between(arrivedAt, now).abs().compareTo(ArrivalWatch.LIMIT) < 0;
    }

    /// Whether the last attempt of the watch, or a later one, has passed.
    boolean hasPassedWatch() {
        return !passedAt.isBefore(arrivedAt.plus(ArrivalWatch.LENGTH).minus(HURRIED));
    }

    /// Sets [ServiceObservation#hasReached] for the further results.
    void setReached(boolean value) {
        hasReached = value;
    }

    private void add(CheckResult result, Instant began) {
        Optional<ServiceObservation> alike = latest.filter(it -> it.passes() == result.hasPassed());
        inARow = alike.isPresent() ? Math.min(inARow + 1, ServiceObservation.CONFIRMATIONS) : 1;
        if (result.hasPassed()) passedAt = began;

        // An output may have the time in it, and each new one would be published.
        CheckResult shown =
                alike.filter(ServiceObservation::isConfirmed)
                        .map(ServiceObservation::result)
                        .filter(it -> it.outcome() == result.outcome())
                        .orElse(result);
        latest =
                Optional.of(
                        new ServiceObservation(
                                self,
                                shown,
                                inARow == ServiceObservation.CONFIRMATIONS,
                                hasReached,
                                alike.map(ServiceObservation::since)
                                        .orElse(began.truncatedTo(ChronoUnit.SECONDS))));
    }

    /// Forgets the results.
    void end() {
        running.clear();
        latest = Optional.empty();
        began = Instant.EPOCH;
    }
}
