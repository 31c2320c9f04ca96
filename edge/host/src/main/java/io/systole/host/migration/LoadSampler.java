package io.systole.host.migration;

import io.systole.control.load.LoadMeter;
import io.systole.control.load.LoadMeter.Counter;
import io.systole.control.report.LoadReport.Amount;
import io.systole.control.view.Snapshot;
import io.systole.host.migration.DomainNames.Name;
import io.systole.host.xen.GuestNames;
import io.systole.host.xen.XenLoad;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.scheduler.observe.PrimitiveState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the CPU and memory counters of this host and its guests from libvirt or Xen, and from `/proc`. Under libvirt the CPU
/// time of `systoled` itself is left out: it is small, except just after the daemon's start. Not thread-safe.
final class LoadSampler {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Pattern STATISTIC = Pattern.compile("(?m)^ +([\\w.]+)=(\\d{1,19})$");
    private static final Pattern MEMORY = Pattern.compile("(?m)^(\\w+): +(\\d+) kB$");

    /// @param notFound the VMs that run here and whose domain name is unknown, by resource. They count as fixed load
    record Reading(LoadMeter.Sample sample, SortedMap<String, Name.Guessed> notFound) {}

    private final Programs programs;
    private final Path proc;
    private final DomainNames names;
    private ProcessTimes processes = ProcessTimes.NONE;
    private long otherTicks;

    LoadSampler(Programs programs, Path proc) {
        this.programs = programs;
        this.proc = proc;
        this.names = new DomainNames(programs);
    }

    Reading read(Snapshot cluster, NodeName host) throws IOException, ToolException {
        Set<String> running =
                cluster.observe().primitives().stream()
                        .filter(it -> it.nodes().contains(host))
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        var libvirt = new TreeMap<String, Map<String, String>>();
        var xen = new TreeMap<String, String>();
        var guessed = new TreeMap<String, Name.Guessed>();
        for (String vm : cluster.observe().configured().vms()) {
            Map<String, String> parameters = cluster.observe().parameters(vm, host);
            if (parameters.containsKey("xmfile")) xen.put(GuestNames.of(vm, parameters), vm);
            else if (parameters.containsKey("config")) {
                Name name = names.of(vm, Path.of(parameters.get("config")));
                if (name instanceof Name.Guessed it && running.contains(vm)) guessed.put(vm, it);
                libvirt.computeIfAbsent(
                                parameters.getOrDefault("hypervisor", ""), _ -> new TreeMap<>())
                        .put(name.value(), vm);
            }
        }
        if (!xen.isEmpty()) return new Reading(ofXen(cluster.now(), xen), new TreeMap<>());
        LoadMeter.Sample sample = ofLibvirt(cluster.now(), libvirt, running);
        guessed.keySet().removeAll(sample.vms().keySet());
        return new Reading(sample, guessed);
    }

    private LoadMeter.Sample ofXen(Instant now, Map<String, String> resources) throws IOException {
        return XenLoad.sample(now, resources, memory("MemTotal") - memory("MemAvailable"));
    }

    /// @param resources by connection URI and domain name
    /// @param running   the resources that the CIB shows on this host
    LoadMeter.Sample ofLibvirt(
            Instant now, Map<String, Map<String, String>> resources, Set<String> running)
            throws IOException, ToolException {
        ProcessTimes present = ProcessTimes.read(proc);
        var vms = new TreeMap<String, Counter>();
        long resident = 0;
        for (var connection : resources.entrySet()) {
            Map<String, String> byDomain = connection.getValue();
            // A query would start a libvirt that has been stopped.
            if (Collections.disjoint(running, byDomain.values())
                    && !present.runsAny(byDomain.keySet())) continue;
            for (String block : statistics(connection.getKey()).split("(?m)^Domain: '")) {
                String resource = byDomain.get(block.split("'\n", 2)[0]);
                if (resource == null) continue;
                Map<String, Double> values = parseStatistics(block);
                double memory = values.getOrDefault("balloon.current", 0.0);
                vms.put(
                        resource,
                        new Counter(
                                values.getOrDefault("cpu.time", 0.0) / 1e9, (long) memory / 1024));
                resident += (long) (values.getOrDefault("balloon.rss", memory) / 1024);
            }
        }
        Set<String> domains =
                resources.values().stream()
                        .flatMap(it -> it.keySet().stream())
                        .collect(Collectors.toSet());
        otherTicks += present.otherTicksSince(processes, domains);
        processes = present;
        long total = memory("MemTotal");
        // Huge pages are never available, and are no part of a guest's resident memory.
        long otherMemory = total - memory("MemAvailable") - memory("Hugetlb") - resident;
        return new LoadMeter.Sample(
                now,
                new Amount((double) cores(), total),
                new Counter(otherTicks / ProcessTimes.TICKS_PER_SECOND, otherMemory),
                vms);
    }

    /// Parses one domain's statistics. The time that its vCPUs have waited for a core is added to `cpu.time`: it is demand, too.
    private static Map<String, Double> parseStatistics(String block) {
        var values = new HashMap<String, Double>();
        STATISTIC
                .matcher(block)
                .results()
                .forEach(it ->
                        values.merge(
                                it.group(1).replaceFirst("^vcpu\\.\\d+\\.delay$", "cpu.time"),
                                Double.valueOf(it.group(2)),
                                Double::sum));
        return values;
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

    /// Without `--nowait` libvirt waits 30 s for each domain that is arriving or hung.
    private String statistics(String uri) throws IOException, ToolException {
        var answer =
                programs.run(
                        LIMIT,
                        List.of(
                                "virsh",
                                "--readonly",
                                "--connect",
                                uri.isEmpty() ? "qemu:///system" : uri,
                                "domstats",
                                "--nowait",
                                "--list-active",
                                "--cpu-total",
                                "--vcpu",
                                "--balloon"));
        if (answer.exitCode() != 0)
            throw new IOException(
                    "`virsh domstats` fails: "
                            + answer.errors().lines().findFirst().orElse("no message"));
        return answer.output();
    }
}
