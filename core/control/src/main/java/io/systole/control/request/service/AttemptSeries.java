package io.systole.control.request.service;

import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.report.ServiceObservation;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// The regular attempts of one check on this host. Not thread-safe.
final class AttemptSeries {
    private final NodeName self;
    private final ServiceHost host;
    private final String vm;
    private Optional<ServiceHost.Pending<CheckResult>> running = Optional.empty();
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
        Optional<CheckResult> result = running.flatMap(ServiceHost.Pending::result);
        Optional<Instant> ended = result.map(_ -> began);
        result.ifPresent(this::add);
        // Other hosts rely on this limit to the age of a pass.
        if (Duration.between(passedAt, now).compareTo(longestAge(check)) > 0
                && latest.filter(ServiceObservation::passes).isPresent()) {
            latest = Optional.empty();
            ended = Optional.empty();
        }
        // The supervisor comes once a second, and so is half a second late on average.
        if (running.isEmpty()
                && Duration.between(began, now)
                                .abs()
                                .plusMillis(500)
                                .compareTo(check.interval().orElseThrow())
                        >= 0) {
            began = now;
            running = Optional.of(host.attempt(vm, check.spec()));
        }
        return ended;
    }

    private void add(CheckResult result) {
        running = Optional.empty();
        Optional<ServiceObservation> alike = latest.filter(it -> it.passes() == result.hasPassed());
        inARow = alike.isPresent() ? Math.min(inARow + 1, ServiceObservation.CONFIRMATIONS) : 1;
        if (result.hasPassed()) passedAt = began;
        hasReached |= result.hasPassed();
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
        running = Optional.empty();
        latest = Optional.empty();
        began = Instant.EPOCH;
    }
}
