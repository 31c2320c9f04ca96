package io.systole.hosts.operator;

import io.systole.hosts.machine.Host;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs programs of this build on a host.
final class HostJava {
    private final String classes;

    private HostJava(String classes) {
        this.classes = classes;
    }

    /// Brings the classes of this Java machine to the host.
    static HostJava on(Host host) {
        host.run("mkdir -p /opt/operator");
        var entries = new ArrayList<String>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry);
            if (!Files.exists(path)) continue;
            String place = "/opt/operator/%d-%s".formatted(entries.size(), path.getFileName());
            if (!Files.exists(Path.of(host.disk() + place))) host.receive(path, place);
            entries.add(place);
        }
        return new HostJava(String.join(File.pathSeparator, entries));
    }

    /// The command that starts it.
    List<String> program(Class<?> main) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "-cp",
                classes,
                main.getName());
    }
}
