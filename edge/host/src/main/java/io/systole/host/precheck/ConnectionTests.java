package io.systole.host.precheck;

import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Tests in the background the connections by which this host's VMs would migrate. While a test takes long, as on a busy host, the
/// result of the one before stands in. Not thread-safe.
final class ConnectionTests {
    /// How long a report waits for the tests. If they take longer, a first report goes out without their results.
    private static final Duration BRIEF = Duration.ofMillis(300);

    /// How long commands are kept waiting for a test that has an earlier result.
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private record Subjects(List<Guest> guests, List<NodeName> targets) {}

    private record Test(Subjects subjects, CompletableFuture<List<PrecheckResult>> results) {}

    private final HelperPrechecks helper;
    private Test current =
            new Test(
                    new Subjects(List.of(), List.of()),
                    CompletableFuture.completedFuture(List.of()));
    private Test previous = current;
    private Instant begunAt = Instant.EPOCH;

    ConnectionTests(HelperPrechecks helper) {
        this.helper = helper;
    }

    /// Begins the tests, unless the same are running. VMs with the same kind of connection share one.
    void begin(List<Guest> guests, List<NodeName> targets, Instant now) {
        var subjects = new Subjects(guests, targets);
        if (current.results.isDone()) previous = current;
        else if (current.subjects.equals(subjects)) return;
        var all = CompletableFuture.completedFuture(List.<PrecheckResult>of());
        for (List<Guest> alike : HelperPrechecks.byConnection(guests))
            all =
                    all.thenCombine(
                            CompletableFuture.supplyAsync(
                                    () -> helper.connections(alike, targets),
                                    Thread::startVirtualThread),
                            (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        current = new Test(subjects, all);
        begunAt = now;
    }

    void awaitBriefly() {
        current.results
                .copy()
                .completeOnTimeout(List.of(), BRIEF.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /// Returns the results of the latest tests that have ended, and a pending one for each target that is worth waiting for.
    List<PrecheckResult> results(Instant now) {
        if (current.results.isDone()) return current.results.join();
        var results = new ArrayList<>(previous.results.join());
        boolean usesPrevious =
                !now.isBefore(begunAt.plus(PATIENCE))
                        && previous.subjects.guests.containsAll(current.subjects.guests);
        for (NodeName target : current.subjects.targets)
            if (!usesPrevious || !previous.subjects.targets.contains(target))
                results.add(
                        new PrecheckResult.Unchecked(
                                PrecheckResult.Unchecked.ALL,
                                MissedPrecheck.Reason.CONNECTION_PENDING,
                                Optional.of(target),
                                ""));
        return results;
    }
}
