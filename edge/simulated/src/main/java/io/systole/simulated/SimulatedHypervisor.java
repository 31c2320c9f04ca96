package io.systole.simulated;

import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.model.GuestCapability;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Simulates the [Hypervisor] of a host, so that migrations can be supervised. It counts the copy rounds of a migration as QEMU
/// 10 does: one for each pass over the memory, and after the first pass one more every 5 s.
///
/// The first pass takes two thirds of the migration. After that, the memory left to copy falls steadily, unless the guest is busy
/// ([Fault.Busy]).
///
/// @param pauses the final pause of each busy guest's last migration; shared by all hosts
record SimulatedHypervisor(
        SimulatedHost host,
        SimulatedTime time,
        SimulatedAgents agents,
        Map<String, Duration> pauses)
        implements Hypervisor {
    /// How long a request takes to have its effect. A migration may end meanwhile.
    private static final Duration REACTION = Duration.ofMillis(300);

    /// The final pause of a guest that is not busy.
    private static final Duration CALM_PAUSE = Duration.ofMillis(80);

    /// The transfer rate in bytes per millisecond.
    static final long RATE = 100_000;

    private static final long ROUND_MILLIS = 5000;

    /// Returns the guest's running `migrate_to`, unless the agent hangs and so has not begun to copy.
    private Optional<SimulatedHost.Call> copying(Guest guest) {
        return host.outgoingMigration(guest.resource())
                .filter(it -> !(host.fault(it).orElse(null) instanceof Fault.Hangs));
    }

    private Duration neededPause(SimulatedHost.Call call) {
        return host.fault(call).orElse(null) instanceof Fault.Busy(var pause) ? pause : CALM_PAUSE;
    }

    @Override
    public Job job(Guest guest) {
        return copying(guest)
                .map(this::job)
                .orElseGet(() ->
                        agents.isThere(guest.resource(), host.name())
                                ? new Idle()
                                : new Unknown(
                                        "the domain is not running", /* isGuestGone= */ true));
    }

    /// Returns the state of a running migration. Only a hypervisor with `CONVERGENCE` reports rounds, bytes and the
    /// expected pause. The rounds are counted from 2, when the first pass has ended.
    private Job job(SimulatedHost.Call call) {
        MigrationProgress progress = call.progress(time.now()).orElse(null);
        if (progress == null) return new Idle();
        if (call.call().lacks(GuestCapability.CONVERGENCE))
            return new Copying(
                    progress, /* remaining= */ 0, /* sent= */ 0, /* pause= */ Duration.ZERO);
        long totalMillis = Duration.between(call.began(), call.due()).toMillis();
        long elapsed = Duration.between(call.began(), time.now()).toMillis();
        long afterFirstPass = elapsed - totalMillis * 2 / 3;
        // The time that it would take to copy the rest. For a busy guest it never falls below the
        // pause that the guest needs, so further passes follow after the due time.
        long backlogMillis =
                Math.max(neededPause(call).toMillis(), (totalMillis - elapsed) * 2 / 3);
        long extraPasses = Math.max(0, elapsed - totalMillis) / Math.max(1, backlogMillis);
        return new Copying(
                new MigrationProgress(
                        progress.share(),
                        /* rate= */ OptionalLong.of(RATE * 1000),
                        progress.left(),
                        /* round= */ afterFirstPass < 0
                                ? OptionalLong.empty()
                                : OptionalLong.of(2 + extraPasses + afterFirstPass / ROUND_MILLIS),
                        /* throttle= */ OptionalLong.empty()),
                /* remaining= */ backlogMillis * RATE,
                /* sent= */ elapsed * RATE,
                /* pause= */ Duration.ofMillis(backlogMillis));
    }

    /// Ends the migration if the allowed pause is as long as the guest needs.
    @Override
    public Reply allowPause(Guest guest, Duration pause) {
        return act(
                guest,
                call -> {
                    if (pause.compareTo(neededPause(call)) < 0) return;
                    pauses.put(guest.resource(), neededPause(call));
                    host.finish(call);
                });
    }

    @Override
    public Reply abort(Guest guest) {
        return act(guest, host::abort);
    }

    /// Applies the effect to the guest's running migration after the [#REACTION] time. Refuses if there is none.
    private Reply act(Guest guest, Consumer<SimulatedHost.Call> effect) {
        Optional<SimulatedHost.Call> call = copying(guest);
        call.ifPresent(it -> time.after(REACTION, () -> effect.accept(it)));
        return call.isPresent()
                ? new Accepted()
                : new Refused("libvirt reports no outgoing migration");
    }

    /// Returns the pause and forgets it, so that it is not reported for a later migration.
    @Override
    public Optional<Duration> lastPause(Guest guest) {
        if (guest.definition().isPresent() && !guest.kind().has(GuestCapability.MEASURED_PAUSE))
            return Optional.empty();
        return Optional.of(Objects.requireNonNullElse(pauses.remove(guest.resource()), CALM_PAUSE));
    }

    @Override
    public Optional<String> lastError(Guest guest) {
        return agents.lastError(guest.resource());
    }
}
