package io.systole.control.request.service;

import io.systole.control.cluster.workflow.AutomaticRestarts;
import io.systole.control.cluster.workflow.ServiceCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/// Decides when a guest on this host has failed for long enough, with nothing that would explain it. Each obstacle starts the
/// time again. Not thread-safe.
final class RestartTimer {
    /// The pause between two examinations of a failing guest.
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /// An examination waits so long for a silent guest agent, so the last one begins that much before the time is up.
    private static final Duration LEAD = Duration.ofSeconds(5);

    private final ServiceHost host;
    private final String vm;

    /// A time at or after which the service has answered.
    private Instant passedAt = Instant.MIN;

    private Instant obstructedAt = Instant.MIN;
    private Optional<String> obstacle = Optional.empty();
    private Optional<ServiceHost.Pending<GuestCondition>> examination = Optional.empty();
    private Optional<GuestCondition> condition = Optional.empty();
    private Instant examinedAt = Instant.EPOCH;
    private boolean hasShownLife;
    private int examinations;
    private boolean hasGivenUp;

    RestartTimer(ServiceHost host, String vm) {
        this.host = host;
        this.vm = vm;
    }

    void passed(Instant at) {
        if (!at.isAfter(passedAt)) return;
        passedAt = at;
        hasGivenUp = false;
    }

    boolean hasPassedSinceBoot(GuestCondition guest) {
        return !hasGivenUp && guest.bootedBefore().filter(passedAt::isAfter).isPresent();
    }

    /// Call this while the service does not fail.
    void reset() {
        obstacle = Optional.empty();
        examination = Optional.empty();
        condition = Optional.empty();
        examinedAt = Instant.EPOCH;
        hasShownLife = false;
        examinations = 0;
    }

    /// Leaves the guest alone until its check passes again.
    void giveUp() {
        hasGivenUp = true;
    }

    /// Returns why the guest is not restarted, as a clause.
    Optional<String> obstacle() {
        return obstacle;
    }

    void obstruct(Instant now) {
        obstructedAt = now;
    }

    /// Returns its number of disk requests if the guest has shown no life in any examination.
    OptionalLong lifeless() {
        return hasShownLife || examinations < 2
                ? OptionalLong.empty()
                : condition.orElseThrow().diskRequests();
    }

    /// Call this while the service fails.
    ///
    /// @param triedAt when the latest failed attempt began
    /// @param known an obstacle that is known without the hypervisor
    boolean isDue(
            Instant failingSince,
            Instant triedAt,
            Duration delay,
            Optional<String> known,
            Instant now) {
        Optional<GuestCondition> fresh = examination.flatMap(ServiceHost.Pending::result);
        fresh.ifPresent(it -> {
            examination = Optional.empty();
            hasShownLife |=
                    condition
                            .filter(former -> !former.diskRequests().equals(it.diskRequests()))
                            .isPresent();
            condition = Optional.of(it);
            examinations++;
        });
        Optional<String> certain =
                hasGivenUp
                        ? Optional.of(
                                "it was restarted %d times within an hour"
                                        .formatted(AutomaticRestarts.LIMIT))
                        : known;
        obstacle =
                certain.or(() -> condition.flatMap(GuestCondition::obstacle))
                        .or(() ->
                                condition
                                        .filter(it -> !hasPassedSinceBoot(it))
                                        .map(_ ->
                                                "its check is not known to have passed since its boot"));
        if (obstacle.isPresent()) {
            obstruct(now);
            hasShownLife = false;
            examinations = 0;
        }
        if (certain.isPresent()) condition = Optional.empty();
        if (certain.isPresent() || examination.isPresent()) return false;
        Instant due =
                (obstructedAt.isAfter(failingSince) ? obstructedAt : failingSince).plus(delay);
        boolean needsLastLook =
                examinedAt.isBefore(due.minus(LEAD)) && !now.isBefore(due.minus(LEAD));
        if (needsLastLook
                || (fresh.isEmpty()
                        && Duration.between(examinedAt, now).abs().compareTo(PAUSE) >= 0)) {
            examinedAt = now;
            examination = Optional.of(host.examine(vm));
            return false;
        }
        // With a long interval, the service may have come back since its last attempt.
        return condition.isPresent()
                && !now.isBefore(due)
                && triedAt.plus(ServiceCheck.LIMIT.multipliedBy(2)).isAfter(due);
    }
}
