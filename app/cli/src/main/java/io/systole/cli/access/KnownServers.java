package io.systole.cli.access;

import io.systole.cli.command.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/// Decides whether to trust a server's self-signed TLS certificate. Accepted fingerprints are kept in a file of the user, like
/// the `known_hosts` of `ssh`.
record KnownServers(String server) {
    private static Path file() {
        Path directory =
                Optional.ofNullable(System.getenv("XDG_CONFIG_HOME"))
                        .map(Path::of)
                        .orElseGet(() -> Path.of(System.getProperty("user.home"), ".config"));
        return directory.resolve("systole").resolve("servers");
    }

    /// Returns whether the fingerprint is trusted. The user is asked to accept an unknown fingerprint; without a terminal, it
    /// must be given in `SYSTOLE_FINGERPRINT`.
    boolean isKnown(String fingerprint) {
        if (fingerprint.equalsIgnoreCase(System.getenv("SYSTOLE_FINGERPRINT"))) return true;
        try {
            Path file = file();
            String line = server + " " + fingerprint;
            if (Files.exists(file) && Files.readAllLines(file).contains(line)) return true;
            boolean isTrusted =
                    Terminal.isInteractive()
                            && Terminal.confirm(
                                    "%s signs its certificate itself. The log of systoled there shows the fingerprint. Is it%n%s?"
                                            .formatted(server, fingerprint));
            if (isTrusted) {
                Files.createDirectories(file.getParent());
                Files.write(
                        file, List.of(line), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
            return isTrusted;
        } catch (IOException unusable) {
            throw new UncheckedIOException(unusable);
        }
    }
}
