package io.systole.hosts.distribution;

import static io.systole.hosts.distribution.MachineCluster.sideBySide;
import static io.systole.hosts.machine.Machine.Image.XEN;

import io.systole.hosts.cluster.Await;
import io.systole.hosts.cluster.WebClient;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import io.systole.hosts.machine.Machine;
import io.systole.hosts.machine.PowerSwitch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The machines `xen1` and `xen2` with real Xen, shared disks, and Systole as their scheduler with the policy `continuity`.
final class XenCluster implements AutoCloseable {
    /// Each look costs a machine seconds.
    private static final Duration POLL = Duration.ofSeconds(10);

    private static final Duration LIMIT = Duration.ofMinutes(12);

    private final Instant began = Instant.now();
    private final Hosts hardware = Hosts.boot(List.of("xen1", "xen2"));
    private final PowerSwitch power = PowerSwitch.of(hardware);
    private final List<Machine> machines = new ArrayList<>();

    /// Installs the package, and boots both machines. Pacemaker does not run yet.
    ///
    /// @param disks the names of the shared disks
    void boot(Path systole, List<String> disks) throws IOException {
        hardware.startManagementControllers();
        hardware.named("xen1")
                .run(
                        "mkdir /shared/disks; cd /shared/disks; truncate --size 1M "
                                + String.join(" ", disks));
        sideBySide(hardware.all(), host -> install(host, systole));
        for (Host host : hardware.all()) machines.add(Machine.switchOn(host, XEN, 0));
        sideBySide(
                machines,
                host -> {
                    until(host + " boots", () -> host.attempt("true").succeeded());
                    host.run("systemctl is-system-running --wait || ! systemctl --failed");
                });
    }

    private static void install(Host host, Path systole) {
        host.receive(resource("slow-clock.c"), "/srv");
        host.run("gcc -O2 -shared -fPIC -o /srv/slow-clock.so /srv/slow-clock.c");
        host.receive(resource("install-xen-host.sh"), XEN.tree() + "/root/install");
        host.receive(systole, XEN.tree() + "/root/systole.deb");
        host.run(
                "cd %s; unshare --mount sh -c 'mount --rbind /dev dev; mount --bind /proc proc; chroot . bash /root/install %s'"
                        .formatted(XEN.tree(), host));
    }

    private static Path resource(String name) {
        return Path.of(
                Objects.requireNonNull(Host.class.getResource("/machine/" + name)).getPath());
    }

    /// Starts Pacemaker, and then `systoled`.
    void startCluster() {
        onEachHost(host -> host.run("systemctl start pacemaker"));
        until(
                "both hosts are online",
                () -> {
                    String status = host("xen1").attempt("crm_mon --one-shot").output();
                    return status.contains("Online: [ xen1 xen2 ]") && status.contains("Started");
                });
        onEachHost(host -> {
            host.run("systemctl start systoled");
            until(
                    "systoled is connected on " + host,
                    () -> log(host).contains("Connected to the cluster"));
        });
    }

    Machine host(String name) {
        return machines.stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    }

    List<Machine> hosts() {
        return List.copyOf(machines);
    }

    /// Leaves out a host that is off.
    void onEachHost(Consumer<Machine> step) {
        sideBySide(machines.stream().filter(Machine::isOn).toList(), step);
    }

    /// The file that is `/dev/disk/by-id/NAME` on both machines.
    Path disk(String name) {
        return hardware.shared().resolve("disks").resolve(name);
    }

    /// Starts a client that is on the machines' network, and on none of them.
    WebClient clientOf(String address) {
        try {
            return new WebClient(
                    hardware.startOutside(
                            WebClient.command(Duration.ofSeconds(10), List.of(address))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<PowerSwitch.Fencing> fencings() {
        return power.fencings();
    }

    /// What `systoled` has logged.
    String log(Machine host) {
        return host.run("journalctl --output cat --identifier systoled");
    }

    /// Runs a command of Systole's, which must succeed, and prints it with its answer: a run is long, and someone may watch it.
    String systole(Machine host, String arguments) {
        note("%s: systole %s".formatted(host, arguments));
        Command command = host.attempt("systole " + arguments);
        note(command.output());
        return command.expectSuccess();
    }

    /// Gives each operation of the present resources ten minutes, and makes their monitors rare.
    void allowForEmulation() {
        host("xen1")
                .run(
                        """
                        cibadmin --query --scope resources | sed -E 's/ timeout="[^"]*"/ timeout="600s"/; s/ interval="30s?"/ interval="180s"/' |
                            cibadmin --replace --scope resources --xml-pipe
                        """);
    }

    /// Slows the ssh connections from one machine to the other, so that a migration takes many minutes. Corosync is not affected.
    void throttle(Machine source, Machine target) {
        target.hardware()
                .run(
                        """
                        set -e
                        tc qdisc add dev machine root handle 1: htb
                        tc class add dev machine parent 1: classid 1:1 htb rate 2mbit
                        tc filter add dev machine parent 1: protocol ip u32 match ip src %s match ip dport 22 0xffff flowid 1:1
                        """
                                .formatted(source.address()));
    }

    void endThrottle(Machine target) {
        if (target.isOn()) target.hardware().attempt("tc qdisc delete dev machine root");
    }

    void until(String what, BooleanSupplier condition) {
        Await.until(what, POLL, LIMIT, condition);
        note(what);
    }

    void note(String text) {
        Duration time = Duration.between(began, Instant.now());
        System.out.printf("%d:%02d %s%n", time.toMinutes(), time.toSecondsPart(), text);
    }

    /// Keeps the machines' consoles and logs in `proof/hosts/target/hosts/XenIT.machines`.
    @Override
    public void close() throws IOException {
        try (hardware;
                power) {
            String logs =
                    "journalctl; tail --lines +1 /var/log/pacemaker/pacemaker.log /var/log/xen/*.log";
            for (Machine machine : machines)
                if (machine.isOn())
                    Files.writeString(
                            hardware.shared().resolve(machine + ".log"),
                            machine.attempt(logs).output());
            hardware.save(
                    Path.of(
                            System.getProperty("systole.home"),
                            "proof/hosts/target/hosts/XenIT.machines"));
        }
    }
}
