package io.systole.hosts.chaos;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.machine.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Tells which outages could not be avoided.
final class OutageJudge {
    /// On a busy machine the last output of a guest may be this much older than its end.
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    /// The cluster finishes what it began while a host had no quorum, even if quorum has returned.
    private static final Duration STOPPING = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final List<Outage> outages;

    OutageJudge(Cluster cluster, List<Outage> outages) {
        this.cluster = cluster;
        this.outages = outages;
    }

    /// Why the outage could not be avoided; empty if it could.
    Optional<String> reason(Outage outage) {
        Host host = cluster.host(outage.host());
        if (host.powerCuts().stream().anyMatch(cut -> isClose(cut, outage.from())))
            return Optional.of("its host lost power");
        if (host.powerCuts().stream().anyMatch(cut -> endsFinalPause(cut, outage)))
            return Optional.of("its host lost power in the final pause of its migration");
        if (hadJustMigrated(outage)
                && cluster.hosts().stream()
                        .flatMap(other -> other.powerCuts().stream())
                        .anyMatch(cut -> isClose(cut, outage.from())))
            return Optional.of("the host it had just migrated to lost power");
        if (cluster.hadNoQuorum(host.name(), outage.from().minus(STOPPING), outage.from()))
            return Optional.of("its host was without quorum");
        return outages.stream()
                .filter(other ->
                        needs(outage.guest(), other.guest()) || outlastsIndirect(outage, other))
                .filter(other -> other.from().isBefore(outage.from().plus(TOLERANCE)))
                .filter(other -> other.until().isAfter(outage.from()))
                .filter(other -> reason(other).isPresent())
                .map(other -> "it needs " + other.guest() + ", which was down")
                .findFirst();
    }

    /// The last guest of a chain stops first, and the next may stop much later. It must not boot in between, to be stopped again.
    private static boolean outlastsIndirect(Outage outage, Outage other) {
        return outage.until().isAfter(other.until())
                && needsIndirectly(outage.guest(), other.guest());
    }

    private static boolean needsIndirectly(String guest, String other) {
        return ChaosCluster.NEEDS.getOrDefault(guest, List.of()).stream()
                .anyMatch(it -> needs(it, other) || needsIndirectly(it, other));
    }

    /// A suspended guest writes nothing, so its last output is older than the cut by as much as that pause.
    private boolean endsFinalPause(Instant cut, Outage outage) {
        return cut.isAfter(outage.from())
                && cut.isBefore(outage.from().plus(Round.LONGEST_PAUSE).plus(TOLERANCE))
                && cluster.operations().stream()
                        .filter(it -> it.is("migrate_to", outage.guest()))
                        .filter(it -> it.host().equals(outage.host()) && it.at().isBefore(cut))
                        .reduce((_, later) -> later)
                        .filter(it -> !it.hasEnded())
                        .filter(it -> it.at().isAfter(lastBefore(cut, outage.host())))
                        .isPresent();
    }

    /// Returns the host's previous power cut, which has left its operations without an end, too.
    private Instant lastBefore(Instant cut, String host) {
        return cluster.host(host).powerCuts().stream()
                .filter(cut::isAfter)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    /// Then it may have run on the new host already, without having written anything there.
    private boolean hadJustMigrated(Outage outage) {
        return cluster.operations().stream()
                .filter(operation -> operation.action().equals("migrate_to"))
                .filter(operation -> operation.resource().equals(outage.guest()))
                .filter(operation -> operation.host().equals(outage.host()))
                .filter(operation -> operation.hasEnded() && operation.exitCode() == 0)
                .anyMatch(operation -> isClose(operation.at(), outage.from()));
    }

    private static boolean isClose(Instant one, Instant other) {
        return Duration.between(one, other).abs().compareTo(TOLERANCE) < 0;
    }

    private static boolean needs(String guest, String other) {
        return ChaosCluster.NEEDS.getOrDefault(guest, List.of()).contains(other);
    }
}
