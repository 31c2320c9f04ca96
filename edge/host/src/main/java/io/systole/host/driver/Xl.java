package io.systole.host.driver;

import io.systole.control.cluster.load.LoadMeter.Counter;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.guest.xen.XenDomain;
import io.systole.control.guest.xen.XenDomain.State;
import io.systole.host.files.FileErrors;
import io.systole.host.protocol.HypervisorLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs Xen's command `xl`, and parses its answers.
record Xl(HostSystem host) {
    private static final Duration LIMIT = Duration.ofSeconds(45);

    /// Matches a row of `xl list`: name, id, memory, vCPUs, state flags and processor time.
    private static final Pattern ROW =
            Pattern.compile(
                    "(?m)^(\\S+) +(\\d{1,9}) +(\\d{1,12}) +\\d+ +([-r][-b][-p][-s]\\S[-d]) +(\\d+\\.\\d+)$");

    private static final Pattern JSON_NAME = Pattern.compile("\"name\": *\"([^\"]*)\"");
    private static final Pattern JSON_DISK = Pattern.compile("\"pdev_path\": *\"([^\"]*)\"");

    /// A row of `xl list`.
    ///
    /// @param counter the memory, and the processor time that the domain has used. Xen does not report how long it has waited
    record Row(String name, int id, State state, Counter counter) {}

    private String run(String... arguments) throws IOException {
        return host.run(
                "xl " + arguments[0],
                LIMIT,
                Stream.concat(Stream.of("xl"), Stream.of(arguments)).toList());
    }

    /// Returns all domains, beginning with Domain-0.
    List<Row> list() throws IOException {
        List<Row> rows = ROW.matcher(run("list")).results().map(Xl::row).toList();
        if (rows.isEmpty()) throw new IOException("`xl list` answers in an unknown form");
        return rows;
    }

    private static Row row(MatchResult columns) {
        return new Row(
                columns.group(1),
                Integer.parseInt(columns.group(2)),
                state(columns.group(4)),
                new Counter(
                        Double.parseDouble(columns.group(5)), Long.parseLong(columns.group(3))));
    }

    /// Decodes the six flags of `xl list`: running, blocked, paused, shut down, the reason of the shutdown, and dying. The
    /// reason `s` means suspended. The first two flags are ignored, because a live guest alternates between them. Any other
    /// shutdown, and a dying domain, count as ended.
    private static State state(String flags) {
        if (flags.endsWith("----")) return State.RUNNING;
        if (flags.endsWith("p---")) return State.PAUSED;
        return flags.endsWith("ss-") ? State.SUSPENDED : State.ENDED;
    }

    /// Returns what each domain has as disks, by its name: files, devices, or the targets of scripts.
    Map<String, List<String>> disks() throws IOException {
        var disks = new HashMap<String, List<String>>();
        for (String domain : run("list", "--long").split("\"config\":", -1)) {
            Matcher name = JSON_NAME.matcher(domain);
            if (name.find())
                disks.put(
                        name.group(1),
                        JSON_DISK
                                .matcher(domain)
                                .results()
                                .map(it -> it.group(1).replace("\\/", "/"))
                                .toList());
        }
        if (disks.isEmpty()) throw new IOException("`xl list --long` answers in an unknown form");
        return disks;
    }

    /// Returns the counters of the cluster's VMs. Domain-0 and all other guests are summed up as the host's other load.
    /// A VM has no *resident* memory, because `/proc/meminfo` shows only Domain-0.
    ///
    /// @param resources the cluster's VMs, by domain name
    HypervisorLoad load(Map<String, String> resources) throws IOException {
        String info = run("info");
        // Without the boot option dom0_mem, Domain-0 has all memory, and gives it to the guests on
        // demand.
        boolean isDom0Fixed = info.contains("dom0_mem=");
        var vms = new ArrayList<HypervisorLoad.Vm>();
        double otherSeconds = 0;
        long otherMemory = 0;
        for (Row row : list()) {
            String resource = resources.get(row.name);
            if (resource != null)
                vms.add(new HypervisorLoad.Vm(resource, row.name, row.counter, /* resident= */ 0));
            // Skip the extra domain of a migration: its guest is counted on the other host.
            else if (XenDomain.guest(row.name).equals(row.name)) {
                otherSeconds += row.counter.cpuSeconds();
                boolean isDom0 = row.id == 0;
                if (!isDom0 || isDom0Fixed) otherMemory += row.counter.memory();
            }
        }
        var capacity =
                new LoadReport.Amount(
                        (double) number(info, "nr_cpus"), number(info, "total_memory"));
        return new HypervisorLoad(
                vms,
                Optional.of(
                        new HypervisorLoad.Machine(
                                capacity,
                                new Counter(otherSeconds, otherMemory),
                                /* lacksOwnMemory= */ !isDom0Fixed)));
    }

    /// Guests get what Domain-0 leaves, less 1/64 for Xen itself. Without `dom0_mem`, Domain-0 shrinks as they need.
    GuestDriver.Offer offer() throws IOException {
        String info = run("info");
        long total = number(info, "total_memory");
        long memory =
                info.contains("dom0_mem=")
                        ? total - total / 64 - list().getFirst().counter.memory()
                        : HostSystem.withoutReserve(total);
        List<String> features = XenFeatures.in(info);
        String vendor =
                features.isEmpty()
                        ? ""
                        : host.procValue("cpuinfo", "vendor_id")
                                .replaceAll("Genuine|Authentic", "");
        return new GuestDriver.Offer(
                Math.max(0, memory), new HostPlatform(vendor, features, List.of(), List.of()));
    }

    private static long number(String info, String name) throws IOException {
        var line = Pattern.compile("(?m)^" + name + " *: (\\d{1,12})$").matcher(info);
        if (!line.find()) throw new IOException("`xl info` does not report " + name);
        return Long.parseLong(line.group(1));
    }

    /// Destroys a domain. `xl` runs the scripts that release its disks and interfaces. These need more rights than the
    /// confined helper has, so systemd runs the command.
    void destroy(int id) throws IOException {
        var command = new ArrayList<String>();
        if (FileErrors.exists(host.root().resolve("run/systemd/system")))
            command.addAll(
                    List.of(
                            "systemd-run",
                            "--quiet",
                            "--wait",
                            "--pipe",
                            "--collect",
                            "--property=DefaultDependencies=no"));
        command.addAll(List.of("xl", "destroy", Integer.toString(id)));
        host.run("xl destroy", LIMIT, command);
    }

    Optional<Row> find(String domain) throws IOException {
        return list().stream().filter(it -> it.name.equals(domain)).findFirst();
    }

    /// Returns a time at which the domain existed. Each boot has a new one, for which Xen's library writes a file.
    Optional<Instant> createdBefore(String domain) throws IOException {
        Optional<String> prefix = find(domain).map(it -> "userdata-d." + it.id + ".");
        var times = new ArrayList<Instant>();
        for (Path file : FileErrors.list(host.root().resolve("var/lib/xen")))
            if (prefix.filter(String.valueOf(file.getFileName())::startsWith).isPresent())
                times.add(Files.getLastModifiedTime(file).toInstant());
        return times.stream().max(Comparator.naturalOrder());
    }
}
