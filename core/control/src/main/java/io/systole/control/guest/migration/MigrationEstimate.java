package io.systole.control.guest.migration;

import io.systole.cib.status.OperationHistories;
import io.systole.control.cluster.view.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/// Estimates how long a VM takes to migrate: as long as the last time, or else by its memory and a straight line through the sizes
/// and durations of the other [PastMigrations].
public final class MigrationEstimate {
    /// In MiB per second, about that of a gigabit link.
    public static final int ASSUMED_SPEED = 100;

    private static final double ASSUMED_SETUP_SECONDS = 2;

    private record Sample(double size, double seconds) {}

    private final Function<String, Optional<Long>> sizes;
    private final Map<String, Long> pastMillis;
    private final List<Sample> samples = new ArrayList<>();

    /// @param sizes gives the memory of a VM in MiB
    MigrationEstimate(Map<String, Long> pastMillis, Function<String, Optional<Long>> sizes) {
        this.sizes = sizes;
        this.pastMillis = pastMillis;
        pastMillis.forEach((vm, millis) ->
                sizes.apply(vm)
                        .ifPresent(size ->
                                samples.add(new Sample(size.doubleValue(), millis / 1000.0))));
    }

    public static MigrationEstimate of(Snapshot cluster) {
        var recorded = new PastMigrations();
        recorded.addFrom(OperationHistories.of(cluster.document()));
        var millis = new TreeMap<>(cluster.reports().prechecks().migrationMillis());
        recorded.millisByVm().forEach(millis::putIfAbsent);
        return new MigrationEstimate(millis, cluster.observe().memory()::size);
    }

    /// Returns on how many migrations the estimates rest.
    public int sampleCount() {
        return samples.size();
    }

    /// Returns empty if the VM has neither migrated nor a known size.
    public Optional<Duration> of(String vm) {
        return Optional.ofNullable(pastMillis.get(vm))
                .map(Duration::ofMillis)
                .or(() ->
                        sizes.apply(vm)
                                .map(it ->
                                        Duration.ofMillis(
                                                Math.round(1000 * seconds(it.doubleValue())))));
    }

    private double seconds(double size) {
        if (samples.isEmpty()) return ASSUMED_SETUP_SECONDS + size / ASSUMED_SPEED;
        double meanSize = mean(Sample::size);
        double meanSeconds = mean(Sample::seconds);
        double variance = mean(it -> Math.pow(it.size - meanSize, 2));
        // Guests of similar sizes don't show which part of the time is fixed.
        double setup =
                Math.sqrt(variance) < meanSize / 10
                        ? ASSUMED_SETUP_SECONDS
                        : meanSeconds
                                - meanSize
                                        * mean(it ->
                                                (it.size - meanSize) * (it.seconds - meanSeconds))
                                        / variance;
        setup = Math.clamp(setup, 0, meanSeconds / 2);
        return setup + (meanSeconds - setup) * size / meanSize;
    }

    private double mean(ToDoubleFunction<Sample> value) {
        return samples.stream().mapToDouble(value).average().orElseThrow();
    }
}
