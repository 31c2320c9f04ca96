package io.systole.hosts.operator;

import io.systole.cli.CommandTraining;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Runs programs of this build on a host, whose language is German.
final class HostJava {
    private static final String CACHE = "/opt/operator/classes.aot";
    private static final Path SAVED_CACHE =
            Path.of(System.getProperty("systole.home"), "proof/hosts/target/classes.aot");

    private static boolean isCacheSaved;

    private final String classes;

    private HostJava(String classes) {
        this.classes = classes;
    }

    /// Copies the classes of this JVM to the host.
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
        // The AOT cache covers the jars before the first directory.
        entries.sort(Comparator.comparing(it -> !it.endsWith(".jar")));
        var java = new HostJava(String.join(File.pathSeparator, entries));
        if (!Files.exists(Path.of(host.disk() + CACHE)))
            provideCache(host, entries.stream().filter(it -> it.endsWith(".jar")).toList());
        return java;
    }

    /// Shortens the start of each program. It is made once, and only if the build has compressed the command line as a jar.
    private static synchronized void provideCache(Host host, List<String> jars) {
        if (isCacheSaved) host.receive(SAVED_CACHE, CACHE);
        else if (jars.stream().anyMatch(it -> it.contains("systole-cli"))) {
            host.receive(
                    Path.of(System.getProperty("systole.home"), "examples/office/cib.xml"),
                    "/tmp/office.xml");
            host.run(
                    String.join(
                                    " ",
                                    command(
                                            "-XX:AOTCacheOutput=" + CACHE,
                                            String.join(File.pathSeparator, jars),
                                            CommandTraining.class))
                            + " /tmp/office.xml --serve=0");
            Command.run(List.of("cp", host.disk() + CACHE, SAVED_CACHE.toString())).expectSuccess();
            isCacheSaved = true;
        }
    }

    /// The command that starts it.
    List<String> program(Class<?> main) {
        return command("-XX:AOTCache=" + CACHE, classes, main);
    }

    private static List<String> command(String cache, String classes, Class<?> main) {
        return List.of(
                "/usr/bin/env",
                "--unset=LC_ALL",
                "LANG=de_DE.UTF-8",
                "LANGUAGE=de",
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:CompileThresholdScaling=10",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-Xmn16m",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTAdapterCaching",
                "-XX:-AOTStubCaching",
                "-XX:-AOTRecordTraining",
                "-XX:-AOTReplayTraining",
                "-XX:ArchiveRelocationMode=0",
                "-Xmx512m",
                "-Xlog:disable",
                cache,
                "-cp",
                classes,
                main.getName());
    }
}
