package io.systole.hosts.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Packages to install on hosts. If one is missing, the test is skipped and the reason printed.
public final class Packages {
    private Packages() {}

    /// The Debian package of this build.
    public static Path systole() throws IOException {
        return built("*.deb");
    }

    public static Path systoleRpm() throws IOException {
        return built("*.rpm");
    }

    /// The Debian package of an earlier version.
    public static Path former() {
        String file = System.getProperty("systole.former.package", "");
        return file.isEmpty()
                ? skip("no earlier package is named by -Dsystole.former.package=FILE")
                : Path.of(file);
    }

    private static Path built(String pattern) throws IOException {
        Path folder =
                Path.of(System.getProperty("systole.home"))
                        .resolve(System.getProperty("systole.packages.folder"));
        return last(folder, pattern)
                .orElseGet(() ->
                        skip("there is no %s in %s. Add -Ppackages.".formatted(pattern, folder)));
    }

    private static Optional<Path> last(Path folder, String pattern) throws IOException {
        if (!Files.isDirectory(folder)) return Optional.empty();
        try (var files = Files.newDirectoryStream(folder, pattern)) {
            return StreamSupport.stream(files.spliterator(), false).max(Path::compareTo);
        }
    }

    /// Pacemaker's package, in the version that the hosts have.
    public static Path pacemaker(Path folder) throws IOException, InterruptedException {
        if (!Hosts.tree().equals(Path.of("/")))
            return last(Hosts.tree().resolve("var/cache/apt/archives"), "pacemaker_*.deb")
                    .orElseGet(
                            () -> skip("apt has not kept Pacemaker's package in " + Hosts.tree()));
        int code =
                new ProcessBuilder("apt-get", "download", "pacemaker")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor();
        if (code != 0) return skip("`apt-get download pacemaker` does not work here");
        try (Stream<Path> files = Files.list(folder)) {
            return files.findFirst().orElseThrow();
        }
    }

    public static void install(Host host, Path file) {
        host.receive(file, "/tmp/package.deb");
        // Nobody reads man pages there, and their index takes a minute.
        host.attempt("dpkg --no-triggers --install /tmp/package.deb").expectSuccess();
    }

    private static Path skip(String reason) {
        System.out.println("Skipped: " + reason);
        assumeTrue(false, reason);
        throw new AssertionError("unreachable");
    }
}
