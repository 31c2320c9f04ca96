package io.systole.host.migration;

import io.systole.control.guest.migration.Hypervisor;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.JobFormat;
import io.systole.host.protocol.RootHelper;
import io.systole.model.GuestCapability;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// The [Hypervisor] of this host, which watches and steers its migrations through the root helper.
public final class LocalHypervisor implements Hypervisor {
    /// The timeout of a query: one guest in its final pause must not hold up the others.
    private static final Duration QUERY_TIMEOUT = Duration.ofMillis(700);

    private final RootHelper helper;
    private final Path log;

    /// The queries that have exceeded [#QUERY_TIMEOUT], by resource.
    private final Map<String, CompletableFuture<Job>> slowQueries = new ConcurrentHashMap<>();

    public LocalHypervisor(RootHelper helper) {
        this(helper, AgentErrors.USUAL_LOG);
    }

    /// @param log Pacemaker's log file
    LocalHypervisor(RootHelper helper, Path log) {
        this.helper = helper;
        this.log = log;
    }

    /// Returns the state of the guest's migration. A query that exceeds its timeout keeps running, and a later call takes
    /// its result instead of starting another query.
    @Override
    public Job job(Guest guest) {
        if (!guest.kind().has(GuestCapability.PROGRESS)) return new Idle();
        var query =
                slowQueries.computeIfAbsent(
                        guest.resource(),
                        _ ->
                                CompletableFuture.supplyAsync(
                                        () -> query(guest), Thread::startVirtualThread));
        Job late = new Unknown("the hypervisor does not answer");
        query.copy()
                .completeOnTimeout(late, QUERY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!query.isDone()) {
            // The migration may end before the next call.
            var _ =
                    query.thenRunAsync(
                            () -> slowQueries.remove(guest.resource(), query),
                            CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES));
            return late;
        }
        slowQueries.remove(guest.resource(), query);
        return query.join();
    }

    private Job query(Guest guest) {
        try {
            return JobFormat.parse(
                    helper.run(new HelperRequest.Progress(guest.resource())).getFirst());
        } catch (IOException failure) {
            return new Unknown(String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public Reply allowPause(Guest guest, Duration pause) {
        return send(new HelperRequest.AllowPause(guest.resource(), pause));
    }

    @Override
    public Reply abort(Guest guest) {
        return send(new HelperRequest.Abort(guest.resource()));
    }

    private Reply send(HelperRequest request) {
        try {
            helper.run(request);
            return new Accepted();
        } catch (IOException refused) {
            return new Refused(String.valueOf(refused.getMessage()));
        }
    }

    /// Returns empty if the query fails. `systole history` then shows no pause.
    @Override
    public Optional<Duration> lastPause(Guest guest) {
        try {
            return helper.run(new HelperRequest.LastPause(guest.resource())).stream()
                    .findFirst()
                    .map(it -> Duration.ofMillis(Long.parseLong(it)));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> lastError(Guest guest) {
        return AgentErrors.last(log, guest.resource());
    }
}
