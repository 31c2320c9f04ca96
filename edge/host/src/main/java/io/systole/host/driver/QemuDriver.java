package io.systole.host.driver;

import io.systole.cib.status.DiskJob;
import io.systole.control.cluster.load.LoadMeter;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.facts.GuestNeeds;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.Hypervisor.Job;
import io.systole.host.check.GuestAgent;
import io.systole.host.driver.HostSystem.RootProcess;
import io.systole.host.protocol.HypervisorLoad;
import io.systole.host.protocol.ListedDomain.Migration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The [GuestDriver] for QEMU by libvirt.
final class QemuDriver extends LibvirtDriver {
    private static final Pattern JOB_STATISTIC = Pattern.compile("(?m)^(\\w+): *(\\d{1,18})");
    private static final Pattern LOAD_STATISTIC = Pattern.compile("(?m)^ +([\\w.]+)=(\\d{1,19})$");
    private static final Pattern GUEST_GONE =
            Pattern.compile("\\(error: (failed to get domain|.*domain is not running)");
    private static final Pattern MIGRATING_VIRSH = Pattern.compile("^(\\S*/)?virsh .*\\bmigrate ");

    private final QemuStatusFiles statusFiles;
    private final BootListener boots;

    /// As of the last [#offer].
    private volatile Optional<QemuPlatform> platform = Optional.empty();

    QemuDriver(HostSystem host, String uri, LibvirtGuests guests) {
        super(host, uri, guests);
        this.boots =
                new BootListener(
                        List.of(
                                "virsh",
                                "--readonly",
                                "--connect",
                                uri,
                                "event",
                                "--all",
                                "--loop"));
        this.statusFiles = new QemuStatusFiles(host.root());
    }

    @Override
    public void clearCaches() {
        super.clearCaches();
        statusFiles.clear();
    }

    @Override
    Migration migration(String domain) {
        return statusFiles.migration(domain);
    }

    @Override
    public Optional<Offer> offer() throws IOException {
        if (!isLocal()) return Optional.empty();
        var present =
                new QemuPlatform(
                        CpuMap.below(host.root()),
                        describe("capabilities"),
                        describe("domcapabilities"));
        platform = Optional.of(present);
        return Optional.of(
                new Offer(HostSystem.withoutReserve(host.ordinaryMemory()), present.ofHost()));
    }

    @Override
    public Map<String, GuestNeeds> needs(Map<String, Definition> definitions) throws IOException {
        var needs = new HashMap<String, GuestNeeds>();
        for (var it : settledDomains(definitions.keySet()).entrySet())
            needs.put(it.getKey(), platform.orElseThrow().ofGuest(it.getValue()));
        return needs;
    }

    @Override
    public HypervisorLoad load(Map<String, String> resources) throws IOException {
        if (!mayHaveGuests()) return HypervisorLoad.NONE;
        // Without `--nowait` libvirt waits 30 s for each domain that is arriving or hung.
        String statistics =
                query(
                        "domstats",
                        "--nowait",
                        "--list-active",
                        "--cpu-total",
                        "--vcpu",
                        "--balloon");
        var vms = new ArrayList<HypervisorLoad.Vm>();
        for (String block : statistics.split("(?m)^Domain: '", -1)) {
            String domain = block.split("'\n", 2)[0];
            String resource = resources.get(domain);
            if (resource != null) vms.add(load(resource, domain, block));
        }
        return new HypervisorLoad(vms, Optional.empty());
    }

    /// Parses one domain's statistics, which are in nanoseconds and KiB. The time that the guest's vCPUs have waited for a
    /// core counts as processor time, because it is demand, too.
    private static HypervisorLoad.Vm load(String resource, String domain, String statistics) {
        var values = new HashMap<String, Double>();
        for (MatchResult it : LOAD_STATISTIC.matcher(statistics).results().toList())
            values.merge(
                    it.group(1).replaceFirst("^vcpu\\.\\d+\\.delay$", "cpu.time"),
                    Double.valueOf(it.group(2)),
                    Double::sum);
        double memory = values.getOrDefault("balloon.current", 0.0);
        return new HypervisorLoad.Vm(
                resource,
                domain,
                new LoadMeter.Counter(
                        values.getOrDefault("cpu.time", 0.0) / 1e9, (long) memory / 1024),
                (long) (values.getOrDefault("balloon.rss", memory) / 1024));
    }

