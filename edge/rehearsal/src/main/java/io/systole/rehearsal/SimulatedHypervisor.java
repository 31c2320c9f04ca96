package io.systole.rehearsal;

import io.systole.control.migration.Hypervisor;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// The hypervisor of a simulated host. A calm guest needs one round, a busy one a round each second after that.
final class SimulatedHypervisor implements Hypervisor {
    /// How long a request takes to have its effect. A migration may end meanwhile.
    private static final Duration REACTION = Duration.ofMillis(300);

    private static final Duration CALM_PAUSE = Duration.ofMillis(80);

    private final Host host;
    private final SimulatedTime time;
    private final Agents agents;
    private final Map<String, Duration> pauses;

    /// @param pauses of the last migration of each busy guest; shared by all hosts
    SimulatedHypervisor(
            Host host, SimulatedTime time, Agents agents, Map<String, Duration> pauses) {
        this.host = host;
        this.time = time;
        this.agents = agents;
        this.pauses = pauses;
    }

    /// An agent that hangs has not begun to copy.
    private Optional<Host.Call> copying(Guest guest) {
        return host.departure(guest.resource())
                .filter(it -> !(host.fault(it).orElse(null) instanceof Fault.Hangs));
    }

    private Duration neededPause(Host.Call call) {
        return host.fault(call).orElse(null) instanceof Fault.Busy(var pause) ? pause : CALM_PAUSE;
    }

    @Override
    public Optional<Job> job(Guest guest) {
        return copying(guest)
                .map(call ->
                        new Job(
                                call.progress(time.now()),
                                1
                                        + Math.max(
                                                0,
                                                Duration.between(call.due(), time.now())
                                                        .toSeconds()),
                                neededPause(call),
                                0));
    }

    @Override
    public Optional<String> allowPause(Guest guest, Duration pause) {
        return act(
                guest,
                call -> {
                    if (pause.compareTo(neededPause(call)) < 0) return;
                    pauses.put(guest.resource(), neededPause(call));
                    host.finish(call);
                });
    }

    @Override
    public Optional<String> abort(Guest guest) {
        return act(guest, host::abort);
    }

    private Optional<String> act(Guest guest, Consumer<Host.Call> effect) {
        Optional<Host.Call> call = copying(guest);
        call.ifPresent(it -> time.after(REACTION, () -> effect.accept(it)));
        return call.isPresent()
                ? Optional.empty()
                : Optional.of("libvirt reports no outgoing migration");
    }

    @Override
    public Optional<Duration> lastPause(Guest guest) {
        return Optional.of(Objects.requireNonNullElse(pauses.remove(guest.resource()), CALM_PAUSE));
    }

    @Override
    public Optional<String> lastError(Guest guest) {
        return agents.lastError(guest.resource());
    }
}
