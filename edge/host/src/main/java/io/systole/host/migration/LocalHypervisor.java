package io.systole.host.migration;

import io.systole.control.migration.Hypervisor;
import io.systole.host.protocol.RootHelper;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The [Hypervisor] that monitors and steers migrations under libvirt and Xen on this host. Xen reports neither progress nor
/// pauses, and needs no steering: `xl` stops copying memory after five rounds.
public final class LocalHypervisor implements Hypervisor {
    /// The root helper. Besides steering migrations, it runs the prechecks and keeps definitions current.
    public static final RootHelper HELPER = RootHelper.at("/run/systole-helper.sock");

    /// The timeout of a query: one guest in its final pause must not hold up the others.
    private static final Duration QUERY_TIMEOUT = Duration.ofMillis(700);

    private final Libvirt libvirt;
    private final RootHelper helper;
    private final Path log;

    /// The queries that have exceeded [#QUERY_TIMEOUT], by resource.
    private final Map<String, CompletableFuture<Job>> slowQueries = new HashMap<>();

    LocalHypervisor(Programs programs, RootHelper helper, Path log) {
        this.libvirt = new Libvirt(programs);
        this.helper = helper;
        this.log = log;
    }

    public static Hypervisor ofThisHost() {
        return new LocalHypervisor(Programs.ofThisHost(), HELPER, AgentErrors.USUAL_LOG);
    }

    @Override
    public Job job(Guest guest) {
        var query =
                slowQueries.computeIfAbsent(
                        guest.resource(),
                        _ ->
                                CompletableFuture.supplyAsync(
                                        () -> libvirt.job(guest), Thread::startVirtualThread));
        Job late = new Unknown(Libvirt.NO_ANSWER);
        query.copy()
                .completeOnTimeout(late, QUERY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!query.isDone()) return late;
        slowQueries.remove(guest.resource(), query);
        return query.join();
    }

    @Override
    public Reply allowPause(Guest guest, Duration pause) {
        return send("pause %s %d".formatted(guest.resource(), pause.toMillis()));
    }

    @Override
    public Reply abort(Guest guest) {
        return send("abort " + guest.resource());
    }

    private Reply send(String request) {
        try {
            helper.run(RootHelper.SOCKET, request);
            return new Accepted();
        } catch (SocketException unreachable) {
            return new Refused(RootHelper.SOCKET + " does not answer");
        } catch (IOException refused) {
            return new Refused(String.valueOf(refused.getMessage()));
        }
    }

    @Override
    public Optional<Duration> lastPause(Guest guest) {
        return libvirt.lastPause(guest);
    }

    @Override
    public Optional<String> lastError(Guest guest) {
        return AgentErrors.last(log, guest.resource());
    }
}
