package io.systole.schedulerd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Which processes `exchange.sh` takes for Pacemaker. A shell stands in for `pacemakerd`, and ends with its input.
@EnabledOnOs(OS.LINUX)
class DaemonSearchTest {
    private static final Path SCRIPT =
            Path.of(
                    System.getProperty("systole.home", "../.."),
                    "app/schedulerd/src/main/scheduler/exchange.sh");

    @TempDir private Path directory;

    @Test
    void aQueryOfTheVersionIsNoRunningCluster() throws IOException {
        assertTrue(isFound("", "--foreground"));
        assertFalse(isFound("", "--features"));
    }

    @Test
    void anotherUsersProgramOfThatNameIsNoRunningCluster() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "changing the user needs root");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertFalse(isFound("setpriv --reuid nobody", "--foreground"));
    }

    private boolean isFound(String launcher, String option) throws IOException {
        Process daemon =
                shell(
                        "ln -sf /bin/sh pacemakerd; exec %s ./pacemakerd -c 'echo ready; read -r end' %s"
                                .formatted(launcher, option));
        try (var _ = daemon.getOutputStream()) {
            assertTrue(daemon.getInputStream().read() > 0, "the stand-in has not started");
            Process search = shell(". \"$0\"; running pacemakerd");
            return new String(search.getInputStream().readAllBytes(), UTF_8)
                    .lines()
                    .anyMatch(String.valueOf(daemon.pid())::equals);
        }
    }

    private Process shell(String script) throws IOException {
        return new ProcessBuilder("sh", "-c", script, SCRIPT.toAbsolutePath().toString())
                .directory(directory.toFile())
                .start();
    }
}
