package io.systole.random.simulation;

import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.simulated.AgentCall;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Storage that is away on all hosts is waited for, and a drain does not stop the only current copy of DRBD.
///
/// While the wait is promised, neither the storage nor its users count as faulty, so the other judges allow no stop either.
/// `docs/reference/continuity.md` says what ends that promise.
final class StorageJudge {
    /// By then a monitor has timed out.
    private static final Duration NOTICE = Duration.ofMinutes(1);

    /// The repeated monitors have answered so long after an outage.
    private static final Duration AFTERMATH = Duration.ofMinutes(1);

    private static final Duration STORAGE_WAIT = Duration.ofMinutes(30);

    private static final Set<Event.Kind> PASSIVE =
            EnumSet.of(
                    Event.Kind.WAIT,
                    Event.Kind.SETTLE,
                    Event.Kind.RECOVER,
                    Event.Kind.FOLLOW_UP,
                    Event.Kind.LOSE_SERVICE);
    private static final Set<Event.Kind> REQUESTS =
            EnumSet.of(
                    Event.Kind.DRAIN,
                    Event.Kind.UNDRAIN,
                    Event.Kind.MIGRATE,
                    Event.Kind.BAN,
                    Event.Kind.RELEASE_ALL,
                    Event.Kind.CRASH,
                    Event.Kind.CLEAN_UP);

    private final SimulatedCluster cluster;
    private final Health health;
    private final Consumer<String> broken;

    private List<String> frozen = List.of();
    private Instant began = Instant.EPOCH;
    private Instant ends = Instant.EPOCH;
    private boolean isWaitPromised;

    /// Whether the outage is one that is waited for unless something coincides with it, and no VM has been stopped in it yet.
    private boolean isOpenCase;

    private Instant staleSince = Instant.EPOCH;

    private record Resync(String resource, NodeName target, Instant ends) {}

    private Optional<Resync> resync = Optional.empty();

    StorageJudge(SimulatedCluster cluster, Health health, Consumer<String> broken) {
        this.cluster = cluster;
        this.health = health;
        this.broken = broken;
    }

    /// To be called before the event takes effect.
    void before(Event event) {
        if (PASSIVE.contains(event.kind())) return;
        if (!REQUESTS.contains(event.kind()) || cluster.now().isBefore(began.plus(NOTICE)))
            excuse();
        if (event.kind() != Event.Kind.DRAIN && event.kind() != Event.Kind.MIGRATE)
            resync = Optional.empty();
        if (event.kind() == Event.Kind.RESYNC
                && isCalm(event.text(0))
                && cluster.running().runs(event.text(0), event.host(1)))
            resync =
                    Optional.of(
                            new Resync(
                                    event.text(0),
                                    event.host(1),
                                    cluster.now().plus(event.duration(2))));
        if (event.kind() == Event.Kind.DISCONNECT || event.kind() == Event.Kind.RESYNC)
            staleSince = cluster.now();
        if (event.kind() == Event.Kind.HANG_STORAGE)
            begin(
                    event.text(0),
                    event.duration(1),
                    /* isEverywhere= */ event.arguments().size() == 2);
    }

    private void begin(String storage, Duration length, boolean isEverywhere) {
        frozen = cluster.storage().frozenWith(storage);
        frozen.forEach(it -> health.alarms.merge(it, 1, Integer::sum));
        isOpenCase =
                isEverywhere
                        && !cluster.resources().single().contains(storage)
                        && length.compareTo(STORAGE_WAIT) < 0
                        && !cluster.running().hosts(storage).isEmpty()
                        && cluster.running().hosts(storage).stream()
                                .allMatch(it -> cluster.host(it).watches(storage));
        if (isOpenCase) health.tally.count(Promise.STORAGE_AWAITED);
        isWaitPromised = isOpenCase && isCalm(storage);
        began = cluster.now();
        ends = began.plus(length).plus(AFTERMATH);
        if (!isWaitPromised) excuse();
    }

