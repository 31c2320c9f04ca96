package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Await.until;
import static java.util.stream.Collectors.joining;

import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import io.systole.hosts.machine.Machine;
import io.systole.hosts.machine.PowerSwitch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A cluster of machines and the NFS server `nas`, set up by the manual's commands. Systole is not installed yet.
final class MachineCluster implements AutoCloseable {
    /// Each look costs a machine a good part of a second.
    static final Duration POLL = Duration.ofSeconds(3);

    private static final String SERVER = "nas";

    /// Hosts take the cores in turn, also those of different tests. The server is mostly idle.
    private static final AtomicInteger NEXT_CORE = new AtomicInteger();

    private final Hosts hardware;
    private final PowerSwitch power;
    private final NewClusterPage page;
    private final Path records;
    private final List<Machine> machines = new ArrayList<>();

    private MachineCluster(Class<?> test, List<String> names) {
        hardware = Hosts.boot(names);
        power = PowerSwitch.of(hardware);
        page = new NewClusterPage(names);
        records =
                Path.of(System.getProperty("systole.home"), "proof/hosts/target/hosts")
                        .resolve(test.getSimpleName() + ".machines");
    }

    static MachineCluster start(Class<?> test, String... hosts) throws IOException {
        List<String> names = Stream.concat(Stream.of(hosts), Stream.of(SERVER)).toList();
        return new MachineCluster(test, names).start(MachineCluster::followManual);
    }

    /// `kvm1` and `kvm2` with fencing, but no server.
    static MachineCluster withoutStorage(Class<?> test) throws IOException {
        return new MachineCluster(test, List.of("kvm1", "kvm2"))
                .start(MachineCluster::setUpPacemaker);
    }

    /// Only `kvm1`, with a folder of its own for the disks.
    static MachineCluster withoutPacemaker(Class<?> test) throws IOException {
        return new MachineCluster(test, List.of("kvm1"))
                .start(it -> it.host("kvm1").run("install -d -o libvirt-qemu /srv/vms"));
    }

    private MachineCluster start(Consumer<MachineCluster> setup) throws IOException {
        try {
            boot();
            setup.accept(this);
            return this;
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    private void boot() throws IOException {
        for (Host host : hardware.all()) {
            int core = host.name().equals(SERVER) ? 0 : NEXT_CORE.getAndIncrement();
            machines.add(Machine.switchOn(host, Machine.Image.USER_MODE_LINUX, core));
        }
        String names =
                machines.stream().map(it -> it.address() + " " + it + "\n").collect(joining());
        sideBySide(
                machines,
                machine -> {
                    until(machine + " boots", POLL, () -> machine.attempt("true").succeeded());
                    machine.write("/etc/hosts", "127.0.0.1 localhost\n" + names);
                    machine.run("systemctl is-system-running --wait || ! systemctl --failed");
                });
        for (Machine host : hosts()) host.useCoarseClock();
    }

    private void followManual() {
        var exporting = CompletableFuture.runAsync(this::export, Thread::startVirtualThread);
        setUpPacemaker();
        exporting.join();
        hosts().getFirst().run(page.block("pcs resource create vmstore"));
        extendTimeouts();
    }

    private void setUpPacemaker() {
        hardware.startManagementControllers();
        Machine first = hosts().getFirst();
        if (hosts().size() == 1) startDebiansCluster(first);
        else createCluster(first);
        // Until then `pcs --wait` finds nothing to wait for, and reports a resource as not running.
        String online =
                hosts().stream().map(Machine::name).collect(joining(" ", "Online: [ ", " ]"));
        until(
                "all hosts are online",
                POLL,
                () -> first.attempt("crm_mon --one-shot").output().contains(online));
        // Pacemaker would run one operation at a time on a machine as busy as this one.
        first.run("crm_attribute --name load-threshold --update 10000%");
        first.run("crm_attribute --type op_defaults --name timeout --update 600s");
        first.run(page.block("pcs stonith create"));
    }

    /// Gives each operation of the present resources ten minutes. A start of QEMU alone takes 20 s or more.
    void extendTimeouts() {
        hosts().getFirst()
                .run(
                        """
                        cibadmin --query --scope resources | sed -E 's/ timeout="[^"]*"/ timeout="600s"/' |
                            cibadmin --replace --scope resources --xml-pipe
                        """);
    }

    /// The image has the packages, but does not start their servers, as their installation would.
    private void export() {
        // A server knows nothing of libvirt.
        server().run("userdel libvirt-qemu; systemctl start nfs-server");
        server().run(page.block("apt install nfs-kernel-server"));
    }

    private void createCluster(Machine first) {
        onEachHost(host -> {
            host.run("systemctl start pcsd");
            host.run(page.block("apt install libvirt"));
            host.run(page.block("for host in"));
        });
        first.run(page.block("pcs host auth"));
        onEachHost(host -> host.run("systemctl stop pcsd pcsd-ruby"));
    }

    /// Debian's packages bring a cluster of one host, which saves the minutes that `pcs` takes to create one.
    private static void startDebiansCluster(Machine host) {
        host.run(
                """
                sed -i "s/node1/$HOSTNAME/; s/^totem {/&\\n token: 30000/" /etc/corosync/corosync.conf
                systemctl start pacemaker
                virsh capabilities
                """);
    }

    List<Machine> hosts() {
        return machines.stream().filter(it -> !it.name().equals(SERVER)).toList();
    }

    Machine host(String name) {
        return hosts().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
    }

    Machine server() {
        return machines.getLast();
    }

    NewClusterPage page() {
        return page;
    }

    Path shared() {
        return hardware.shared();
    }

    List<PowerSwitch.Fencing> fencings() {
        return power.fencings();
    }

    void untilProtected() {
        untilSays("status", answer -> answer.startsWith("Protected"));
    }

    /// Repeats a question to `systole` until the answer is the wanted one, and fails with the last answer.
    void untilSays(String question, Predicate<String> wanted) {
        Supplier<String> answer = () -> hosts().getFirst().attempt("systole " + question).output();
        try {
            until(
                    "`%s` gives the wanted answer".formatted(question),
                    POLL,
                    () -> wanted.test(answer.get()));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ". It says:\n" + answer.get(), e);
        }
    }

    void onEachHost(Consumer<Machine> step) {
        sideBySide(hosts(), step);
    }

    static <T> void sideBySide(List<T> machines, Consumer<T> step) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            machines.stream()
                    .map(it -> CompletableFuture.runAsync(() -> step.accept(it), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /// Copies the machines' journals, and the logs of Pacemaker and QEMU, to where [#close] keeps them.
    void saveLogs() {
        for (Machine machine : machines)
            if (machine.isOn())
                machine.attempt(
                        """
                        logs=/shared/logs/$HOSTNAME; mkdir -p $logs; journalctl >$logs/journal
                        cp -r /var/log/pacemaker/pacemaker.log /var/log/libvirt/qemu $logs
                        """);
    }

    @Override
    public void close() throws IOException {
        try (hardware;
                power) {
            saveLogs();
            hardware.save(records);
        }
    }
}
