package io.systole.random.simulation;

import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.simulated.AgentCall;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// A crashed guest is noticed within seconds if the hosts report their facts.
///
/// It judges the crash of a healthy, monitored VM in an idle cluster, until the next event. [DelayJudge] has those during
/// migrations.
final class CrashJudge {
    /// From the host's report until the VM's agent is called.
    private static final Duration ALLOWANCE = Duration.ofSeconds(3);

    private record Crash(String vm, Instant deadline, Optional<Exemption> exemption) {}

    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Health health;
    private final Consumer<String> broken;

    /// Empty while the hosts report nothing.
    private Optional<Duration> reportDelay = Optional.empty();

    private Optional<Crash> unnoticed = Optional.empty();

    CrashJudge(SimulatedCluster cluster, Layout layout, Health health, Consumer<String> broken) {
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.broken = broken;
    }

    /// To be called before the event takes effect.
    void before(Event event) {
        if (event.kind() == Event.Kind.WAIT || event.kind() == Event.Kind.SETTLE) return;
        unnoticed = Optional.empty();
        if (event.kind() == Event.Kind.REPORT_FACTS) reportDelay = Optional.of(event.duration(0));
        if (event.kind() != Event.Kind.CRASH || reportDelay.isEmpty() || !isPromised(event.text(0)))
            return;
        health.tally.count(Promise.CRASH_NOTICED);
        Instant deadline = cluster.now().plus(reportDelay.get()).plus(ALLOWANCE);
        unnoticed = Optional.of(new Crash(event.text(0), deadline, exemption(event.text(0))));
    }

    private boolean isPromised(String vm) {
        return cluster.isIdle()
                && !cluster.storage().isAway()
                && layout.machines().contains(vm)
                && cluster.running().hosts(vm).size() == 1
                && cluster.host(cluster.running().hosts(vm).getFirst()).watches(vm);
    }

    private Optional<Exemption> exemption(String vm) {
        if (health.unmanaged.contains(vm)) return Optional.of(Exemption.UNMANAGED);
        if (health.hasStaleFacts) return Optional.of(Exemption.STALE_FACTS);
        if (health.isKeptByFailedStop(vm, layout, cluster.running()))
            return Optional.of(Exemption.FAILED_STOP);
        return health.everFailed.contains(vm)
                        || health.faulty.contains(vm)
                        || layout.blocksOnFailure()
                ? Optional.of(Exemption.OWN_FAILURE)
                : Optional.empty();
    }

    void called(AgentCall call) {
        unnoticed = unnoticed.filter(it -> !it.vm().equals(call.resource()));
    }

    /// To be called before time passes in which nothing changes.
    void passesUntil(Instant next) {
        Crash crash = unnoticed.filter(it -> next.isAfter(it.deadline())).orElse(null);
        if (crash == null) return;
        unnoticed = Optional.empty();
        health.tally
                .broken(Promise.CRASH_NOTICED)
                .unless(crash.exemption())
                .orElse(() ->
                        broken.accept(
                                "the crash of %s waits for its monitor".formatted(crash.vm())));
    }
}