    private boolean isCalm(String storage) {
        return cluster.isIdle()
                && cluster.migrations().isEmpty()
                && cluster.recheck().filter(cluster.now().plus(NOTICE)::isAfter).isEmpty()
                && !health.everFailed.contains(storage)
                && health.leaving.isEmpty()
                && health.unclean.isEmpty()
                && cluster.hosts().stream()
                        .allMatch(it ->
                                it.isUp() == CibValues.isOnline(cluster.document(), it.name())
                                        && it.calls().isEmpty())
                && health.faulty.isEmpty()
                && cluster.document().attribute("have-quorum", "").equals("1");
    }

    private void excuse() {
        isWaitPromised = false;
        update();
    }

    /// Without the promise, a timeout is a failure. To be called whenever time has passed.
    void update() {
        if (isWaitPromised || cluster.now().isAfter(ends)) return;
        health.faulty.addAll(frozen);
        health.everFailed.addAll(frozen);
    }

    /// Returns whether the call hangs, and that counts as a fault.
    boolean called(AgentCall call, NodeName host, boolean isFaulty) {
        if (isFaulty) {
            excuse();
            resync = Optional.empty();
        }
        Duration delay = cluster.storage().delay(call, host);
        if (isOpenCase && !isWaitPromised && delay.isPositive() && call.is(Task.STOP)) {
            isOpenCase = false;
            health.tally
                    .broken(Promise.STORAGE_AWAITED)
                    .unless(Exemption.COINCIDING_FAULT, () -> true);
        }
        if (isWaitPromised
                && delay.isPositive()
                && (call.is(Task.START) || call.is(Task.STOP) || call.is(Task.MIGRATE_TO)))
            broken.accept(
                    "the %s of %s does not wait for its storage"
                            .formatted(call.action(), call.resource()));
        resync.filter(it ->
                        call.is(Task.STOP)
                                && it.resource().equals(call.resource())
                                && cluster.now().isBefore(it.ends()))
                .ifPresent(it -> checkStop(it, host));
        return delay.isPositive() && !isWaitPromised;
    }

    /// No VM migrates to a copy that was disconnected or behind when the plan was made.
    void migrates(Layout.Disk disk, NodeName source, NodeName target, Instant plannedAt) {
        if (!plannedAt.isAfter(staleSince)
                || cluster.running().role(disk.resource(), source) != Role.PROMOTED) return;
        if (cluster.storage().isCut(disk.resource(), source, target)
                || resync.filter(it ->
                                it.resource.equals(disk.resource())
                                        && it.target.equals(target)
                                        && cluster.now().isBefore(it.ends))
                        .isPresent())
            broken.accept(
                    "%s migrates to old data of %s on %s"
                            .formatted(disk.machine(), disk.resource(), target));
    }

    /// No VM starts on a copy that has missed writes, while the copy that has them is running.
    void starts(Layout.Disk disk, NodeName host, Instant plannedAt) {
        String resource = disk.resource();
        if (!plannedAt.isAfter(staleSince)
                || !cluster.running().runs(resource, host)
                || cluster.storage().isAhead(resource, host)) return;
        for (NodeName other : cluster.running().hosts(resource))
            if (cluster.storage().isAhead(resource, other)
                    && cluster.storage().isCut(resource, host, other)
                    && !health.unclean.contains(other)
                    && ActiveOnHost.hosts(cluster.document(), resource).contains(other))
                broken.accept(
                        "%s starts on old data of %s on %s"
                                .formatted(disk.machine(), resource, host));
    }

    private void checkStop(Resync running, NodeName host) {
        if (host.equals(running.target())) resync = Optional.empty();
        else if (health.drained.contains(host)
                && cluster.running().hosts(running.resource()).size() == 2)
            broken.accept("the only current copy of %s is stopped".formatted(running.resource()));
    }
}
