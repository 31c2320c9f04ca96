package io.systole.hosts.machine;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Makes systemd process 1 of a host, from its next boot on.
///
/// It needs a control group on the machine, which stays behind, empty, if the JVM is killed.
public final class Systemd implements AutoCloseable {
    private static final String OWN_GROUP =
            "echo $(findmnt -fn -t cgroup2 -o TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)";

    private final Host host;
    private final Path group;

    private Systemd(Host host, Path group) {
        this.host = host;
        this.group = group;
    }

    public static Systemd atNextBootOf(Host host) throws IOException {
        Path own = Path.of(Command.run(List.of("sh", "-c", OWN_GROUP)).expectSuccess().strip());
        assumeTrue(
                Files.isWritable(own.resolve("cgroup.procs")),
                "systemd on a host needs the right to create control groups (cgroup2)");
        Path group = Files.createTempDirectory(own, "systole-test-");
        group.toFile().setReadable(true, false);
        group.toFile().setExecutable(true, false);
        host.write("/etc/systemd-control-group", group.toString());
        return new Systemd(host, group);
    }

    /// Cuts the host's power.
    @Override
    public void close() {
        host.cutPower();
        Command.run(List.of("find", group.toString(), "-depth", "-type", "d", "-delete"))
                .expectSuccess();
    }
}
