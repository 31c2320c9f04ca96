package io.systole.pacemaker.migration;

import io.systole.control.ConfiguredResources;
import io.systole.control.LoadReport.Amount;
import io.systole.control.Snapshot;
import io.systole.control.load.LoadMeter;
import io.systole.control.load.LoadMeter.Counter;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.xen.GuestNames;
import io.systole.pacemaker.xen.XenLoad;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the counters of this host and its guests from libvirt or Xen, and from `/proc`.
record LoadSampler(Programs programs, Path proc) {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Pattern STATISTIC = Pattern.compile("(?m)^ +([\\w.]+)=(\\d{1,19})$");
    private static final Pattern MEMORY =
            Pattern.compile("(?m)^(MemTotal|MemAvailable): +(\\d+) kB$");
    private static final double TICKS_PER_SECOND = 100;

    LoadMeter.Sample sample(Snapshot cluster, NodeName host) throws IOException, ToolException {
        var libvirt = new TreeMap<String, Map<String, String>>();
        var xen = new TreeMap<String, String>();
        for (String vm : ConfiguredResources.of(cluster.cib()).machines()) {
            Map<String, String> parameters = cluster.observe().parameters(vm, host);
            if (parameters.containsKey("xmfile")) xen.put(GuestNames.of(vm, parameters), vm);
            else if (parameters.containsKey("config"))
                libvirt.computeIfAbsent(
                                parameters.getOrDefault("hypervisor", ""), _ -> new TreeMap<>())
                        .put(Libvirt.domain(Path.of(parameters.get("config"))), vm);
        }
        return xen.isEmpty()
                ? ofLibvirt(cluster.now(), libvirt)
                : XenLoad.sample(cluster.now(), xen, memory("MemTotal") - memory("MemAvailable"));
    }

    /// @param resources by connection URI and domain name
    LoadMeter.Sample ofLibvirt(Instant now, Map<String, Map<String, String>> resources)
            throws IOException, ToolException {
        var vms = new TreeMap<String, Counter>();
        long resident = 0;
        for (var connection : resources.entrySet())
            for (String block : statistics(connection.getKey()).split("(?m)^Domain: '")) {
                String resource = connection.getValue().get(block.split("'\n", 2)[0]);
                if (resource == null) continue;
                var facts = new HashMap<String, Double>();
                // The time that all vCPUs have waited for a core counts as demand, too.
                STATISTIC
                        .matcher(block)
                        .results()
                        .forEach(it ->
                                facts.merge(
                                        it.group(1)
                                                .replaceFirst("^vcpu\\.\\d+\\.delay$", "cpu.time"),
                                        Double.valueOf(it.group(2)),
                                        Double::sum));
                double memory = facts.getOrDefault("balloon.current", 0.0);
                vms.put(
                        resource,
                        new Counter(
                                facts.getOrDefault("cpu.time", 0.0) / 1e9, (long) memory / 1024));
                resident += (long) (facts.getOrDefault("balloon.rss", memory) / 1024);
            }
        long total = memory("MemTotal");
        long cores =
                Files.readAllLines(proc.resolve("stat")).stream()
                        .filter(it -> it.matches("cpu\\d+ .*"))
                        .count();
        var domains = resources.values().stream().flatMap(it -> it.keySet().stream()).toList();
        return new LoadMeter.Sample(
                now,
                new Amount((double) cores, total),
                new Counter(otherSeconds(domains), total - memory("MemAvailable") - resident),
                vms);
    }

    /// In MiB.
    private long memory(String name) throws IOException {
        return MEMORY.matcher(Files.readString(proc.resolve("meminfo")))
                .results()
                .filter(it -> it.group(1).equals(name))
                .mapToLong(it -> Long.parseLong(it.group(2)) / 1024)
                .sum();
    }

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

    /// The CPU time of all processes but the guests', with that of their ended children. Unlike the kernel's total, this is also
    /// right for a host in a container.
    private double otherSeconds(List<String> domains) throws IOException {
        long ticks = 0;
        try (var processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path process : processes) ticks += ticks(process, domains);
        }
        return ticks / TICKS_PER_SECOND;
    }

    private static long ticks(Path process, List<String> domains) {
        try {
            String stat = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
            if (stat.contains("(qemu")) {
                String command =
                        Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
                if (domains.stream().anyMatch(it -> command.contains("guest=" + it + ",")))
                    return 0;
            }
            return Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
                    .skip(11)
                    .limit(4)
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException ended) {
            return 0;
        }
    }
}
