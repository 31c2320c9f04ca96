package io.systole.operator.settings;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Period;
import java.util.Optional;

/// The settings of `systoled`, from `/etc/systole/systoled.toml`.
///
/// @param listen      the address at which the API and the web UI are served over TLS
/// @param certificate the server's certificate; without it `systoled` makes its own
/// @param keptHistory for how long the history is kept
public record Settings(
        InetSocketAddress listen, Optional<PemFiles> certificate, Period keptHistory) {
    public static final Path FILE = Path.of("/etc/systole/systoled.toml");

    /// The default port of `systoled`.
    public static final int PORT = 7410;

    /// The defaults, for what the file does not set.
    static final Settings USUAL =
            new Settings(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT),
                    /* certificate= */ Optional.empty(),
                    /* keptHistory= */ Period.ofDays(90));

    /// A certificate with its chain, and its key.
    public record PemFiles(Path certificate, Path key) {}
}
