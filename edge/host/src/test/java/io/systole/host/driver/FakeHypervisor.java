package io.systole.host.driver;

import static java.util.stream.Collectors.joining;

import io.systole.cib.document.Element;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.host.FakeHost;
import io.systole.host.files.MountGuard;
import io.systole.model.GuestKind;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Stands in for `virsh` and `xl` on a host that runs the guest `www`, and refuses what the real ones refuse.
final class FakeHypervisor implements Programs {
    static final int TRANSPORT = 71;
    private static final String RECORD = "var/lib/xen/userdata-d.3.4cdc2d33.libxl-json";
    private static final long MIB = 1 << 20;

    final GuestKind kind;
    final FakeHost host;
    final List<String> calls = new ArrayList<>();

    /// What each program prints as its error, unless this is empty.
    String error = "";

    /// What each program prints instead of its answer, unless this is empty.
    String nonsense = "";

    /// The state as `xl list` shows it.
    String flags = "-b----";

    String otherRows = "";
    String xenOptions = "dom0_mem=4096M";
    String members = "";
    List<String> disks = List.of("/vms/www.img");
    boolean isMigrating;
    private boolean hasDomain = true;
    private boolean isRebooting;
    private Instant now = Instant.EPOCH;
    private long sent;
    private final Hypervisor.Guest guest;
    private final GuestDrivers drivers;

    FakeHypervisor(GuestKind kind, Path root) {
        this.kind = kind;
        host = new FakeHost(root, "host1", () -> Element.of("cib"), this);
        host.file("proc/self/mounts", "none / ext4 rw 0 0");
        if (kind == GuestKind.XL) {
            String file =
                    host.file(
                                    "web.cfg",
                                    "name = 'www'\nmemory = 2048\ndisk = [ '/vms/www.img,raw,xvda,rw' ]\n")
                            .toString();
            guest = new Hypervisor.Guest("web", Map.of("xmfile", file));
            host.file(RECORD, "{}");
        } else {
            String file = host.file("web.xml", xml()).toString();
            guest =
                    new Hypervisor.Guest(
                            "web",
                            Map.of(
                                    "config",
                                    file,
                                    "hypervisor",
                                    kind == GuestKind.QEMU ? "qemu:///system" : "xen:///system"));
            host.file("run/libvirt/%s/www.xml".formatted(libvirtDirectory()), "<domstatus/>");
        }
        drivers =
                new GuestDrivers(
                        this,
                        root,
                        new LocalDefinitions(new MountGuard(root)),
                        new LibvirtGuests(this, root),
                        () -> now);
    }

    String libvirtDirectory() {
        return kind == GuestKind.QEMU ? "qemu" : "libxl";
    }

    GuestDrivers drivers() {
        return drivers;
    }

    LocalVm vm() {
        return drivers.find(guest);
    }

    /// Lets a migration of the guest copy for ten more seconds.
    void send(long mebibytes) {
        isMigrating = true;
        now = now.plusSeconds(10);
        sent += mebibytes * MIB;
        if (kind != GuestKind.XL) return;
        host.process(70, 1, 0, "/usr/lib/xen-4.17/bin/xl migrate www host2");
        host.process(TRANSPORT, 70, 0, "ssh host2 xl migrate-receive");
        host.file("proc/%d/io".formatted(TRANSPORT), "rchar: %1$d\nwchar: %1$d\n".formatted(sent));
    }

    /// Lets the guest reboot, up to the moment at which Xen has destroyed its domain. QEMU keeps its domain.
    void beginReboot() throws IOException {
        if (kind == GuestKind.QEMU) return;
        destroyDomain();
        isRebooting = true;
        if (kind != GuestKind.XL) return;
        host.process(80, 1, 0, "/usr/lib/xen-4.17/bin/xl migrate-receive");
        Files.createSymbolicLink(
                Files.createDirectories(host.root().resolve("proc/80/fd")).resolve("1"),
                Path.of("/var/log/xen/xl-www--incoming.log"));
    }

