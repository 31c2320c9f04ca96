package io.systole.control.migration;

import io.systole.control.Snapshot;
import io.systole.scheduler.observe.RunningMigration;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Supervises one `migrate_to` that runs on this host.
final class Departure {
    /// A migration that is about to end may delay urgent work for so long.
    private static final Duration GRACE = Duration.ofSeconds(2);

    /// At its timeout the agent is killed, after which libvirt may go on copying and Xen may leave the guest suspended.
    private static final Duration BEFORE_TIMEOUT = Duration.ofSeconds(10);

    private final String key;
    private final RunningMigration migration;
    private final Snapshot before;
    private final Hypervisor.Guest guest;
    private final Steering steering;
    private final Hypervisor hypervisor;
    private final Reports reports;
    private final Consumer<String> log;
    private final Set<String> logged = new HashSet<>();

    private boolean mayAbort;
    private Optional<AbortReason> demand = Optional.empty();
    private Optional<Instant> demandedAt = Optional.empty();
    private Optional<AbortReason> aborted = Optional.empty();

    /// @param key    the transition key of the operation
    /// @param before the cluster just before it began
    Departure(
            String key,
            RunningMigration migration,
            Snapshot before,
            Hypervisor.Guest guest,
            Hypervisor hypervisor,
            Reports reports,
            Consumer<String> log) {
        this.key = key;
        this.migration = migration;
        this.before = before;
        this.guest = guest;
        this.steering = new Steering(migration.maxPause());
        this.hypervisor = hypervisor;
        this.reports = reports;
        this.log = log;
    }

    String resource() {
        return migration.resource();
    }

    boolean hasYielded() {
        return aborted.orElse(null) instanceof AbortReason.Delays;
    }

    /// @param aborts how often earlier attempts have yielded
    void changed(Snapshot now, int aborts) {
        var present = now.observe().runningMigration(resource());
        mayAbort = present.filter(it -> Abort.isPossible(it, before, now)).isPresent();
        demand = present.flatMap(it -> Abort.reason(it, before, now, aborts));
    }

    void update(Optional<Hypervisor.Job> job, Instant now) {
        if (aborted.isPresent()) return;
        job.flatMap(steering::update)
                .flatMap(pause -> hypervisor.allowPause(guest, pause))
                .ifPresent(refusal ->
                        logOnce(
                                "pause",
                                "Can't raise the allowed pause of %s: %s. If it does not end, run `virsh migrate-setmaxdowntime DOMAIN %d`."
                                        .formatted(
                                                name(), refusal, migration.maxPause().toMillis())));
        if (!mayAbort) return;
        demand.filter(it -> it instanceof AbortReason.Cancelled || !isInGrace(job, now))
                .or(() -> job.flatMap(steering::verdict))
                .or(() -> outOfTime(job, now))
                .ifPresent(this::abort);
    }

    private boolean isInGrace(Optional<Hypervisor.Job> job, Instant now) {
        if (demandedAt.isEmpty()) demandedAt = Optional.of(now);
        return now.isBefore(demandedAt.get().plus(GRACE))
                && job.filter(it -> Steering.endsWithin(it, GRACE)).isPresent();
    }

    private Optional<AbortReason> outOfTime(Optional<Hypervisor.Job> job, Instant now) {
        Duration left = Duration.between(now, migration.since().plus(migration.timeout()));
        boolean isLate =
                left.compareTo(BEFORE_TIMEOUT) <= 0
                        && job.filter(it -> Steering.endsWithin(it, left.minus(GRACE))).isEmpty();
        return isLate
                ? Optional.of(new AbortReason.OutOfTime(migration.timeout()))
                : Optional.empty();
    }

    /// The report comes first, so that the scheduler has it with the result. A refusal is tried again: the agent may not have
    /// begun to copy yet.
    private void abort(AbortReason reason) {
        reports.publish(reason.report(key));
        Optional<String> refusal = hypervisor.abort(guest);
        if (refusal.isEmpty()) {
            aborted = Optional.of(reason);
            log.accept("Aborted %s, because %s.".formatted(name(), reason.describe()));
        } else
            logOnce(
                    "abort",
                    "Can't abort %s yet, although %s: %s. Retrying every second."
                            .formatted(name(), reason.describe(), refusal.get()));
    }

    /// Whether the result of the operation is due to an abort.
    boolean wasAborted() {
        return aborted.isPresent();
    }

    Hypervisor.Guest guest() {
        return guest;
    }

    private String name() {
        return "the migration of %s to %s".formatted(resource(), migration.target());
    }

    private void logOnce(String topic, String line) {
        if (logged.add(topic)) log.accept(line);
    }
}