    /// Returns the state of the domain's migration. The call blocks during the guest's final pause.
    @Override
    public Job job(String domain) throws IOException {
        Map<String, Long> values;
        try {
            values = statistics(query("domjobinfo", "--domain", domain, "--rawstats"));
        } catch (IOException failure) {
            String cause = String.valueOf(failure.getMessage());
            if (GUEST_GONE.matcher(cause).find())
                return new Hypervisor.Unknown(cause, /* isGuestGone= */ true);
            throw failure;
        }
        long total = values.getOrDefault("memory_total", 0L);
        // libvirt reports no amount of memory unless a job is copying it.
        if (total == 0) return new Hypervisor.Idle();
        long remaining = Math.min(total, values.getOrDefault("memory_remaining", total));
        OptionalLong rate = above(0, values.get("memory_bps"));
        OptionalLong secondsLeft = rate.stream().map(it -> remaining / it).findFirst();
        OptionalLong repeatedRound = above(1, values.get("memory_iteration"));
        OptionalLong throttle = above(0, values.get("auto_converge_throttle"));
        return new Hypervisor.Copying(
                new MigrationProgress(
                        1 - (double) remaining / total, rate, secondsLeft, repeatedRound, throttle),
                remaining,
                values.getOrDefault("memory_processed", 0L),
                Duration.ofMillis(values.getOrDefault("downtime", 0L)));
    }

    /// Returns the value if it is present and greater than the limit.
    private static OptionalLong above(long limit, @Nullable Long value) {
        return value != null && value > limit ? OptionalLong.of(value) : OptionalLong.empty();
    }

    /// Returns the pause of the last completed migration. libvirt measures it with the clocks of both hosts.
    @Override
    public Optional<Duration> lastPause(String domain) throws IOException {
        String answer =
                query(
                        "domjobinfo",
                        "--domain",
                        domain,
                        "--rawstats",
                        "--completed",
                        "--keep-completed");
        return Optional.ofNullable(statistics(answer).get("downtime")).map(Duration::ofMillis);
    }

    private static Map<String, Long> statistics(String answer) throws IOException {
        if (!answer.contains("Job type:"))
            throw new IOException("`virsh domjobinfo` answers in an unknown form");
        var values = new HashMap<String, Long>();
        JOB_STATISTIC
                .matcher(answer)
                .results()
                .forEach(it -> values.put(it.group(1), Long.valueOf(it.group(2))));
        return values;
    }

    @Override
    public void allowPause(String domain, Duration pause) throws IOException {
        checkIsLeaving(domain);
        change(
                "migrate-setmaxdowntime",
                "--downtime",
                Long.toString(pause.toMillis()),
                "--domain",
                domain);
    }

    @Override
    public void abort(String resource, String domain) throws IOException {
        checkIsLeaving(domain);
        change("domjobabort", "--domain", domain);
        try {
            endWaitForLostTarget(resource, domain);
        } catch (IOException unknown) {
            // The abort has worked. The agent then ends half a minute later.
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /// Fails unless the domain's job is an outgoing migration. It might also be a backup, a snapshot or an incoming
    /// migration.
    private void checkIsLeaving(String domain) throws IOException {
        if (!hasJobLine(domain, "Operation: *Outgoing migration"))
            throw new IOException("libvirt reports no outgoing migration");
    }

    private boolean hasJobLine(String domain, String line) throws IOException {
        return Pattern.compile("(?m)^" + line)
                .matcher(query("domjobinfo", "--domain", domain))
                .find();
    }

    /// Terminates the resource agent's `virsh` if the target of the aborted migration is lost. After an abort `virsh`
    /// notifies the target, and waits half a minute for a lost one.
    ///
    /// A target that is still a member must get that message, so that it removes its half of the guest before it is probed.
    /// A lost target needs no message, because it is fenced.
    private void endWaitForLostTarget(String resource, String domain)
            throws IOException, InterruptedException {
        String members = host.run("crm_node", LIMIT, List.of("crm_node", "--list"));
        for (MatchResult lost :
                Pattern.compile("(?m)^\\S+ (\\S+) lost$").matcher(members).results().toList())
            for (RootProcess virsh : host.processes(MIGRATING_VIRSH))
                if (virsh.hasInEnvironment(
                                "OCF_RESOURCE_INSTANCE=" + resource,
                                "OCF_RESKEY_CRM_meta_migrate_target=" + lost.group(1))
                        && awaitRunning(domain)) host.signal(virsh, "TERM");
    }

    /// Waits up to two seconds for the abort to take effect, and returns whether the guest runs here without a job.
    private boolean awaitRunning(String domain) throws IOException, InterruptedException {
        for (int i = 0; i < 10; i++) {
            if (hasJobLine(domain, "Job type: *None")
                    && query("domstate", "--domain", domain).strip().equals("running")) return true;
            Thread.sleep(200);
        }
        return false;
    }

    @Override
    public Optional<DiskJob> diskJob(String domain) throws IOException {
        return statusFiles.diskJob(domain);
    }

    @Override
    public void watchReboots() throws IOException {
        boots.keepListening();
    }

    @Override
    public Optional<Instant> bootedBefore(String domain) {
        return boots.bootedBefore(domain);
    }

    @Override
    public Optional<GuestAgent> agent(String domain) {
        return Optional.of(new GuestAgent(host.programs(), kind(), uri, domain));
    }

    @Override
    public OptionalLong diskRequests(String domain) throws IOException {
        return LOAD_STATISTIC
                .matcher(query("domstats", "--block", "--domain", domain))
                .results()
                .filter(it -> it.group(1).endsWith(".reqs"))
                .mapToLong(it -> Long.parseLong(it.group(2)))
                .reduce(Long::sum);
    }
}