    void destroyDomain() throws IOException {
        hasDomain = false;
        Files.delete(
                host.root()
                        .resolve(
                                kind == GuestKind.XL
                                        ? RECORD
                                        : "run/libvirt/%s/www.xml".formatted(libvirtDirectory())));
        host.file("run/libvirt/%s/foreign guest.xml".formatted(libvirtDirectory()), "<domstatus/>");
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    private String xml() {
        var devices = new StringBuilder();
        for (String disk : disks)
            devices.append(
                    "<disk type='file'><source file='%s'/><target dev='vd%d'/></disk>"
                            .formatted(disk, disks.indexOf(disk)));
        return "<domain type='%s'>\n<name>www</name>\n<memory unit='MiB'>2048</memory><devices>%s</devices>\n</domain>\n"
                .formatted(kind == GuestKind.QEMU ? "kvm" : "xen", devices);
    }

    @Override
    public Result run(Duration timeout, List<String> command) throws ToolException {
        String line = String.join(" ", command);
        calls.add(line);
        if (!error.isEmpty()) return new Result(1, "", error);
        if (!nonsense.isEmpty()) return new Result(0, nonsense, "");
        if (line.equals("kill -KILL " + TRANSPORT)) isMigrating = false;
        if (line.startsWith("virsh") && kind != GuestKind.XL) return virsh(line);
        if (line.startsWith("xl") && kind != GuestKind.QEMU)
            return new Result(
                    0, hasDomain ? xl(line) : xl(line).replaceAll(".*\\bwww\\b.*\n", ""), "");
        if (line.matches("(kill|crm_node|systemctl|systemd-run) .*"))
            return new Result(0, members, "");
        throw new ToolException(
                ToolException.Reason.NOT_INSTALLED, command.getFirst() + " is not installed.");
    }

    private Result virsh(String line) {
        if (kind != GuestKind.QEMU
                && line.matches(".* (domstats|domjobabort|migrate-setmaxdowntime) .*"))
            return new Result(
                    1, "", "error: this function is not supported by the connection driver");
        if (line.contains("domjobabort")) {
            if (line.contains("--readonly"))
                return new Result(1, "", "error: operation forbidden: read only access");
            isMigrating = false;
        }
        return new Result(0, virshOutput(line), "");
    }

    private String virshOutput(String line) {
        boolean isPaused = flags.contains("p");
        if (line.contains("list --name")) {
            String active = (hasDomain ? "www\n" : "") + "foreign guest\n";
            String all = "\n/\n" + active + (isRebooting ? "www\n" : "");
            return (isPaused ? "www\n" : "")
                    + "\n/\n"
                    + active
                    + (line.endsWith("--all") ? all : "");
        }
        if (line.contains("dumpxml")) return "running (booted)\n\n" + xml();
        if (line.contains("domstate")) return isPaused ? "paused" : "running";
        if (line.contains("domstats"))
            return """
            Domain: 'www'
              cpu.time=15000000000
              cpu.user=1
              balloon.current=2097152
              balloon.rss=1048576
              vcpu.0.time=9000000000
              vcpu.0.delay=3000000000
              vcpu.1.delay=2000000000

            Domain: 'foreign guest'
              cpu.time=7000000000
            """;
        if (!line.contains("--rawstats"))
            return isMigrating
                    ? "Job type: Unbounded\nOperation: Outgoing migration"
                    : "Job type: None";
        return isMigrating
                ? "Job type: 2\n\nmemory_total: %d\nmemory_remaining: %d\n"
                        .formatted(2048 * MIB, 2048 * MIB - sent)
                : "Job type: 0";
    }

    private String xl(String line) {
        if (line.equals("xl info"))
            return "nr_cpus                : 8\ntotal_memory           : 32768\nxen_commandline        : placeholder "
                    + xenOptions;
        if (line.equals("xl list --long"))
            return """
            [ { "domid": 0, "config": { "c_info": { "type": "pv", "name": "Domain-0" } } },
              { "domid": 3, "config": { "c_info": { "type": "pv", "name": "www", "domid": 4294967295 }, "disks": [ %s ] } } ]
            """
                    .formatted(
                            disks.stream()
                                    .map(
                                            "{ \"backend_domid\": 0, \"pdev_path\": \"%s\" }"
                                                    ::formatted)
                                    .collect(joining(", ")));
        return """
        Name                                        ID   Mem VCPUs\tState\tTime(s)
        Domain-0                                     0  4096     8     r-----     100.5
        www                                          3  2048     2     %s      20.0
        foreign                                      4   512     1     -b----       1.0
        %s
        """
                .formatted(flags, otherRows);
    }
}
