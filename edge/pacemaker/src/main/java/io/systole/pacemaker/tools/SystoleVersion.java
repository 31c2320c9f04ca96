package io.systole.pacemaker.tools;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The version of this build, which all programs and packages show. `bin/version` writes it during the build.
public final class SystoleVersion {
    private SystoleVersion() {}

    /// Returns a text such as `0.9.0+20270101080500.g041b4f1b`, or `unknown` if Maven has not made this build.
    public static String read() {
        try (InputStream file = SystoleVersion.class.getResourceAsStream("version")) {
            return file == null
                    ? "unknown"
                    : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
