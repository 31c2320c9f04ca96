package io.systole.hosts.machine;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// One host: its power, its network cable, and programs to run on it.
public final class Host {
    /// Tests look for whole sentences in what `systole` prints.
    private static final String UNWRAPPED = "COLUMNS=1000";

    private final String name;
    private final int number;
    private final long allHosts;
    private final List<Instant> powerCuts = new CopyOnWriteArrayList<>();

    /// The host's process 1. A handle, because the kernel soon gives the id of an ended process to another.
    private volatile Optional<ProcessHandle> init = Optional.empty();

    Host(String name, int number, long allHosts) {
        this.name = name;
        this.number = number;
        this.allHosts = allHosts;
    }

    public String name() {
        return name;
    }

    int number() {
        return number;
    }

    public String address() {
        return "10.77.0." + number;
    }

    /// The host's root directory as seen from this JVM. Changes with each boot.
    public Path disk() {
        return Path.of("/proc/%d/root".formatted(pid()));
    }

    public boolean isOn() {
        return pid() != 0;
    }

    /// Returns 0, which no process has, while the host is off.
    private long pid() {
        return init.filter(ProcessHandle::isAlive).map(ProcessHandle::pid).orElse(0L);
    }

    /// Switches the host on and waits until its boot script has ended. The content of its disk is kept.
    public synchronized void boot() {
        if (isOn()) return;
        try {
            BufferedReader console =
                    Hosts.lines(
                            Command.start(
                                    List.of(
                                            "nsenter",
                                            "-t",
                                            String.valueOf(allHosts),
                                            "-m",
                                            "-n",
                                            "-p",
                                            "unshare",
                                            "--net",
                                            "--mount",
                                            "--uts",
                                            "--ipc",
                                            "--pid",
                                            "--fork",
                                            "--kill-child",
                                            "bash",
                                            "-c",
                                            Hosts.script("host.sh"),
                                            "host",
                                            name,
                                            address(),
                                            String.valueOf(allHosts),
                                            Hosts.tree().toString(),
                                            System.getProperty("java.home"))));
            var output = new ArrayList<String>();
            for (String line = console.readLine(); line != null; line = console.readLine()) {
                if (line.startsWith("up ")) {
                    init = ProcessHandle.of(Long.parseLong(line.substring(3)));
                    return;
                }
                output.add(line);
            }
            throw new IllegalStateException(name + " did not boot: " + String.join("\n", output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Cuts the power: everything on the host ends at once, without notice.
    public synchronized void cutPower() {
        init.filter(ProcessHandle::isAlive)
                .ifPresent(host -> {
                    powerCuts.add(Instant.now());
                    host.destroyForcibly();
                    host.onExit().join();
                });
    }

    /// Cuts the power, and discards all that the host has written to its disk.
    public synchronized void replaceDisk() {
        cutPower();
        String disk = "/proc/%d/root/mnt/%s/".formatted(allHosts, name);
        Command.run(List.of("rm", "-rf", disk + "written", disk + "work")).expectSuccess();
    }

    /// When its power was cut, for whatever reason.
    public List<Instant> powerCuts() {
        return List.copyOf(powerCuts);
    }

    public void unplug() {
        port("down");
    }

    public void plugIn() {
        port("up");
    }

    private void port(String state) {
        Command.run(
                        List.of(
                                "nsenter",
                                "-t",
                                String.valueOf(allHosts),
                                "-n",
                                "ip",
                                "link",
                                "set",
                                name,
                                state))
                .expectSuccess();
    }

    /// Drops everything that this host sends to the other one. The opposite direction still works.
    public void loseTo(Host other) {
        run(
                "ip neigh replace %s dev eth0 nud permanent lladdr 02:00:00:00:00:ff"
                        .formatted(other.address()));
    }

    /// Ends `loseTo`.
    public void reach(Host other) {
        attempt("ip neigh delete %s dev eth0".formatted(other.address()));
    }

    /// Stops every process. The kernel still answers pings and accepts connections.
    public void freeze() {
        // `kill` spares its own process, and after the delay no other process is waiting for it.
        run("setsid bash -c 'sleep 0.2; kill -STOP -1' </dev/null >/dev/null 2>&1 &");
    }

    public void thaw() {
        run("kill -CONT -1");
    }

    /// Starts libvirt now and at each boot, before the cluster. A fenced host may be back in time to be given a guest.
    public void enableLibvirt() {
        run("start-libvirt; sed -i '1a start-libvirt' /etc/at-boot");
    }

    /// Kills the programs of this name that run on this host.
    public void kill(String program) {
        run("kill -KILL $(pidof %s)".formatted(program));
    }

    /// Copies a file, or the content of a directory, onto the host's disk. Permissions and times are kept.
    public void receive(Path from, String to) {
        String source = Files.isDirectory(from) ? from + "/." : from.toString();
        Command.run(List.of("cp", "-rp", source, disk() + to)).expectSuccess();
    }

    /// Writes a text file on the host's disk.
    public void write(String file, String text) {
        try {
            Files.writeString(Path.of(disk() + file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Runs a line of bash on the host and returns its output. Throws an exception if it fails or takes four minutes: the
    /// machine may be very busy.
    public String run(String line) {
        return attempt(line).expectSuccess();
    }

    /// Runs a line of bash that may fail.
    public Command attempt(String line) {

        return Command.run(
                inside("timeout", "-s", "KILL", "4m", "env", UNWRAPPED, "bash", "-c", line));
    }

    /// Starts a program on the host and returns at once, for interactive use.
    public Process start(String... words) {
        try {
            return Command.start(inside(words));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> inside(String... words) {
        var all =
                new ArrayList<>(
                        List.of(
                                "nsenter",
                                "-t",
                                String.valueOf(pid()),
                                "-m",
                                "-u",
                                "-i",
                                "-n",
                                "-p",
                                "-r",
                                "-w"));
        all.addAll(List.of(words));
        return all;
    }

    /// The command that opens a shell on the host. Changes with each boot.
    public String shell() {
        return "nsenter -t %d -m -u -i -n -p -r -w bash".formatted(pid());
    }

    @Override
    public String toString() {
        return name;
    }
}
