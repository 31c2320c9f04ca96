package io.systole.scenarios;

import java.nio.file.Files;
import java.nio.file.Path;

/// Finds the project's directory, and reports whether expected texts are to be rewritten.
final class ProjectDirectory {
    private ProjectDirectory() {}

    static Path path() {
        String given = System.getProperty("systole.home", "");
        if (!given.isEmpty()) return Path.of(given).toAbsolutePath().normalize();
        var at = Path.of("").toAbsolutePath();
        while (at != null && !Files.exists(at.resolve("proof/scenarios"))) at = at.getParent();
        if (at == null)
            throw new IllegalStateException("the current directory is not inside the project");
        return at;
    }

    static boolean rewrites() {
        return Boolean.getBoolean("systole.rewrite");
    }
}
