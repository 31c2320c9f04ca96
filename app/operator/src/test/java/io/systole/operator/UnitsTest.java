package io.systole.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The systemd units of the packages.
class UnitsTest {
    private static final Path UNITS =
            Path.of(System.getProperty("systole.home"), "app/packages/src/main/systole");

    /// Under SELinux such a program is labelled `lib_t` and stays in the domain `init_t`, where neither Java nor virsh can run.
    @Test
    void noUnitStartsAProgramInUsrLib() throws IOException {
        var commands = new ArrayList<String>();
        try (var units = Files.newDirectoryStream(UNITS, "*.{service,socket}")) {
            for (Path unit : units)
                Files.readAllLines(unit).stream()
                        .filter(line -> line.startsWith("Exec"))
                        .forEach(commands::add);
        }
        assertFalse(commands.isEmpty());
        assertEquals(
                List.of(),
                commands.stream()
                        .filter(line -> line.matches("Exec\\w+\\s*=\\s*[-@:+!]*/(usr/)?lib.*"))
                        .toList());
    }

    /// Otherwise the journal names each of them `env`.
    @Test
    void eachServiceLogsUnderItsOwnName() throws IOException {
        try (var units = Files.newDirectoryStream(UNITS, "*.service")) {
            for (Path unit : units) {
                String name = unit.getFileName().toString().replaceFirst("@?\\.service$", "");
                assertTrue(Files.readAllLines(unit).contains("SyslogIdentifier=" + name), name);
            }
        }
    }
}
