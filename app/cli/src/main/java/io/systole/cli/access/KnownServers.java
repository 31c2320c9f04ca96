package io.systole.cli.access;

import io.systole.cli.command.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/// The servers whose certificates this user trusts although no authority has signed them, as `ssh` knows its hosts.
record KnownServers(String server) {
    private static Path file() {
        Path directory =
                Optional.ofNullable(System.getenv("XDG_CONFIG_HOME"))
                        .map(Path::of)
                        .orElseGet(() -> Path.of(System.getProperty("user.home"), ".config"));
        return directory.resolve("systole").resolve("servers");
    }

    /// Asks where it is not known yet. Without a terminal, SYSTOLE_FINGERPRINT must be set.
    boolean isKnown(String fingerprint) {
        if (fingerprint.equalsIgnoreCase(System.getenv("SYSTOLE_FINGERPRINT"))) return true;
        try {
            Path file = file();
            String line = server + " " + fingerprint;
            if (Files.exists(file) && Files.readAllLines(file).contains(line)) return true;
            boolean isTrusted =
                    Terminal.isThere()
                            && Terminal.isAgreed(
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
