package io.systole.control.cluster.load;

import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.LoadReport.Amount;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Turns the CPU and memory counters of one host into a [LoadReport] of exponential moving averages.
public final class LoadMeter {
    /// The time constant of the moving average: a sample of one minute has a weight of 1/30.
    private static final double MEAN_SECONDS = 1800;

    /// A mean that covers less time than this is replaced by the next sample. Such a mean stems from the start of the daemon,
    /// when the host is busy.
    private static final double PROVISIONAL_SECONDS = 30;

    /// The highest plausible CPU use outside the VMs, in multiples of the host's cores. It is above 1 because the times of
    /// samples are not exact.
    private static final double MAX_OTHER = 1.1;

    /// The highest plausible CPU demand of a VM, in the same unit. It includes waiting time, and all vCPUs may wait for a core.
    private static final double MAX_VM = 4;

    /// How long a VM that has left stays in the report, so that its new host can take over its mean.
    private static final Duration KEEP_AFTER_DEPARTURE = Duration.ofMinutes(3);

    /// @param cpuSeconds the CPU time since any earlier moment. For a VM it includes the time spent waiting for a core
    /// @param memory     in MiB
    public record Counter(double cpuSeconds, long memory) {}

    /// @param other what the host uses besides the VMs
    /// @param vms   by resource
    public record Sample(Instant at, Amount capacity, Counter other, Map<String, Counter> vms) {}

    /// @param seconds how much time the mean covers
    private record Mean(double cores, double seconds) {
        static final Mean NONE = new Mean(0, 0);

        /// Returns the mean with one more sample. The sample is ignored if the counter has fallen, which means a reset. It is
        /// also ignored if the counter has risen impossibly fast, because then it counts something else.
        Mean with(Counter before, Counter now, double elapsed, double maxCores) {
            if (elapsed <= 0) return this;
            double used = (now.cpuSeconds() - before.cpuSeconds()) / elapsed;
            if (used < 0 || used > maxCores) return this;
            if (seconds < PROVISIONAL_SECONDS) return new Mean(used, elapsed);
            // The mean is a plain average until it covers MEAN_SECONDS.
            double weight = Math.min(1, elapsed / Math.min(MEAN_SECONDS, seconds + elapsed));
            return new Mean(cores + weight * (used - cores), seconds + elapsed);
        }
    }

    /// The state of one VM.
    ///
    /// @param arrived when it came here by a migration; empty if no other host has reported it
    /// @param seen the time of the last sample that had it
    private record Tracked(Mean mean, long memory, Optional<Instant> arrived, Instant seen) {}

    private final NodeName host;
    private final Map<String, Tracked> vms = new TreeMap<>();

    /// The mean of what the host uses besides the VMs.
    private Mean other = Mean.NONE;

    private Optional<Sample> previous = Optional.empty();

    public LoadMeter(NodeName host) {
        this.host = host;
    }

    /// Adds a sample to the means, and returns the new report.
    ///
    /// @param reports the latest reports of all hosts. A VM that has just arrived takes its mean from its former host's report
    /// @return empty until two samples have given a mean, because CPU use is the difference between two samples
    public Optional<LoadReport> add(Sample sample, List<LoadReport> reports) {
        Sample before = previous.orElse(sample);
        double elapsed = Duration.between(before.at(), sample.at()).toMillis() / 1000.0;
        double cores = sample.capacity().cores();
        other = other.with(before.other(), sample.other(), elapsed, MAX_OTHER * cores);
        for (var vm : sample.vms().entrySet()) {
            String resource = vm.getKey();
            Counter counter = vm.getValue();
            Counter earlier = before.vms().get(resource);
            Tracked known =
                    earlier == null || !vms.containsKey(resource)
                            ? initialState(resource, sample.at(), reports)
                            : vms.get(resource);
            // A VM that the previous sample lacks has no difference yet, so its mean stays.
            Mean mean =
                    earlier == null
                            ? known.mean()
                            : known.mean().with(earlier, counter, elapsed, MAX_VM * cores);
            vms.put(resource, new Tracked(mean, counter.memory(), known.arrived(), sample.at()));
        }
        vms.values().removeIf(it -> it.seen().plus(KEEP_AFTER_DEPARTURE).isBefore(sample.at()));
        previous = Optional.of(sample);
        return other.seconds() == 0 ? Optional.empty() : Optional.of(report(sample));
    }

    /// Returns the state of a VM that is new here. If another host still reports the VM, it has migrated and keeps its
    /// mean, which counts as covering the full [#MEAN_SECONDS].
    private Tracked initialState(String resource, Instant now, List<LoadReport> reports) {
        return reports.stream()
                .filter(it -> !it.host().equals(host) && it.isFresh(now))
                .flatMap(it -> it.vms().stream())
                .filter(it -> it.resource().equals(resource))
                .findFirst()
                .map(it -> new Mean(it.demand().cores(), MEAN_SECONDS))
                .map(mean -> new Tracked(mean, /* memory= */ 0, Optional.of(now), now))
                .orElse(
                        new Tracked(
                                Mean.NONE, /* memory= */ 0, /* arrived= */ Optional.empty(), now));
    }

    /// Builds the report. Each VM has the minutes since it arrived by a migration, or `NEVER_MOVED`.
    private LoadReport report(Sample sample) {
        var measured = new ArrayList<LoadReport.Vm>();
        for (var vm : vms.entrySet()) {
            Tracked it = vm.getValue();
            var never = LoadReport.Vm.NEVER_MOVED;
            var since = it.arrived().map(at -> Duration.between(at, sample.at()).toMinutes());
            var minutes = since.isPresent() ? Math.clamp(since.get(), 0, never) : never;
            var demand = new Amount(it.mean().cores(), it.memory());
            measured.add(new LoadReport.Vm(vm.getKey(), demand, minutes));
        }
        return new LoadReport(
                host,
                sample.at(),
                /* minutes= */ (long) other.seconds() / 60,
                sample.capacity(),
                new Amount(other.cores(), Math.max(0, sample.other().memory())),
                measured);
    }
}
