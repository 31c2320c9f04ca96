package io.systole.host.load;

import static java.util.stream.Collectors.toSet;

import io.systole.control.cluster.load.LoadMeter;
import io.systole.control.cluster.load.LoadMeter.Counter;
import io.systole.control.cluster.report.LoadReport;
import io.systole.host.protocol.HypervisorLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Reads the CPU and memory counters of this host from `/proc`, and joins them with the hypervisor's. Under QEMU the CPU time of
/// `systoled` itself is left out: it is small, except just after the daemon's start. Not thread-safe.
final class LoadSampler {
    private static final Pattern MEMORY = Pattern.compile("(?m)^(\\w+): +(\\d+) kB$");

    private final Path proc;

    /// The processor times of all processes at the previous sample.
    private ProcessTimes processes = ProcessTimes.NONE;

    /// The processor time, summed over all samples, of the processes other than the cluster's guests and this daemon.
    private long otherTicks;

    LoadSampler(Path proc) {
        this.proc = proc;
    }

    LoadMeter.Sample sample(Instant now, HypervisorLoad load) throws IOException {
        var vms = new TreeMap<String, Counter>();
        load.vms().forEach(it -> vms.put(it.resource(), it.counter()));
        long total = memory("MemTotal");
        long used = total - memory("MemAvailable");
        // Under Xen the figures come from the hypervisor, because /proc shows only Domain-0.
        if (load.machine().orElse(null)
                instanceof HypervisorLoad.Machine(var capacity, var other, var lacksOwnMemory))
            return new LoadMeter.Sample(
                    now,
                    capacity,
                    new Counter(other.cpuSeconds(), other.memory() + (lacksOwnMemory ? used : 0)),
                    vms);

        ProcessTimes present = ProcessTimes.read(proc);
        otherTicks +=
                present.otherTicksSince(
                        processes,
                        load.vms().stream().map(HypervisorLoad.Vm::domain).collect(toSet()));
        processes = present;
        long resident = load.vms().stream().mapToLong(HypervisorLoad.Vm::resident).sum();
        // Huge pages are never available, and are no part of a guest's resident memory.
        long otherMemory = used - memory("Hugetlb") - resident;
        return new LoadMeter.Sample(
                now,
                new LoadReport.Amount((double) cores(), total),
                new Counter(otherTicks / ProcessTimes.TICKS_PER_SECOND, otherMemory),
                vms);
    }

    private long cores() throws IOException {
        return Files.readAllLines(proc.resolve("stat")).stream()
                .filter(it -> it.matches("cpu\\d+ .*"))
                .count();
    }

    /// Returns a value of `/proc/meminfo`, in MiB.
    private long memory(String name) throws IOException {
        return MEMORY.matcher(Files.readString(proc.resolve("meminfo")))
                .results()
                .filter(it -> it.group(1).equals(name))
                .mapToLong(it -> Long.parseLong(it.group(2)) / 1024)
                .sum();
    }
}
