package io.systole.hosts.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Hosts on one network switch, with a common directory `/shared`.
///
/// They run below one process (`all-hosts.sh`) that ends with this JVM, however it ends. The kernel then ends everything that runs
/// on the hosts, and removes their network, disks and mounts.
public final class Hosts implements AutoCloseable {
    private final Process process;
    private final long pid;
    private final List<Host> hosts;

    private Hosts(Process process, long pid, List<Host> hosts) {
        this.process = process;
        this.pid = pid;
        this.hosts = hosts;
    }

    /// The installation whose programs the hosts have: that of this machine, unless `-Dsystole.hosts.tree` names another.
    public static Path tree() {
        return Path.of(System.getProperty("systole.hosts.tree", "/"));
    }

    /// Whether this process may create namespaces and mount in them. In most containers even root may not.
    public static boolean arePermitted() {
        String trial = "unshare --mount --net --pid --fork mount -t tmpfs tmpfs /mnt";
        return Command.run(List.of("sh", "-c", trial)).succeeded();
    }

    /// Boots hosts with these names. Their addresses are 10.77.0.1, 10.77.0.2 and so on.
    public static Hosts boot(List<String> names) {
        try {
            Process process =
                    Command.start(
                            List.of(
                                    "unshare",
                                    "--mount",
                                    "--net",
                                    "--pid",
                                    "--fork",
                                    "--kill-child",
                                    "bash",
                                    "-c",
                                    script("all-hosts.sh"),
                                    "all-hosts"));
            long pid = Long.parseLong(lines(process).readLine());
            var hosts = new ArrayList<Host>();
            for (String name : names) {
                var host = new Host(name, hosts.size() + 1, pid);
                host.boot();
                hosts.add(host);
            }
            return new Hosts(process, pid, List.copyOf(hosts));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Host> all() {
        return hosts;
    }

    /// Boots a machine with the next address, which is not among [#all] and ends with them.
    public Host bootOutsider(String name) {
        var host = new Host(name, hosts.size() + 1, pid);
        host.boot();
        return host;
    }

    public Host named(String name) {
        return hosts.stream().filter(host -> host.name().equals(name)).findFirst().orElseThrow();
    }

    /// The directory that is `/shared` on each host, as seen from this JVM.
    public Path shared() {
        return Path.of("/proc/%d/root/mnt/shared".formatted(pid));
    }

    /// Copies what the hosts have written to `/shared` and to `/var`, including hosts that are off.
    public void save(Path directory) {
        Command.run(List.of("rm", "-rf", directory.toString())).expectSuccess();
        Command.run(List.of("mkdir", "-p", directory.toString())).expectSuccess();
        Command.run(List.of("cp", "-r", shared().toString(), directory.toString()));
        for (Host host : hosts) {
            Path written = shared().resolveSibling(host.name()).resolve("written/var");
            Command.run(
                    List.of(
                            "cp",
                            "-r",
                            written.toString(),
                            directory.resolve(host.name()).toString()));
        }
    }

    /// Gives each host an IPMI management controller at `managementAddress`.
    ///
    /// The controllers use the `PowerSwitch`, and end with the hosts.
    public void startManagementControllers() {
        try {
            for (Host host : hosts) {
                Process controller =
                        Command.start(
                                List.of(
                                        "nsenter",
                                        "-t",
                                        String.valueOf(pid),
                                        "-m",
                                        "-n",
                                        "-p",
                                        "bash",
                                        "-c",
                                        script("management-controller.sh"),
                                        "management-controller",
                                        host.name(),
                                        managementAddress(host.number())));
                controller.getOutputStream().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param host the host's number, from 1
    public static String managementAddress(int host) {
        return "10.77.0." + (200 + host);
    }

    /// Starts a program of this machine at the gateway: on the hosts' network, and on none of them. It ends with the hosts.
    public Process startOutside(String... words) throws IOException {
        return Command.start(
                Stream.concat(
                                Stream.of("nsenter", "-t", String.valueOf(pid), "-n", "-p"),
                                Stream.of(words))
                        .toList());
    }

    /// Restores all network connections.
    public void reconnect() {
        for (Host host : hosts) {
            host.plugIn();
            for (Host other : hosts) host.reach(other);
        }
    }

    @Override
    public void close() {
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    static BufferedReader lines(Process process) {
        return process.inputReader(UTF_8);
    }

    static String script(String name) throws IOException {
        try (InputStream in = Hosts.class.getResourceAsStream("/machine/" + name)) {
            if (in == null) throw new IllegalStateException("no resource machine/" + name);
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
