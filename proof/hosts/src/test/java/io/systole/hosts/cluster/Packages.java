package io.systole.hosts.cluster;

import static org.junit.jupiter.api.Assumptions.abort;

import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Packages to install on hosts. If one is missing, the test is skipped.
public final class Packages {
    private Packages() {}

    /// The Debian package of this build.
    public static Path systole() throws IOException {
        return built("*.deb", "dpkg-deb");
    }

    public static Path systoleRpm() throws IOException {
        return built("*.rpm", "rpmbuild");
    }

    /// The Debian package of an earlier version.
    public static Path former() {
        String file = System.getProperty("systole.former.package", "");
        return file.isEmpty()
                ? abort("not requested: -Dsystole.former.package=FILE names an earlier package")
                : Path.of(file);
    }

    private static Path built(String pattern, String tool) throws IOException {
        Path directory =
                Path.of(System.getProperty("systole.home"))
                        .resolve(System.getProperty("systole.packages.folder"));
        return last(directory, pattern)
                .orElseGet(() ->
                        abort(
                                "no %s was built: it takes -Ppackages and %s"
                                        .formatted(pattern, tool)));
    }

    private static Optional<Path> last(Path directory, String pattern) throws IOException {
        if (!Files.isDirectory(directory)) return Optional.empty();
        try (var files = Files.newDirectoryStream(directory, pattern)) {
            return StreamSupport.stream(files.spliterator(), false).max(Path::compareTo);
        }
    }

    /// Pacemaker's package, in the version that the hosts have.
    public static Path pacemaker(Path directory) throws IOException, InterruptedException {
        if (!Hosts.tree().equals(Path.of("/")))
            return last(Hosts.tree().resolve("var/cache/apt/archives"), "pacemaker_*.deb")
                    .orElseGet(
                            () -> abort("apt has not kept Pacemaker's package in " + Hosts.tree()));
        int code =
                new ProcessBuilder("sh", "-c", "apt-get download pacemaker")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor();
        if (code != 0) return abort("`apt-get download pacemaker` does not work here");
        try (Stream<Path> files = Files.list(directory)) {
            return files.findFirst().orElseThrow();
        }
    }

    public static void install(Host host, Path file) {
        host.receive(file, "/tmp/package.deb");
        // Nobody reads man pages there, and their index takes a minute.
        host.attempt("dpkg --no-triggers --install /tmp/package.deb").expectSuccess();
    }
}
